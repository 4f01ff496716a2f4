package kontor.node.restore;

import static kontor.kernel.port.Futures.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.port.Meters;
import kontor.node.OpenStore;
import kontor.node.access.Caller;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One backup that has seen a deletion, a new release with a new field, and a pruning, as an operator restores it. */
@Tag("slow")
final class ContinuousRestoreTest {
    private static final Sources FIRST =
            Sources.of("depot", "Depot").type("depot.Parcel", """
                    @Noun
                    public record Parcel(String id, String label) {
                        @Verb({"booked", "seen"}) public record Booked(String id) {}
                    }
                    """).type("depot.Depot", """
                    public final class Depot implements Business {
                        final Rule see = on($.Parcel.seen, seen -> { db.update($.Parcel, seen.id(), $.Parcel.label.to("seen")); });
                        final Rule ship = on($.Parcel.booked, booked -> {
                            sleep(days(1));
                            db.update($.Parcel, booked.id(), $.Parcel.label.to("shipped"));
                        });
                    }
                    """);
    private static final Sources SECOND =
            FIRST.edit("String label)", "String label, @Indexed @org.jspecify.annotations.Nullable Long weight)");

    @TempDir
    static Path origin;

    private static Path first;
    private static Path second;
    private static Instant beforeDeletion;
    private static String pruned;
    private static String sleeper;

    @TempDir
    Path folder;

    @BeforeAll
    static void history() throws Exception {
        first = FIRST.jar(origin);
        second = SECOND.jar(origin, org.jspecify.annotations.Nullable.class);
        try (var stage = new Stage(origin, first, settings())) {
            var desk = stage.operator();
            desk.write("POST", "/db/Parcel/kept", "{'label':'new'}");
            desk.write("POST", "/db/Parcel/deleted", "{'label':'new'}");
            pruned = desk.send("Parcel.seen", "{'id':'kept'}");
            desk.awaitState(pruned, "completed");
            sleeper = desk.send("Parcel.booked", "{'id':'kept'}");
            desk.awaitState(sleeper, "sleeping");
            beforeDeletion = Instant.now();
            new Caller(desk.url(), "").send("DELETE", "/db/Parcel/deleted", "");
            stage.deploy(second);
            desk.write("POST", "/db/Parcel/heavy", "{'label':'new','weight':70}");
        }
        var config = NodeConfig.load(conf(), Map.of()).withData(origin.resolve("data"));
        try (var store = OpenStore.withoutNouns(config, Meters.NONE)) {
            assertThat(await(store.prune(Instant.now().plusSeconds(60)))).isPositive();
        }
    }

    @AfterAll
    static void oneBaseServedAllOfIt() throws IOException {
        assertThat(items(backup(), ".base")).hasSize(1);
    }

    private static Path backup() {
        return origin.resolve("backup");
    }

    private static Path conf() {
        return origin.resolve("kontor.conf");
    }

    private static String settings() {
        return "kontor { shards = 8, backup.to = \"" + backup() + "\" }";
    }

    private static List<Path> items(Path place, String suffix) throws IOException {
        try (var files = Files.walk(place)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    private Printed restore(Path from, String... more) {
        return kontor(Stream.concat(
                        Stream.of(
                                "restore",
                                "--from",
                                from.toString(),
                                "--data",
                                folder.resolve("data").toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void aRestoreToJustBeforeADeletionHasTheEntityAndTheReleaseOfThatMoment() throws Exception {
        var restored = restore(backup(), "--at", beforeDeletion.toString());

        assertThat(restored.out()).as(restored.err()).contains("is restored to", "2 entities");
        try (var stage = new Stage(folder, first, "kontor.shards = 8")) {
            var desk = stage.operator();
            assertThat(desk.get("/db/Parcel").findValuesAsText("id")).containsOnly("kept", "deleted");
            assertThat(desk.get("/releases").path("items")).hasSize(1);
            desk.awaitState(pruned, "completed");
        }
    }

    @Test
    void aRestoreCrossesAPruningASchemaChangeAndANewReleaseAndTheSleeperWakes() throws Exception {
        var restored = restore(backup(), "--json");

        assertThat(restored.json().path("entities").asInt()).as(restored.err()).isEqualTo(3);
        assertThat(kontor(
                                "verify",
                                "--conf",
                                conf().toString(),
                                "--data",
                                folder.resolve("data").toString())
                        .exit())
                .isZero();
        try (var stage = new Stage(folder, second, "kontor.shards = 8")) {
            var desk = stage.operator();
            assertThat(desk.count("Parcel", "{'weight':70}")).isEqualTo(1);
            assertThat(desk.get("/releases").path("items")).hasSize(2);
            assertThat(new Caller(desk.url(), "").get("/runs/" + pruned).status())
                    .isEqualTo(404);
            kontor("resume", "--url", desk.url());
            desk.finish(sleeper);
            assertThat(desk.get("/db/Parcel/kept").at("/state/label").asText()).isEqualTo("shipped");
        }
    }

    @Test
    void aMissingPieceFailsTheRehearsalAndTheRestoreWhichLeavesTheFolderEmpty() throws IOException {
        var intact = kontor("backup", "--verify", "--conf", conf().toString());
        assertThat(intact.out()).as(intact.err()).contains("3 entities and their histories are intact");
        assertThat(intact.exit()).isZero();
        var damaged = folder.resolve("damaged");
        Folders.copy(backup(), damaged);
        Files.delete(items(damaged, ".log").getLast());

        for (var printed : List.of(kontor("backup", "--verify", "--from", damaged.toString()), restore(damaged))) {
            assertThat(printed.exit()).isEqualTo(1);
            assertThat(printed.err()).contains("KON-3723", "is missing", "The last moment that can be reached is");
        }
        assertThat(folder.resolve("data")).isEmptyDirectory();
    }

    @Test
    void aRehearsalFailsIfTheBackupIsOlderThanItShouldBe() {
        var from = backup().toString();
        assertThat(kontor("backup", "--verify", "--from", from, "--newer-than", "1d")
                        .exit())
                .isZero();

        var stale = kontor("backup", "--verify", "--from", from, "--newer-than", "0s");

        assertThat(stale.exit()).isEqualTo(1);
        assertThat(stale.err()).contains("KON-3720", "the backup ends at");
    }

    @Test
    void aFolderWithFilesAPlaceWithoutABackupAndAMomentBeforeItAreRefused() throws IOException {
        assertThat(restore(folder.resolve("nothing")).err()).contains("KON-3722");
        assertThat(restore(backup(), "--at", "30d").err()).contains("KON-3724", "the first moment after it is");
        assertThat(restore(backup(), "--at", "after lunch").exit()).isEqualTo(2);
        var own = Files.writeString(folder.resolve("data/notes.txt"), "mine");

        assertThat(restore(backup()).err()).contains("KON-3725", "notes.txt");
        assertThat(own).hasContent("mine");
    }

    @Test
    void aNodeWithAnEmptyFolderIsToldToRestoreAndCanDoSo() throws Exception {
        assertThatThrownBy(() -> new Stage(folder, first, settings()).close()).hasMessageContaining("./kontor restore");

        var restored = restore(backup());

        assertThat(restored.exit()).as(restored.err()).isZero();
    }

    @Test
    void doctorSaysWhichMomentTheBackupReaches() {
        var printed = kontor(
                "doctor",
                "--conf",
                conf().toString(),
                "--data",
                origin.resolve("data").toString(),
                "--business",
                second.toString());

        assertThat(printed.out()).contains(backup() + " reaches", "when the node stopped");
    }
}
