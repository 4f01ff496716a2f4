package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kontor.node.change.Choir;
import kontor.node.change.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases in the console, which stays open while they are swapped. */
@Tag("slow")
@UsesConsole
class ConsoleReleasesTest {
    @Test
    void itShowsWhichRunsFollowWhichReleaseAndWhatIsWrongWithAnEdit(Console console, @TempDir Path folder)
            throws Exception {
        var first = Choir.then("sleep(days(1));");
        try (var stage = new Stage(folder, first);
                var window = console.open(stage.node().url())) {
            var page = window.page();
            var run = Choir.join(stage.operator(), "ada");
            page.navigate(stage.node().url() + "/#/releases");
            var newest = stage.deploy(first.edit("Hello", "Hi")).release();
            stage.operator().wake(run);
            Choir.join(stage.operator(), "bob");
            assertThat(page.locator("main")).containsText("Choir.greet: 0 move, 1 stay");
            // The report is stored a moment before the node runs the release, and the page may have asked in between.
            assertThat(page.locator("tr:has(strong:text('current'))")).containsText(newest);

            page.locator("tr:has-text('retained for its runs') a").click();
            assertThat(page.locator("tbody")).containsText("Choir.greet");
            assertThat(page.locator("tbody")).not().containsText("bob");

            page.locator("tbody a:text('Choir.greet')").click();
            assertThat(page.locator(".facts")).containsText("now with another 'subject'");
            stage.operator().write("POST", "/runs/" + run + "/retry?newest=true", "");
            assertThat(page.locator(".facts")).containsText("to " + newest);

            stage.node().show(List.of("Choir.java:3: <identifier> expected"));
            assertThat(page.locator(".edit-problems")).hasText("Choir.java:3: <identifier> expected");

            stage.node().show(List.of());
            assertThat(page.locator(".edit-problems")).hasCount(0);
        }
    }
}
