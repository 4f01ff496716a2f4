package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Find.button;
import static kontor.node.console.Find.field;
import static kontor.node.console.Find.hasText;
import static kontor.node.console.Find.heading;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.node.access.Caller;
import kontor.node.console.Browser.Window;
import kontor.node.http.Helpdesk;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Support staff answer a customer from the entity's page. Pictures of each page go to {@code target/support}. */
@UsesConsole
@Tag("slow")
class ConsoleSupportTest {
    private static Helpdesk desk;

    private final Console console;

    ConsoleSupportTest(Console console) {
        this.console = console;
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        desk = Helpdesk.start(folder);
    }

    @AfterAll
    static void stop() {
        desk.close();
    }

    private Window open(Caller caller) {
        var window = console.open(caller.url(), new NewContextOptions().setViewportSize(1280, 800));
        window.page().addInitScript("if (window === top) sessionStorage.setItem('kontor.key', '" + caller.key() + "')");
        return window;
    }

    private static void screenshot(Page page, String name) {
        page.screenshot(
                new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target/support", name + ".png")));
    }

    private static void search(Page page, String text) {
        page.getByLabel("Search").fill(text);
        page.keyboard().press("Enter");
    }

    @Test
    void supportFindsACustomerSeesWhyTheyWereChargedRefundsAPartOnceAndCorrectsTheAddress() {
        desk.member("c-1", "Ada@Exmaple.com", "Ada Lovelace");
        var support = desk.with(
                "read:business:TeaClub",
                "read:Customer",
                "write:Customer",
                "read:Membership",
                "read:Review",
                "read:Invoice",
                "read:Payment",
                "read:Refund",
                "read:Delivery",
                "write:Refund.process",
                "write:Customer.greet");
        try (var window = open(support)) {
            var refused = new ArrayList<String>();
            window.page().onResponse(response -> {
                if (response.status() == 403) {
                    refused.add(response.url());
                }
            });
            var page = window.go("");
            search(page, " ada@EXMAPLE.com ");
            heading(page, "Customer c-1").waitFor();
            seesWhyTheyWereCharged(page);
            refundsAPart(page);
            correctsTheAddress(page);
            assertThat(page.locator(".failure")).hasCount(0);
            assertThat(refused).isEmpty();
        }
    }

    private static void seesWhyTheyWereCharged(Page page) {
        var invoice = page.locator(".happening").filter(hasText("Tea box 1"));
        assertThat(invoice).containsText("30.00 EUR paid");
        assertThat(invoice).containsText("because of Membership.created → TeaClub.bill");
        assertThat(page.locator(".timeline")).containsText("Your tea is on its way");
        assertThat(page.locator(".scheduled")).containsText("TeaClub.bill sleeping");
        assertThat(page.locator(".unsearched").first()).containsText("add @Indexed to Review.author");
        assertThat(page.locator(".verbs button")).hasText(new String[] {"Customer.greet …"});
        screenshot(page, "1-customer");
        invoice.locator("a").first().click();
    }

    private static void refundsAPart(Page page) {
        refund(page, "12.50");
        assertThat(page.locator(".outcome")).containsText("12.50 EUR succeeded");
        screenshot(page, "2-refund");
        button(page, "Close").click();
        assertThat(desk.root().get("/db/Refund").text()).containsOnlyOnce("\"amount\":12.5");

        // A new form is a new refund, and its refusal is shown although the message is accepted.
        refund(page, "20");
        assertThat(page.locator(".outcome")).containsText("more than the 17.50 that are left");
        screenshot(page, "3-refused");
        button(page, "Close").click();
        assertThat(page.locator(".related tr").filter(hasText("12.50"))).hasCount(1);
        screenshot(page, "4-invoice");
    }

    @Test
    void aRefundWhoseAnswerIsLostIsNotRepeatedByAFormThatIsOpenedAgainAfterAReload() {
        desk.member("c-lost", "lost@example.com", "Lost");
        var support = desk.with("read:Invoice", "read:Payment", "read:Refund", "write:Refund.process");
        var invoice = desk.root()
                .get("/db/Invoice?sort=-createdAt&limit=1")
                .each("id")
                .getFirst();
        try (var window = open(support)) {
            var page = window.go("db/Invoice/" + invoice);
            page.evaluate("""
                    () => {
                      const real = fetch;
                      window.fetch = (url, init) => real(url, init)
                        .then((answer) => (init?.method === "POST" ? Promise.reject(new TypeError("lost")) : answer));
                    }""");
            refund(page, "0.22");
            assertThat(page.locator("dialog .failure")).containsText("did not answer");

            page.reload();
            refund(page, "0.22");
            assertThat(page.locator(".unanswered")).containsText("got no answer");
            assertThat(page.locator(".outcome")).containsText("0.22 EUR succeeded");
            button(page, "Close").click();
            assertThat(refundsOf(invoice)).hasSize(1);

            refund(page, "0.22");
            assertThat(page.locator(".outcome")).containsText("0.22 EUR succeeded");
            assertThat(refundsOf(invoice)).hasSize(2);
        }
    }

    private static List<String> refundsOf(String invoice) {
        return Json.parse(desk.root().get("/db/Refund").text()).findValuesAsText("order").stream()
                .filter(invoice::equals)
                .toList();
    }

    @Test
    void aRoleThatMayOnlyReadIsOfferedNoButtonThatOperates() {
        desk.member("c-read", "read@example.com", "Reader");
        try (var window = open(desk.with("read:business:TeaClub", "read:Delivery"))) {
            var page = window.go("rules/TeaClub.bill");
            heading(page, "TeaClub.bill").waitFor();
            assertThat(page.getByText("Membership.created").first()).isVisible();
            assertThat(button(page, "Pause")).hasCount(0);
            window.go("deliveries");
            assertThat(page.locator("tbody")).containsText("read@example.com");
            assertThat(button(page, "Send all now")).hasCount(0);
        }
    }

    private static void refund(Page page, String amount) {
        button(page, "Refund.process …").click();
        field(page, "amount").fill(amount);
        button(page, "Send").dblclick();
        // The button may be disabled before the second click, but a slower browser submits again.
        page.locator("dialog form").evaluate("form => form.requestSubmit()");
    }

    private static void correctsTheAddress(Page page) {
        page.getByText("Find c-1").click();
        heading(page, "Customer c-1").waitFor();
        button(page, "Edit").click();
        field(page, "email").fill("ada@example.com");
        button(page, "Save").click();
        assertThat(page.locator("dd.changed")).containsText("ada@example.com was Ada@Exmaple.com");
        assertThat(page.locator(".timeline")).containsText("12.50 EUR succeeded");
        assertThat(page.locator(".timeline")).containsText("Mail to Ada@Exmaple.com");
        screenshot(page, "5-corrected");
        search(page, "ada@exmaple.com");
        assertThat(page.locator("h1")).hasText("Search for ada@exmaple.com");
        assertThat(page.locator("tbody")).containsText("No entity");
        screenshot(page, "6-not-found");
    }

    @Test
    void anAccountHasItsSubscriptionAndTheEndOfItsPeriod() {
        var email = console.converted();
        try (var window = console.open()) {
            var page = window.go("db/Account/" + email);
            assertThat(page.locator(".related")).containsText("Delivery by to");
            screenshot(page, "8-subscription");
            assertThat(page.locator(".scheduled")).containsText("periodEnd of SubscriptionAccount");
        }
    }

    @Test
    void scheduledSaysWhatItHasLeftOutAndLoadsIt() {
        desk.member("c-3", "cy@example.com", "Cy");
        var newer = IntStream.range(0, 10)
                .mapToObj("{'id':'new-%d','member':'c-3','plan':'white'}"::formatted)
                .collect(Collectors.joining(",", "{'rows':[", "]}"));
        desk.root().post("/import/Membership/no-rules", newer);
        desk.create("Review", "'id':'r-3','author':'c-3'");
        desk.root().post("/verbs/Customer.greet", "{'id':'c-3','text':'Hi'}", "Prefer", "wait=10");
        try (var window = open(desk.root())) {
            var page = window.go("db/Customer/c-3");
            var scheduled = page.locator(".scheduled");
            assertThat(scheduled).containsText("Email.send, sent by TeaClub.greet");
            assertThat(scheduled).containsText("the newest 10 rows of Membership.member");
            screenshot(page, "9-left-out");
            button(page, "Load more").click();
            assertThat(scheduled).containsText("TeaClub.bill sleeping");
            button(page, "Search all delayed messages").click();
            assertThat(scheduled).containsText("Customer.ban, sent by TeaClub.moderate");
            assertThat(scheduled.locator("button")).hasCount(0);
        }
    }

    @Test
    void theForecastOfACustomerHasTheChargeOfTheirMembership() {
        desk.member("c-2", "bob@example.com", "Bob");
        try (var window = open(desk.root())) {
            var page = window.go("db/Customer/c-2");
            page.getByText("What will happen next").click();
            assertThat(page.locator("details.next")).containsText("write: Invoice");
            screenshot(page, "7-forecast");
        }
    }
}
