package kontor.node.cli;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import kontor.connectors.sandbox.Sandbox;
import kontor.node.cli.CommandLines.Printed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorStripeTest {
    private static Printed examine(Path folder, String key) throws IOException {
        try (var sandbox = Sandbox.start(Clock.systemUTC())) {
            var settings = "kontor.stripe { key-file = \"%s\", url = \"%s\", requests-per-second = 0 }"
                    .formatted(Files.writeString(folder.resolve("key"), key), sandbox.stripe());
            return kontor(
                    "doctor",
                    "--stripe",
                    "--conf",
                    Files.writeString(folder.resolve("conf"), settings).toString());
        }
    }

    @Test
    void eachPathHasALine(@TempDir Path folder) throws IOException {
        assertThat(examine(folder, "sk_test_1").out())
                .containsPattern("customers +ok")
                .containsPattern("page for a payment +ok")
                .containsPattern("paying on the page +skipped");
    }

    @Test
    void aLiveKeyIsRefusedAndNotShown(@TempDir Path folder) throws IOException {
        var printed = examine(folder, "sk_live_secret");

        assertThat(printed.exit()).isOne();
        assertThat(printed.out()).contains("not a test key").doesNotContain("secret", "customers");
    }
}
