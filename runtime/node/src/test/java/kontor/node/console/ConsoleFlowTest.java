package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runs that flow control holds back, in the console. */
@Tag("slow")
@UsesConsole
class ConsoleFlowTest {
    @Test
    void theOverviewLeadsToTheQueueAndTheQueueToItsRuns(Console console) {
        var key = "<b>" + Console.fresh("Müller") + "</b>";
        console.call("POST", "/events", """
                {"type":"Customer.signup","data":{"id":"%s","email":"%<s@example.com","name":"%s","company":"digest"}}""".formatted(Console.fresh("c"), key));
        try (var window = console.open()) {
            var page = window.go("");
            page.locator("a:has-text('runs queued')").click();
            var row = page.locator("tr:has-text('debounce after a pause of 24h for each key')");
            assertThat(row).containsText(key + " 1");
            row.locator("a").click();
            // The page of the rules has two such links, and stays until the browser has handled the new address.
            Find.heading(page, "Runs").waitFor();
            page.locator("tbody a:text('Desk.digest')").click();
            assertThat(page.locator(".facts")).containsText("debounce for " + key);
        }
    }
}
