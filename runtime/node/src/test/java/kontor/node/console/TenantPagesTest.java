package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Find.button;
import static kontor.node.console.Find.heading;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.client.KontorClient;
import kontor.examples.shop.EcommerceBusiness;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Order;
import kontor.node.Npm;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.policy.Ticketing;
import kontor.sdk.Do;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A customer on the shop's page, and a tenant's staff in the console, in a real browser. */
@UsesConsole
@Tag("slow")
class TenantPagesTest {
    private static final Path SHOP_PAGE = Path.of("../../business-examples/shop/page");

    private final Console console;

    @TempDir
    Path folder;

    TenantPagesTest(Console console) {
        this.console = console;
    }

    static void screenshot(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions()
                .setFullPage(true)
                .setPath(Path.of("target", "screenshots", name + ".png")));
    }

    static void checkOut(Caller staff, String cart, String customer, int lamps) {
        var sent = staff.post("/verbs/Cart.checkout", """
                {'id':'%s','customer':{'id':'%s','email':'%s@example.com'},'items':[{'product':'lamp','quantity':%d}],'total':%d,
                 'shippingAddress':{'name':'A','street1':'1 Main St','city':'Boston','state':'MA','zip':'02110','country':'US'}}""".formatted(cart, customer, customer, lamps, 30 * lamps));
        Assertions.assertThat(sent.status()).as(sent.text()).isEqualTo(202);
    }

    @Test
    void aCustomerWatchesHerOwnOrdersAndTheStock() throws IOException {
        var served = Files.createDirectory(folder.resolve("page"));
        var site = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), served, SimpleFileServer.OutputLevel.NONE);
        site.start();
        var origin = "http://localhost:" + site.getAddress().getPort();
        var conf = Files.writeString(
                folder.resolve("kontor.conf"),
                Files.readString(SHOP_PAGE.resolve("kontor.conf")).replace("http://127.0.0.1:8000", origin));
        try (var node = TestNode.start(null, Map.of("KONTOR_CONF", conf.toString()), EcommerceBusiness.class);
                var window = console.open(origin)) {
            var staff = new Caller(node.url(), "");
            staff.post(
                    "/db/Product",
                    "{'id':'lamp','name':'Desk lamp','price':30,'inventory':40,'supplier':{'name':'Secret & Co','email':'s@example.com'}}");
            staff.post("/db/Product", "{'id':'pot','name':'<b>Terracotta</b> planter','price':34,'inventory':0}");
            var key = staff.post("/keys", "{'name':'ada','roles':['customer'],'claims':{'sub':'ada'}}")
                    .at("/key");
            var page = window.page();
            copyPage(served, node.url());
            page.navigate("/");
            page.getByLabel("Your token or key").fill(key);
            button(page, "Sign in").click();
            assertThat(page.locator("#orders")).hasText("You have no orders yet.");

            aClickCountsAlthoughBobBuysInTheMiddleOfIt(page, staff);
            checkOut(staff, "cart-17", "ada", 2);

            assertThat(page.locator("#orders td"))
                    .hasText(new String[] {"cart-17", "2 × Desk lamp", "shipped", "€60.00"});
            assertThat(page.locator("#stock td")).hasText(new String[] {
                "<b>Terracotta</b> planter", "€34.00", "sold out", "Desk lamp", "€30.00", "33"
            });
            page.getByLabel("Your question").fill("Where is my lamp?");
            button(page, "Ask").click();
            assertThat(page.locator("output")).hasText(Pattern.compile("\\w"));
            screenshot(page, "shop-customer");
            Assertions.assertThat(staff.get("/events?type=Support.ask").at("/items/0/data/customer"))
                    .isEqualTo("ada");
            readsWithTheJavaClient(node, key);

            var renewed = staff.post("/keys", "{'name':'renewed','roles':['customer'],'claims':{'sub':'ada'}}");
            page.evaluate("key => document.querySelector('#token').value = key", renewed.at("/key"));
            staff.post("/keys/ada/revoke", "");
            checkOut(staff, "cart-18", "ada", 1);
            assertThat(page.locator("#orders")).containsText("cart-18");
            awaitShipped(staff, "cart-18");

            staff.post("/keys/renewed/revoke", "");
            assertThat(page.locator("#state")).containsText("Signed out");

            aStrangerMakesAFirstPurchase(page, staff);
            aCustomerLeavesThePaymentPageAndCancels(page, staff);
        } finally {
            site.stop(0);
        }
    }

    private static void aClickCountsAlthoughBobBuysInTheMiddleOfIt(Page page, Caller staff) {
        button(page, "Add Desk lamp").hover();
        page.mouse().down();
        checkOut(staff, "cart-of-bob", "bob", 5);
        assertThat(page.locator("#stock")).containsText("35");
        page.mouse().up();
        assertThat(page.locator("#cart")).containsText("Desk lamp");
        button(page, "Remove one Desk lamp").click();
    }

    /** An order under way changes the tables, which can move a button away in the middle of a click. */
    static void awaitShipped(Caller staff, String order) {
        Caller.await(() -> staff.get("/db/Order/" + order).at("/state/status").equals("shipped"));
    }

    static void copyPage(Path served, String node) throws IOException {
        Npm.copyFiles(SHOP_PAGE.resolve("kontor-client"), Files.createDirectory(served.resolve("kontor-client")));
        for (var file : List.of("index.html", "shop.js")) {
            Files.writeString(
                    served.resolve(file),
                    Files.readString(SHOP_PAGE.resolve(file)).replace("http://127.0.0.1:8080", node));
        }
    }

    private static void fillCart(Page page, Caller staff, String customer) {
        var key = staff.post(
                "/keys",
                "{'name':'%1$s','roles':['customer'],'claims':{'sub':'%1$s','email':'%1$s@example.com'}}"
                        .formatted(customer));
        fillCart(page, key.at("/key"));
    }

    static void fillCart(Page page, String token) {
        page.getByLabel("Your token or key").fill(token);
        button(page, "Sign in").click();
        assertThat(page.locator("#state")).hasText("Live");
        button(page, "Add Desk lamp").click();
        button(page, "Add Desk lamp").click();
        Map.of("Name", "Grace", "Street", "1 Main St", "City", "Boston", "Postal code", "02110")
                .forEach((label, text) -> page.getByLabel(label).fill(text));
        assertThat(page.locator("#total")).hasText("€60.00");
    }

    private static void aStrangerMakesAFirstPurchase(Page page, Caller staff) {
        fillCart(page, staff, "stranger");
        screenshot(page, "shop-1-cart");
        button(page, "Order and pay").dblclick();
        assertThat(page.locator(".amount")).containsText("60.00");
        screenshot(page, "shop-2-payment-page");

        page.goBack();
        assertThat(page.locator("#orders tr")).containsText("pending");
        screenshot(page, "shop-3-pending");
        button(page, "Pay").click();
        button(page, "Pay by card").click();
        heading(page, "Paid").waitFor();
        screenshot(page, "shop-4-paid");

        // The way back names the README's port, and this test's page has a free one.
        assertThat(page.getByText("Back to the website")).hasAttribute("href", "http://127.0.0.1:8000/");
        page.navigate("/");
        assertThat(page.locator("#orders tr")).containsText("shipped");
        screenshot(page, "shop-5-shipped");
        button(page, "Sign out").click();
    }

    private static void aCustomerLeavesThePaymentPageAndCancels(Page page, Caller staff) {
        fillCart(page, staff, "expired-card");
        page.setViewportSize(390, 844);
        page.getByLabel("Street").fill(" ");
        button(page, "Order and pay").click();
        assertThat(page.locator("#notice")).containsText("Sorry, the address needs");
        screenshot(page, "shop-6-refused");
        page.getByLabel("Street").fill("1 Main St");
        button(page, "Order and pay").click();
        button(page, "Pay by card").waitFor();
        page.goBack();
        button(page, "Cancel").waitFor();
        screenshot(page, "shop-7-pending-on-a-phone");
        button(page, "Cancel").click();
        assertThat(page.locator("#orders tr")).containsText("cancelled");
    }

    private static void readsWithTheJavaClient(TestNode node, String key) {
        try (var client = KontorClient.at(node.url()).key(key).build()) {
            Assertions.assertThat(client.stream($.Order, Do.where()).map(Order::id))
                    .containsExactly("cart-17");
            Assertions.assertThat(client.find($.Order, "cart-of-bob")).isEmpty();
            Assertions.assertThat(client.get($.Product, "lamp"))
                    .extracting("inventory", "supplier")
                    .containsExactly(33L, null);
        }
    }

    @Test
    void aTenantsStaffWorkInTheConsoleAndSeeOnlyTheirTenant() throws IOException {
        try (var site = new Ticketing(folder, Ticketing.SOURCES, "");
                var window = console.open(site.node().url())) {
            var own = site.show("jazz", false);
            var announced = site.show("rock", true);
            var secret = site.show("rock", false);
            var page = window.page();
            var refused = new ArrayList<String>();
            page.navigate("/");
            page.getByLabel("Key").fill(site.staff("jazz").key());
            page.onResponse(response -> refused.addAll(response.status() == 403 ? List.of(response.url()) : List.of()));
            button(page, "Enter").click();
            assertThat(page.locator("main li")).hasText(new String[] {"Events", "Entities", "Tasks"});

            page.navigate("/#/db/Show");
            assertThat(page.locator("main tbody tr")).hasCount(2);
            assertThat(page.locator("main")).containsText(announced);
            assertThat(page.locator("main")).not().containsText(secret);
            screenshot(page, "tenant-rows");

            button(page, "New Show").click();
            assertThat(page.locator("dialog label").filter(new Locator.FilterOptions().setHasText("published")))
                    .not()
                    .containsText("may be empty");
            screenshot(page, "tenant-form");
            page.keyboard().press("Escape");

            page.navigate("/#/db/Show/" + announced);
            assertThat(page.locator(".timeline")).containsText("created");
            assertThat(button(page, "Edit")).hasCount(0);

            page.navigate("/#/db/Show/" + own);
            button(page, "Edit").click();
            Find.field(page, "title").fill("Late night");
            button(page, "Save").click();
            assertThat(page.locator(".timeline")).containsText("by you");
            assertThat(button(page, "Replay")).hasCount(0);
            screenshot(page, "tenant-entity");

            page.navigate("/#/events");
            heading(page, "Events").waitFor();
            button(page, "Send an event …").click();
            assertThat(page.locator("dialog option[value='Show.cancel']")).isAttached();
            Assertions.assertThat(refused).isEmpty();
            Assertions.assertThat(site.root().get("/db/Show/" + own).at("/state/title"))
                    .isEqualTo("Late night");
        }
    }
}
