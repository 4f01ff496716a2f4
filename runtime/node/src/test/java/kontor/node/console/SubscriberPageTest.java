package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stranger with the link from a mail, in a browser. */
@UsesConsole
@Tag("slow")
class SubscriberPageTest {
    private final Console console;

    SubscriberPageTest(Console console) {
        this.console = console;
    }

    @Test
    void aStrangerSubscribesUpgradesAndCancels() {
        try (var node = TestNode.start(null, Map.of(), AcmeAnalytics.class);
                var window = console.open(node.url(), phone("en-GB"))) {
            var staff = new Caller(node.url(), "");
            var page = window.page();
            var link = linkOfSignup(staff);
            page.navigate(link + "?utm_source=mail");
            press(page, "Choose Starter");
            assertThat(page.locator("main")).containsText("Due now: €29.00");
            press(page, "Confirm and pay");
            press(page, "Save a card");
            awaitPlan(staff, "starter");
            page.getByText("Back to the website").click();

            press(page, "Choose Pro");
            press(page, "Confirm and pay");
            awaitPlan(staff, "pro");
            Caller.await(() ->
                    staff.get("/db/Invoice").json().findValuesAsText("status").equals(List.of("paid", "paid")));
            page.reload();
            page.locator("summary").first().click();
            assertThat(page.locator("details").first()).containsText("Starter");
            page.getByText("Cancel subscription").click();
            press(page, "Cancel subscription");
            assertThat(page.locator("main")).containsText("It is cancelled, and ends on");
            Assertions.assertThat(staff.get("/runs?state=failed").json().get("items"))
                    .isEmpty();
        }
    }

    @Test
    void aLinkOpensFromAnotherSiteAndAGuessedOneDoesNot() {
        try (var node = TestNode.start(null, Map.of(), AcmeAnalytics.class)) {
            var visitor = new Caller(node.url(), "");
            var link = linkOfSignup(visitor);
            Assertions.assertThat(visitor.send("GET", link + ").", "", "Sec-Fetch-Site", "cross-site")
                            .text())
                    .contains("Your subscription");
            Assertions.assertThat(List.of(
                            "subscription/" + "0".repeat(32),
                            "subscription/abc",
                            "other/" + link.substring(link.length() - 32),
                            "%00/x",
                            ""))
                    .map(path -> visitor.get("/pages/" + path))
                    .allMatch(page -> page.status() == 404 && page.text().contains("not valid"));
            Assertions.assertThat(visitor.get("/metrics").text()).doesNotContain(link);
        }
    }

    @Test
    void thePagesFollowTheLanguageOfTheBrowser() {
        try (var node = TestNode.start(null, Map.of(), AcmeAnalytics.class);
                var window = console.open(node.url(), phone("de-DE"))) {
            var page = window.page();
            page.navigate(linkOfSignup(new Caller(node.url(), "")));
            assertThat(page.locator("html")).hasAttribute("lang", "de-DE");
            press(page, "Starter wählen");
            assertThat(page.locator("main")).containsText("29,00");
            page.locator("button").click();
            press(page, "Save a card");
            assertThat(page.locator("h1")).hasText("Zahlungsmittel gespeichert");
        }
    }

    private static NewContextOptions phone(String language) {
        return new NewContextOptions().setViewportSize(390, 800).setLocale(language);
    }

    private static String linkOfSignup(Caller staff) {
        staff.post("/events", """
                {"type":"Customer.signup","data":{"id":"ada","email":"stranger@example.com","name":"Ada"}}""");
        Caller.await(() -> staff.get("/db/Account/stranger@example.com").status() == 200);
        staff.post("/verbs/Account.changeCard", """
                {"account":"stranger@example.com"}""");
        Caller.await(() -> staff.get("/db/Delivery").text().contains("/pages/"));
        return staff.get("/db/Delivery").text().replaceFirst("(?s).*(/pages/subscription/\\w+).*", "$1");
    }

    private static void awaitPlan(Caller staff, String plan) {
        Caller.await(() -> {
            var account = staff.get("/db/Account/stranger@example.com");
            return account.at("/state/status").equals("active")
                    && account.at("/state/plan").equals(plan);
        });
    }

    private static void press(Page page, String button) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button))
                .first()
                .click();
    }
}
