package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import kontor.examples.shop.EcommerceBusiness;
import kontor.kernel.model.Json;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.access.IdentityProvider;
import kontor.node.policy.Ticketing;
import kontor.node.typescript.ClientPackage;
import kontor.testkit.FreePorts;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop's page with twenty further live sums, in a real browser behind nginx. */
@UsesConsole
@Tag("slow")
class ProxiedPageTest {
    private static final String FIGURES = """
            async () => {
              const { connect } = await import("./kontor-client/index.js");
              const { live } = connect({ url: "/kontor", token: () => document.querySelector("#token").value });
              for (let i = 0; i < 20; i++) {
                const figure = document.body.appendChild(document.createElement("data"));
                live.Order.sums({ sum: ["total"], where: { total: { $gt: i } } })
                  .subscribe(({ status, data }) => (figure.textContent = `${status} ${Number(data?.totals[0]?.sums.total)} `));
              }
            }""";

    private final Console console;

    @TempDir
    Path folder;

    ProxiedPageTest(Console console) {
        this.console = console;
    }

    private static void assertFigures(Page page, String text) {
        assertThat(page.locator("data")).hasText(Collections.nCopies(20, text).toArray(String[]::new));
    }

    private static String token(IdentityProvider provider, long seconds) {
        return provider.jwt(
                "ada",
                Map.of(
                        "email",
                        "ada@example.com",
                        "email_verified",
                        true,
                        "exp",
                        Instant.now().getEpochSecond() + seconds));
    }

    @Test
    void itsFiguresOutlastARestartAndAnExpiredTokenAndAnUnansweredOrderIsPlacedOnce() throws IOException {
        int port = FreePorts.one();
        var pages = Files.createDirectory(folder.resolve("page"));
        TenantPagesTest.copyPage(pages, "/kontor");
        var staff = new Caller("http://127.0.0.1:" + port, Ticketing.ROOT);
        try (var provider = new IdentityProvider();
                var nginx = new Nginx(folder, pages, port);
                var window = console.open(nginx.url())) {
            var conf = Files.writeString(folder.resolve("kontor.conf"), """
                    kontor.shards = 4
                    kontor.http.issuers.shop { issuer = "%1$s", audience = kontor, url = "%1$s/keys", role = customer, clock-skew = 0s }
                    """.formatted(provider.url()));
            var variables = Map.of(
                    "KONTOR_CONF",
                    conf.toString(),
                    "KONTOR_HTTP_KEYS",
                    "root=" + Ticketing.ROOT,
                    "KONTOR_HTTP_PORT",
                    Integer.toString(port));
            var page = window.page();
            try (var _ = TestNode.start(folder.resolve("data"), variables, EcommerceBusiness.class)) {
                requireCurrentClient(staff, pages.resolve("kontor-client"));
                staff.post("/db/Product", "{'id':'lamp','name':'Desk lamp','price':30,'inventory':40}");
                TenantPagesTest.checkOut(staff, "first", "ada", 1);
                TenantPagesTest.awaitShipped(staff, "first");
                page.navigate("/");
                TenantPagesTest.fillCart(page, token(provider, 3_600));
                page.evaluate(FIGURES);
                assertFigures(page, "live 30");
            }
            assertFigures(page, "stale 30");
            assertThat(page.locator("#state")).hasText("Connecting …");
            try (var _ = TestNode.start(folder.resolve("data"), variables, EcommerceBusiness.class)) {
                TenantPagesTest.checkOut(staff, "second", "ada", 1);
                assertFigures(page, "live 60");
                outlastsAToken(page, provider, staff);
                ordersOnce(page, staff);
            }
        }
    }

    private static void requireCurrentClient(Caller staff, Path committed) throws IOException {
        var current = Path.of("target/kontor-client");
        ClientPackage.write(staff.get("/layouts?role=customer").json(), current);
        try (var files = Files.list(current)) {
            files.forEach(file -> Assertions.assertThat(committed.resolve(file.getFileName()))
                    .as("the shop's client, which should be a copy of %s", current.toAbsolutePath())
                    .hasSameTextualContentAs(file));
        }
    }

    // Both clients reconnect with a token that ends under their streams. On a slow machine it is refused at once, with
    // the same outcome.
    private static void outlastsAToken(Page page, IdentityProvider provider, Caller staff) {
        var brief = token(provider, 3);
        var clients = new HashSet<String>();
        page.route("**/kontor/live", route -> {
            var headers = new HashMap<>(route.request().headers());
            if (clients.add(
                    Json.parse(route.request().postData()).path("client").asText())) {
                headers.put("authorization", "Bearer " + brief);
            }
            route.resume(new Route.ResumeOptions().setHeaders(headers));
        });
        page.evaluate("['pagehide', 'pageshow'].forEach((name) => dispatchEvent(new Event(name)))");
        page.waitForCondition(() -> clients.size() == 2);
        Caller.await(() -> staff.with(brief).get("/auth/me").status() == 401);

        TenantPagesTest.checkOut(staff, "third", "ada", 1);
        assertFigures(page, "live 90");
        // The page's own client reconnects by itself, and its new row moves the button that is clicked next.
        assertThat(page.locator("#orders tr")).hasCount(3);
    }

    private static void ordersOnce(Page page, Caller staff) {
        var answers = new ArrayList<Integer>();
        page.route(
                "**/verbs/Order.place",
                route -> {
                    answers.add(
                            route.fetch(new Route.FetchOptions().setTimeout(0)).status());
                    route.fulfill(new Route.FulfillOptions().setStatus(504));
                },
                new Page.RouteOptions().setTimes(1));

        Find.button(page, "Order and pay").click();

        assertThat(page.locator("#checkout")).isHidden();
        assertFigures(page, "live 150");
        assertThat(page.locator("#orders tr")).hasCount(4);
        assertThat(page.locator("#stock")).containsText("35");
        Assertions.assertThat(answers).singleElement().isIn(200, 202);
        Assertions.assertThat(staff.get("/events?type=Order.place").each("id")).hasSize(1);
        TenantPagesTest.screenshot(page, "shop-behind-nginx");
    }
}
