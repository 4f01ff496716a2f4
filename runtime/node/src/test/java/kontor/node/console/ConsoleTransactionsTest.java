package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Find.button;
import static kontor.node.console.Find.heading;

import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.http.Theatre;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions and conditional writes in runs and histories, in a real browser. */
@UsesConsole
@Tag("slow")
class ConsoleTransactionsTest {
    private static TestNode node;
    private static Caller root;

    private final Console console;

    ConsoleTransactionsTest(Console console) {
        this.console = console;
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = TestNode.start(
                folder.resolve("data"), Map.of("KONTOR_HTTP_KEYS", "root=" + Theatre.KEY), Theatre.SOURCES.jar(folder));
        root = new Caller(node.url(), Theatre.KEY);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Page open(Browser.Window window, Caller caller, String place) {
        var page = window.page();
        page.navigate("/#/" + place);
        page.locator("input[name=key]").fill(caller.key());
        button(page, "Enter").click();
        return page;
    }

    @Test
    void aRunLeadsToTheEntitiesOfItsTransactionAndTheirHistoriesToEachOther() {
        var run = Theatre.sell(root, "ada", "a1", "a2");
        // More versions than the page of the wallet loads at first.
        IntStream.range(0, 201).parallel().forEach(_ -> root.send("PATCH", "/db/Wallet/ada", "{'cents':{'$inc':1}}"));
        try (var window = console.open(node.url())) {
            var page = open(window, root, "runs/" + run);
            assertThat(page.locator(".bars summary")).containsText("atomically 1 Wallet, 2 Seat");
            page.locator(".bars summary").click();
            assertThat(page.locator(".writes td")).containsText(new String[] {
                "Wallet ada", "cents -= 30", "Seat a1", "holder is missing", "holder = \"ada\""
            });

            page.locator(".writes a").getByText("Seat a1").first().click();
            heading(page, "Seat a1").waitFor();
            assertThat(page.locator(".other-changes > div"))
                    .hasText(new String[] {"Seat a2 updated holder = \"ada\"", "Wallet ada updated cents = 70"});

            page.locator(".other-changes a").getByText("Wallet ada").click();
            heading(page, "State at version 2").waitFor();
            assertThat(page.locator(".other-changes a")).hasText(new String[] {"Seat a1", "Seat a2"});
        }
    }

    @Test
    void aRefusedTransactionSaysWhyAndAnUnmetConditionIsNoFailure() {
        Theatre.sell(root, "bob", "b1");
        try (var window = console.open(node.url())) {
            var page = open(window, root, "runs/" + Theatre.buy(root, "bob", "b1"));
            page.locator(".bars summary:has-text('refused')").click();
            assertThat(page.locator(".writes .failure")).containsText("Seat 'b1' does not meet the condition");

            page.navigate("/#/runs/" + Theatre.hold(root, "b1", "cy"));
            assertThat(page.locator(".bars summary")).containsText("tryUpdate Seat b1 · not changed");
            assertThat(page.locator(".track .refused")).hasCount(0);
            page.locator(".bars summary strong").click();
            assertThat(page.locator(".writes dd"))
                    .containsText(new String[] {"holder is missing", "holder = \"cy\"", "not changed"});
            page.locator(".bars summary a").click();
            heading(page, "Seat b1").waitFor();
        }
    }

    @Test
    void aHistorySaysThatItLeavesOutEntitiesOfOtherRoles() {
        Theatre.sell(root, "dan", "d1");
        root.send("PATCH", "/db/Wallet/dan", "{'cents':5}");
        try (var window = console.open(node.url())) {
            var page = open(window, Theatre.as(root, "read:Wallet"), "db/Wallet/dan");
            button(page, "Show the transaction").click();
            assertThat(page.locator(".other-changes")).hasText("Entities that your roles may not read are not shown.");
        }
    }
}
