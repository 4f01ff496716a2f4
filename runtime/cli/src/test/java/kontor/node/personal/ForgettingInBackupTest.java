package kontor.node.personal;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.store.journal.StoreExtension;
import kontor.testkit.s3.S3Server;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with a continuous backup and personal data, and their restores. */
@Tag("slow")
final class ForgettingInBackupTest {
    private static final Sources CLUB = Sources.of("club", "Club")
            .type("club.Member", "@Noun public record Member(String id, @Personal String name, String team) {}")
            .type("club.Club", "public final class Club implements Business {}");

    private static Path jar;

    @TempDir
    Path folder;

    private String settings = "kontor.shards = 8\n";

    @BeforeAll
    static void compile(@TempDir Path build) {
        jar = CLUB.jar(build);
    }

    private Stage start(String node) throws IOException, InterruptedException {
        return new Stage(Files.createDirectories(folder.resolve(node)), jar, settings);
    }

    private Printed command(String... words) throws IOException {
        var conf = Files.writeString(folder.resolve("command.conf"), settings);
        return kontor(Stream.concat(Stream.of(words), Stream.of("--conf", conf.toString()))
                .toArray(String[]::new));
    }

    private Printed restore(String node, Instant at) throws IOException {
        return command("restore", "--data", folder.resolve(node + "/data").toString(), "--at", at.toString());
    }

    private Stage restored(String node, Instant at) throws IOException, InterruptedException {
        var printed = restore(node, at);
        assertThat(printed.exit()).as(printed.toString()).isZero();
        return start(node);
    }

    /** Returns a moment at which they all are members. */
    private static Instant join(Operator desk, String... members) {
        for (var id : members) {
            desk.write("POST", "/db/Member/" + id, "{'name':'Sir%s','team':'red'}".formatted(id));
        }
        var moment = Instant.now().plusMillis(1);
        await(Instant::now, moment::isBefore);
        return moment;
    }

    private static void forget(Stage stage, String id) {
        // On a busy machine the backup may take longer than the erasure waits.
        await(
                () -> kontor("forget", "Member", id, "--url", stage.operator().url())
                        .exit(),
                exit -> exit == 0);
    }

    /** A node that stops waits only a few seconds for its backup. */
    private static void awaitBackup(Stage stage) {
        var store = StoreExtension.get(stage.node().system()).store();
        await(store::figures, all -> all.get("store_backup_owned") == 1 && all.get("store_backup_lag_seconds") == 0);
    }

    private static String members(Stage stage) {
        return stage.operator().get("/db/Member").toString();
    }

    private static Path key(Path backup, String id) {
        var name = Ids.hash("person", "Member", id);
        return backup.resolve("keys").resolve(name.substring(0, 2)).resolve(name + ".key");
    }

    @Test
    void aPersonForgottenAfterTheRestoredMomentStaysForgottenInEveryTimeline() throws Exception {
        var server = S3Server.shared();
        var bucket = server.newBucket();
        settings += """
                kontor.backup.to = "s3://%s"
                kontor.backup.s3 { endpoint = "%s", access-key = "%s", secret-key-file = "%s" }
                """.formatted(
                        bucket,
                        server.endpoint(),
                        S3Server.ACCESS_KEY,
                        Files.writeString(folder.resolve("secret"), server.secret()));
        var withoutMasterKey = settings;
        settings += "kontor.personal.master-key-file = \"%s\"\n"
                .formatted(Files.writeString(folder.resolve("master"), "m".repeat(32)));
        Instant moment;
        try (var first = start("first")) {
            moment = join(first.operator(), "ada", "bob", "cyd");
            await(() -> key(server.files(bucket), "ada"), Files::exists);
            forget(first, "ada");
            awaitBackup(first);
            await(() -> key(server.files(bucket), "ada"), Files::notExists);
        }

        try (var second = restored("second", moment)) {
            assertThat(members(second)).contains("\"ada\"", "Sirbob", "Sircyd").doesNotContain("Sirada");
            forget(second, "bob");
            await(() -> key(server.files(bucket), "bob"), Files::notExists);
        }
        try (var third = restored("third", moment)) {
            assertThat(members(third)).contains("Sircyd").doesNotContain("Sirada", "Sirbob");
        }

        settings = withoutMasterKey;
        assertThat(restore("fourth", moment).err()).contains("KON-3608", "keys/folder.json");
    }

    @Test
    void oneSettingIsEnoughAndDoctorAndTheRehearsalSayWhatIsAmiss() throws Exception {
        var backup = folder.resolve("backup");
        settings += "kontor.backup.to = \"%s\"\n".formatted(backup);
        try (var first = start("first")) {
            join(first.operator(), "ada", "bob");
            awaitBackup(first);
        }

        var data = folder.resolve("first/data").toString();
        Files.createDirectory(folder.resolve("first/data/sql"));
        assertThat(command("doctor", "--data", data, "--business", jar.toString())
                        .out())
                .contains("without a master key", "KONTOR_PERSONAL_MASTER_KEY", "lacks the embedded databases");
        assertThat(command("backup", "--verify").exit()).isZero();

        Files.delete(key(backup, "bob"));
        var rehearsal = command("backup", "--verify");
        assertThat(rehearsal.exit()).isOne();
        assertThat(rehearsal.out() + rehearsal.err())
                .contains(key(backup, "bob") + " is missing, and Member 'bob' needs it");
    }
}
