package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Find.button;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.options.RequestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import kontor.node.webhook.Partner;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@UsesConsole
@Tag("slow")
class ConsoleWebhooksTest {
    private final Console console;

    ConsoleWebhooksTest(Console console) {
        this.console = console;
    }

    @Test
    void aPartnerIsSubscribedSeenFailingResumedReplayedAndDeleted(@TempDir Path folder) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), Partner.ALLOWED);
        try (var partner = new Partner();
                var node = TestNode.start(null, Map.of("KONTOR_CONF", conf.toString()), AcmeAnalytics.class);
                var window = console.open(node.url())) {
            var page = window.go("webhooks");
            page.onDialog(Dialog::accept);
            button(page, "Subscribe …").click();
            page.getByLabel("Address").fill(partner.url());
            page.getByLabel("Events").fill("Account.created, Customer.*");
            button(page, "Subscribe").click();
            var secret = page.locator("pre.secret").textContent();

            partner.answers(_ -> 410);
            page.request().post("/db/Account", RequestOptions.create().setData(Map.of("id", "a", "status", "trial")));
            partner.await(() -> page.request().get("/subscriptions").text().contains("410 Gone"));
            page.locator("tbody a").click();
            assertThat(page.locator("p.failure")).containsText("410 Gone");
            assertThat(page.locator("tbody tr")).containsText("retrying");

            partner.answers(_ -> 200);
            button(page, "Resume").click();
            Assertions.assertThat(partner.awaitTaken(1).getFirst().isSignedWith(secret))
                    .isTrue();
            page.getByLabel("Send again since").fill("2020-01-01T00:00");
            button(page, "Replay").click();
            partner.awaitTaken(2);
            button(page, "Delete").click();
            assertThat(page.locator("tbody")).containsText("No subscriptions yet");
        }
    }
}
