package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.file.Path;
import kontor.node.change.Stage;
import kontor.node.change.Till;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The way from a customer's id to a test, in the console. */
@Tag("slow")
@UsesConsole
class ConsoleDebuggingTest {
    @Test
    void aFailedRunIsFoundByItsSubjectShowsItsStackTraceAndIsExported(Console console, @TempDir Path folder)
            throws Exception {
        try (var stage = new Stage(folder, Till.SOURCES);
                var window = console.open(stage.node().url())) {
            var page = window.page();
            var run = Till.fail(stage.operator(), "undone", "s-1");
            Till.fail(stage.operator(), "plain", "s-2");
            page.navigate(stage.node().url() + "/#/events?subject=s-2");
            assertThat(page.locator("tbody")).containsText("Sale.plain");
            page.getByLabel("About").fill("s-1");
            page.keyboard().press("Enter");
            assertThat(page.locator("tbody")).containsText("Sale.undone");
            assertThat(page.locator("tbody")).not().containsText("Sale.plain");

            page.navigate(stage.node().url() + "/#/runs");
            assertThat(page.locator("tbody")).containsText("Till.plain");

            page.getByLabel("About").fill("s-1");
            page.keyboard().press("Enter");
            assertThat(page.locator("tbody")).not().containsText("Till.plain");
            page.locator("tbody a:text('Till.undone')").click();
            assertThat(page.locator(".failure .stack")).containsText("at till.Codes.read(Codes.java:");
            var download = page.waitForDownload(
                    () -> page.locator("button:text('Export')").click());

            Assertions.assertThat(
                            Till.FIXED.rehearse(folder).replay(download.path()).description())
                    .contains(run);

            stage.operator().write("POST", "/db/Guest", "{'id':'ada','name':'Ada Lovelace'}");
            stage.deploy(Till.SOURCES
                    .edit("@Personal String name", "@Personal @Nullable String first")
                    .edit(".name()", ".first()"));
            page.navigate(stage.node().url() + "/#/db/Guest/ada");
            assertThat(page.locator("h2:text('As it was written') ~ pre")).containsText("Ada Lovelace");
        }
    }
}
