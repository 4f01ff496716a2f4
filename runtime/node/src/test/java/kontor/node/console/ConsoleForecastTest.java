package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The forecast of the business, and that of an entity. */
@Tag("slow")
@UsesConsole
class ConsoleForecastTest {
    @Test
    void theForecastHasTheEndOfATrialAndSoHasItsAccount(Console console) {
        var id = Console.fresh("c");
        console.signup(id, "Ada", "Analytical Engines");
        console.converted();
        try (var window = console.open()) {
            var page = window.go("forecast");
            page.getByLabel("Days").selectOption("60");
            assertThat(page.locator("tr:has-text('AcmeAnalytics.subscriptions.renew')")
                            .first())
                    .containsText("Invoice.amount");
            assertThat(page.locator("[role=img][aria-label=Mails] canvas")).isVisible();

            page = window.go("db/Account/" + id + "@example.com");
            page.getByText("What will happen next").click();
            assertThat(page.locator("details.next")).containsText("trial-over to " + id + "@example.com");
            assertThat(page.locator("details.next")).not().containsText("Invoice");
        }
    }
}
