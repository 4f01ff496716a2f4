package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.nio.file.Path;
import kontor.node.agent.Yard;
import kontor.node.change.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@UsesConsole
@Tag("slow")
class ConsoleAgentTest {
    private final Console console;

    ConsoleAgentTest(Console console) {
        this.console = console;
    }

    @Test
    void aRunShowsItsConversationWithToolsApprovalsAndCost(@TempDir Path folder) throws Exception {
        try (var yard = new Yard();
                var stage = new Stage(folder, Yard.SOURCES, yard.settings());
                var window = console.open(stage.node().url())) {
            var run = Yard.ask(stage.operator(), "ada", "I need a digger for two weeks.");
            var page = window.go("runs/" + run);
            var talk = page.locator(".talk");

            assertThat(talk.locator(".asked")).containsText("I need a digger");
            assertThat(talk.locator(".call").nth(1)).containsText("KON-4131");
            assertThat(talk.locator(".call").nth(1)).containsText("<b>all</b>");
            assertThat(talk.locator(".approval")).containsText("clerks@yard.example");
            assertThat(talk.locator(".approval .state")).hasText("open");

            Yard.approve(stage.operator(), run);

            assertThat(talk.locator(".approval .state")).hasText("approved");
            assertThat(talk.locator(".said").last()).containsText("Booked");
            assertThat(talk.locator(".spent")).hasText("3 turns, 3,300 tokens, cost 0.009");

            talk.getByText("the whole conversation").click();

            assertThat(page.locator("tbody tr")).containsText("I need a digger");
        }
    }
}
