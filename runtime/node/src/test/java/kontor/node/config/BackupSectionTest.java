package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import kontor.store.spi.BackupTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSectionTest {
    @TempDir
    Path folder;

    private BackupTarget read(String settings, Map<String, String> variables) throws IOException {
        var file = Files.writeString(folder.resolve("kontor.conf"), "kontor.backup { " + settings + " }");
        return Objects.requireNonNull(NodeConfig.load(file, variables).site().backup());
    }

    @Test
    void theIntervalLiesBetweenASecondAndFiveMinutes() throws IOException {
        assertThat(read("to = backup, interval = 10s", Map.of()).interval()).isEqualTo(Duration.ofSeconds(10));
        assertThatThrownBy(() -> read("to = backup, interval = 0s", Map.of())).hasMessageContaining("backup.interval");
        assertThatThrownBy(() -> read("to = backup, interval = 1h", Map.of())).hasMessageContaining("5 minutes");
    }

    @Test
    void aWebIdentityIsRefusedByNameInsteadOfTakingTheRoleOfTheMachine() {
        var variables = Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", "/run/token");

        assertThatThrownBy(() -> read("to = \"s3://b/p\", s3.machine-role = true", variables))
                .hasMessageContainingAll("backup.s3.machine-role", "AWS_WEB_IDENTITY_TOKEN_FILE", "IRSA");
    }
}
