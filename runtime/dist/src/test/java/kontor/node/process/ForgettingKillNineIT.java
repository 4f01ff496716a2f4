package kontor.node.process;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.message.Ids;
import kontor.node.change.Operator;
import kontor.node.personal.Practice;
import kontor.node.personal.Practice.Person;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forgetting on a real process, with its log, a backup and exports. */
final class ForgettingKillNineIT {
    @TempDir
    Path folder;

    @Test
    void aForgottenPersonStaysGoneThroughKillNineAndARestoredBackup() throws IOException {
        var ada = new Person("ada", "Adalind Lovelace");
        var bob = new Person("bob", "Bobbington Babbage");
        var data = folder.resolve("data");
        var environment = Map.of("KONTOR_PERSONAL_MASTER_KEY", "0123456789abcdef".repeat(4));
        try (var node = NodeProcess.start(folder, List.of(Practice.SOURCES.jar(folder)), environment)) {
            var desk = new Operator(node.url().toString());
            var adasRun = Practice.treat(desk, ada);
            Practice.register(desk, bob);
            var backup = folder.resolve("backup.db");
            assertThat(kontor("backup", backup.toString(), "--data", data.toString())
                            .err())
                    .contains("not in the backup");
            var name = Ids.hash("person", "Client", "ada");
            var key = Files.readString(
                    data.resolve("personal-keys/" + name.substring(0, 2) + "/" + name + ".key"),
                    StandardCharsets.ISO_8859_1);

            assertThat(node.post("/db/Client/ada/forget", "").statusCode()).isEqualTo(204);
            node.kill();

            assertThat(Practice.filesWith(folder, ada.traces())).isEmpty();
            assertThat(Practice.filesWith(folder, List.of(key)))
                    .as("files with her key")
                    .isEmpty();
            assertThat(kontor("verify", "--data", data.toString()).exit()).isZero();

            for (var file : List.of("kontor.db", "kontor.db-log", "kontor.db-wal", "kontor.db-shm")) {
                Files.deleteIfExists(data.resolve(file));
            }
            Files.copy(backup, data.resolve("kontor.db"));
            node.restart();

            assertThat(Practice.shown(desk)).doesNotContain(ada.traces()).contains("bobbington babbage", bob.email());
            desk.write("POST", "/resume", "");
            desk.wake(adasRun);
            desk.awaitState(adasRun, "refused");
            var exports = kontor("export", "--url", desk.url()).out()
                    + kontor("export", "--events", "--url", desk.url()).out()
                    + kontor("export", "--runs", "--url", desk.url()).out();
            assertThat(exports)
                    .contains(bob.name())
                    .doesNotContainIgnoringCase(ada.traces().toArray(String[]::new));
            assertThat(Practice.filesWith(folder, ada.traces())).isEmpty();
        }
    }
}
