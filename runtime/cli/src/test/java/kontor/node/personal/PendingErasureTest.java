package kontor.node.personal;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.files.Visitor;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An erasure is complete, or says where a copy remains. */
@Tag("slow")
final class PendingErasureTest {
    private static final Sources CLUB =
            Sources.of("club", "Club").type("club.Member", """
                    @Noun
                    public record Member(String id, @Personal String name, @Personal StoredFile portrait) {
                        @Verb public record Leave(String id) {}
                    }
                    """).type("club.Club", """
                    public final class Club implements Business {
                        final Rule leave = on($.Member.leave, leave -> db.forget($.Member, db.get($.Member, leave.id()).id()));
                    }
                    """);

    private static Path jar;

    @TempDir
    Path folder;

    @BeforeAll
    static void compile(@TempDir Path build) {
        jar = CLUB.jar(build);
    }

    /** Returns the id of the member's portrait. */
    private static String join(Stage stage, String id) {
        var portrait = new Visitor(stage.node().url(), "").upload("the face of " + id);
        stage.operator().write("POST", "/db/Member/" + id, "{'name':'Sir','portrait':'%s'}".formatted(portrait));
        return portrait;
    }

    /** Always sends the same Idempotency-Key for a member. */
    private static Visitor.Answer forget(Stage stage, String id) {
        return new Visitor(stage.node().url(), "")
                .send("DELETE", "/db/Member/" + id + "?forget", BodyPublishers.noBody(), "Idempotency-Key", id);
    }

    private static boolean holds(Path place, String file) {
        try (var paths = Files.walk(place)) {
            return paths.anyMatch(path -> path.toString().contains(file));
        } catch (IOException | UncheckedIOException notWrittenYet) {
            return false;
        }
    }

    private static void awaitComplete(Stage stage, String id) {
        await(() -> forget(stage, id).status(), status -> status == 204);
    }

    @Test
    void whileTheBackupIsAwayEveryCallerLearnsWhatIsPendingAndARepeatedRequestTellsWhenItIsDone() throws Exception {
        var backup = folder.resolve("backup");
        var settings = "kontor { shards = 4, backup.to = \"%s\" }".formatted(backup);
        try (var stage = new Stage(folder, jar, settings)) {
            var portrait = join(stage, "ada");
            join(stage, "bob");
            await(() -> backup.resolve("keys/folder.json"), Files::exists);
            // Only a file that has reached the backup can remain there.
            await(() -> holds(backup.resolve("files"), portrait), found -> found);
            Files.move(backup, folder.resolve("away"));

            var answer = forget(stage, "ada");
            assertThat(answer.status()).isEqualTo(202);
            assertThat(answer.at("/pending/0/code") + " " + answer.at("/pending/1/code"))
                    .isEqualTo("KON-3704 KON-3706");
            var command =
                    kontor("forget", "Member", "ada", "--url", stage.node().url());
            assertThat(command.exit()).isOne();
            assertThat(command.err()).contains("KON-3704", backup.toString());
            var run = stage.operator().send("Member.leave", "{'id':'bob'}");
            stage.operator().awaitState(run, "completed");
            assertThat(stage.operator().get("/runs/" + run).toString()).contains("KON-3704");

            Files.move(folder.resolve("away"), backup);
            awaitComplete(stage, "ada");
        }
        assertThat(kontor(
                                "restore",
                                "--from",
                                backup.toString(),
                                "--data",
                                folder.resolve("new").toString())
                        .out())
                .contains("./kontor forget");
    }

    @Test
    void aBucketWithVersioningLosesAllVersionsOrTheCallerIsToldAlsoAfterARestart() throws Exception {
        try (var bucket = new VersionedBucket()) {
            var settings = """
                    kontor { shards = 4, backup.to = "s3://kept/backup", files.place = "s3://kept/live" }
                    kontor.backup.s3 { endpoint = "%1$s", access-key = id, secret-key-file = "%2$s" }
                    kontor.files.s3 { endpoint = "%1$s", access-key = id, secret-key-file = "%2$s" }
                    """.formatted(bucket.endpoint(), Files.writeString(folder.resolve("secret"), "secret"));
            bucket.isRestricted = true;
            String portrait;
            try (var stage = new Stage(folder, jar, settings)) {
                portrait = join(stage, "ada");
                await(
                        () -> bucket.stored(portrait).size()
                                + bucket.stored(".key").size(),
                        copies -> copies == 4);

                await(
                        () -> forget(stage, "ada"),
                        answer -> (answer.at("/pending/0/code") + answer.at("/pending/1/code"))
                                .equals("KON-3705KON-3705"));
                var later = join(stage, "bob");
                await(() -> bucket.stored(later).size() + bucket.stored(".key").size(), copies -> copies == 6);
            }
            var conf = Files.writeString(folder.resolve("doctor.conf"), settings);
            assertThat(kontor(
                                    "doctor",
                                    "--conf",
                                    conf.toString(),
                                    "--data",
                                    folder.resolve("data").toString(),
                                    "--business",
                                    jar.toString())
                            .out())
                    .contains("KON-3707 s3://kept/backup has versioning", "KON-3707 s3://kept/live has versioning");

            try (var stage = new Stage(folder, jar, settings)) {
                assertThat(forget(stage, "ada").status()).isEqualTo(202);

                bucket.isRestricted = false;
                awaitComplete(stage, "ada");
                assertThat(bucket.stored(portrait)).isEmpty();
                assertThat(bucket.stored(".key")).hasSize(2);
                awaitComplete(stage, "bob");
                assertThat(bucket.stored(".key")).isEmpty();
                assertThat(bucket.stored("file_")).isEmpty();
            }
        }
    }
}
