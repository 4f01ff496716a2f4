package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup whose place is away, as the console and Prometheus see it. */
@Tag("slow")
@UsesConsole
class ConsoleBackupTest {
    @Test
    void theOverviewWarnsUntilTheBackupHasCaughtUp(Console console, @TempDir Path folder) throws IOException {
        var place = Files.writeString(folder.resolve("backup"), "a file is in the way");
        try (var node = TestNode.start(null, Map.of("KONTOR_BACKUP_TO", place.toString()), AcmeAnalytics.class);
                var window = console.open(node.url())) {
            var caller = new Caller(node.url(), "");
            assertThat(window.go("").getByText("The backup fails")).isVisible();
            assertThat(caller.get("/metrics").text())
                    .contains("\nkontor_store_backup_failing 1.0", "\nkontor_store_backup_lag_seconds ");
            assertThat(caller.get("/health/ready").status()).isEqualTo(200);

            Files.delete(place);
            Caller.await(() -> caller.get("/metrics").text().contains("\nkontor_store_backup_lag_seconds 0.0\n"));

            var page = window.go("");
            assertThat(page.getByText("backup behind")).isVisible();
            assertThat(page.getByText("The backup fails")).hasCount(0);
        }
    }
}
