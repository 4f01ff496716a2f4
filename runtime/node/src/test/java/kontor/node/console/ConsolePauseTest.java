package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Find.button;

import com.microsoft.playwright.Dialog;
import java.nio.file.Path;
import java.time.Instant;
import kontor.node.change.Operator;
import kontor.node.restore.Inn;
import kontor.node.restore.Mailbox;
import kontor.node.webhook.Partner;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@UsesConsole
@Tag("slow")
class ConsolePauseTest {
    private final Console console;

    ConsolePauseTest(Console console) {
        this.console = console;
    }

    @Test
    void theBannerLeadsToTheListWhereARunIsCancelledBeforeTheNodeIsResumed(@TempDir Path folder) throws Exception {
        try (var partner = new Partner();
                var mailbox = new Mailbox()) {
            var inn = Inn.in(folder, partner, mailbox);
            String run;
            try (var node = inn.start("data")) {
                var desk = new Operator(node.url());
                desk.write("POST", "/db/Guest/ada", "{'email':'ada@example.com'}");
                run = desk.send("Guest.booked", "{'id':'ada'}");
                desk.awaitState(run, "sleeping");
            }
            inn.copy("data", "restored");
            var moment = Instant.now();
            try (var node = inn.start("data")) {
                new Operator(node.url()).finish(run);
            }
            inn.afterRestore("restored", "data", moment);

            try (var node = inn.start("restored");
                    var window = console.open(node.url())) {
                var page = window.go("rules");
                page.onDialog(Dialog::accept);
                page.locator(".paused-node a").click();
                var charge = page.locator("tbody tr:has-text('charge')");
                assertThat(charge).containsText("cus_ada");
                charge.getByText("Cancel").click();
                assertThat(charge).containsText("cancelled");
                button(page, "Resume").click();
                assertThat(page.locator(".paused-node")).hasCount(0);
                Assertions.assertThat(node.isPaused()).isFalse();
            }
        }
    }
}
