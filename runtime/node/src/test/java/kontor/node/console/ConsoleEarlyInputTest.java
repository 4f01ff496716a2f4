package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On a busy machine, input can arrive between the rendering of a page and the browser's next frame. */
@Tag("slow")
@UsesConsole
class ConsoleEarlyInputTest {
    @Test
    void aLinkThatIsFollowedAsSoonAsTheMenuAppearsOpensItsPage(Console console) {
        try (var window = console.open()) {
            var page = window.page();
            page.addInitScript("""
                    new MutationObserver((_, observer) => {
                      const link = document.querySelector("nav.places a[href='#/schedules']");
                      if (link) {
                        observer.disconnect();
                        link.click();
                      }
                    }).observe(document, { childList: true, subtree: true });""");
            page.navigate("/#/node");
            assertThat(page.locator("main h1")).hasText("Schedules");
        }
    }

    @Test
    void textThatIsTypedAsSoonAsItsFieldAppearsIsKept(Console console) {
        var account = Console.fresh("early") + "@example.com";
        try (var window = console.open()) {
            var page = window.go("events?send");
            assertThat(page.locator("dialog option[value='Usage.track']")).isAttached();
            page.evaluate("""
                    async (account) => {
                      const type = document.querySelector("dialog select");
                      type.value = "Usage.track";
                      type.dispatchEvent(new Event("change"));
                      await new Promise((resolve) => setTimeout(resolve));
                      const field = document.querySelector("dialog input");
                      field.value = account;
                      field.dispatchEvent(new Event("input"));
                    }""", account);
            Find.button(page, "As JSON").click();
            assertThat(page.locator("dialog textarea")).hasValue(Pattern.compile(account));
        }
    }
}
