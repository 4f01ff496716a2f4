package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Find.field;
import static kontor.node.console.Find.hasText;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console of a node that has just been started. */
@Tag("slow")
@UsesConsole
class ConsoleFirstLookTest {
    /** A quarter of an hour without the node, between samples that are five seconds apart. */
    private static final String GAP = """
            async () => {
              const { withGaps } = await import("/console/overview.js");
              return JSON.stringify(withGaps({ every: 5, times: [100, 105, 1005, 1011], series: { heap: [1, 2, 3, 4] } }));
            }""";

    @Test
    void anEmptyNodeSaysWhatToDoAndShowsWhatCameOfIt(Console console) {
        try (var node = TestNode.start(null, Map.of(), AcmeAnalytics.class);
                var window = console.open(node.url())) {
            for (var place : List.of("events", "runs", "db/Account", "deliveries")) {
                assertThat(window.go(place).locator("tbody")).containsText(" yet. ");
            }
            var page = window.go("");
            page.getByText("Send an event").click();
            page.getByRole(AriaRole.DIALOG).getByLabel("Type").selectOption("Customer.signup");
            field(page, "id").fill("c-1");
            field(page, "email").fill("ada@example.com");
            Find.button(page, "Send").dblclick();
            assertThat(page.getByRole(AriaRole.STATUS).filter(hasText("Accepted:")))
                    .isVisible();
            // A slow second click comes after the answer, and must be the same event too.
            page.waitForResponse("**/events", () -> Find.button(page, "Send").click());

            window.go("");
            var signup = page.getByRole(AriaRole.ROW).filter(hasText("Customer.signup"));
            assertThat(signup).hasCount(1);
            assertThat(signup.locator(".state")).hasText("completed");
            assertThat(page.getByText("Nothing has happened here yet")).hasCount(0);
            assertThat(page.evaluate(GAP))
                    .isEqualTo("{\"times\":[100,105,110,1005,1011],\"series\":{\"heap\":[1,2,null,3,4]}}");
        }
    }
}
