package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import kontor.node.http.Storefront;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page behind a task's link, in a browser. */
@UsesConsole
@Tag("slow")
class CustomerPagesTest {
    private static final String LINK_IN_MAIL = """
            async message => {
                await fetch('/events', {method: 'POST', headers: {'Content-Type': 'application/json'}, body: message});
                for (;;) {
                    const mails = (await (await fetch('/db/Delivery')).json()).items;
                    if (mails.length) return mails[0].state.body.match(/http\\S+/)[0];
                    await new Promise(again => setTimeout(again, 50));
                }
            }""";

    private final Console console;

    CustomerPagesTest(Console console) {
        this.console = console;
    }

    private static void photograph(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "screenshots", name + ".png")));
    }

    @Test
    void aCustomerDecidesOnAPhone(@TempDir Path folder) throws IOException {
        try (var node = Storefront.start(folder, "", Map.of());
                var window = console.open(node.url())) {
            var page = window.page();
            page.navigate("/health");
            var link = (String) page.evaluate(LINK_IN_MAIL, Storefront.asking("ada@example.com", "usual"));

            page.navigate(link);
            photograph(page, "task");
            page.setViewportSize(360, 640);
            assertThat(page.locator("h1")).hasText(Storefront.TITLE);
            Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth"))
                    .isEqualTo(360);
            page.getByLabel("Reason").fill("Schön, danke");
            photograph(page, "task-phone");
            page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("accepted"))
                    .click();

            assertThat(page.locator("main")).containsText("Your answer is recorded: accepted");
            photograph(page, "task-decided");
            page.navigate("/db/Task");
            assertThat(page.locator("body")).containsText("Schön, danke");
        }
    }
}
