package kontor.node.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import kontor.files.AtomicFiles;
import kontor.node.KontorNode;
import kontor.node.change.Operator;
import kontor.node.files.Visitor;
import kontor.node.internal.Folders;
import kontor.testkit.s3.S3Server;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each way to copy a store takes its rows, keys, files and embedded databases along, or says what it lacks. */
@Tag("slow")
final class StorePartsTest {
    @TempDir
    static Path origin;

    private static Path jar;
    private static Hostel original;
    private static String passport;
    private static String printedByBackup;

    @TempDir
    Path folder;

    @BeforeAll
    static void history() throws Exception {
        jar = Hostel.SOURCES.jar(origin);
        original = new Hostel(origin, jar).with("backup.to = \"" + origin.resolve("backup") + "\"");
        try (var node = original.start()) {
            passport = register(node);
            book(node, "first");
            book(node, "second");
            printedByBackup = original.run(
                    "backup", Files.createDirectory(origin.resolve("snapshots")).resolve("copy.db"));
        }
    }

    private static String register(KontorNode node) {
        var file = new Visitor(node.url(), "").upload("a passport");
        new Operator(node.url()).write("POST", "/db/Guest/ada", "{'name':'Ada','passport':'%s'}".formatted(file));
        return file;
    }

    /** Returns the booking's line in the ledger. */
    private static int book(KontorNode node, String stay) {
        var desk = new Operator(node.url());
        desk.call("POST", "/resume", "");
        desk.awaitState(desk.send("Stay.booked", "{'id':'%s'}".formatted(stay)), "completed");
        return desk.get("/db/Stay/" + stay).at("/state/line").asInt();
    }

    private Hostel site(String name, String settings) throws IOException {
        return new Hostel(folder.resolve(name), jar).with(settings);
    }

    /** Returns a copy of the snapshot with its folders, which a test may damage. */
    private Path snapshot() throws IOException {
        Folders.copy(origin.resolve("snapshots"), folder.resolve("snapshots"));
        return folder.resolve("snapshots/copy.db");
    }

    private static void copyKeysTo(Path target) throws IOException {
        Folders.copy(original.data().resolve("personal-keys"), target);
    }

    private Hostel copyOfOriginal() throws IOException {
        var copy = site("copy", "");
        Folders.copy(original.data(), copy.data());
        return copy;
    }

    @Test
    void aSnapshotComesBackPausedOnANewTimelineWithItsFilesAndItsLedger() throws Exception {
        var snapshot = snapshot();
        var before = Files.readAllBytes(snapshot);
        var site = site("restored", "");
        assertThat(printedByBackup).contains("copy.db.files", "copy.db.sql", "not in the backup");
        assertThat(site.fail("restore", "--from", snapshot)).contains("KON-3702", "copy.db.keys");
        assertThat(site.data()).isEmptyDirectory();

        copyKeysTo(site.data().resolve("personal-keys"));

        assertThat(site.run("restore", "--from", snapshot))
                .contains("a snapshot", "are intact", "'books'", "new timeline")
                .doesNotContain("KON-");
        assertThat(snapshot).hasBinaryContent(before);
        try (var node = site.start()) {
            assertThat(node.isPaused()).isTrue();
            assertThat(new Operator(node.url())
                            .get("/db/Guest/ada")
                            .at("/state/name")
                            .asText())
                    .isEqualTo("Ada");
            assertThat(new Visitor(node.url(), "").get("/files/" + passport).bytes())
                    .asString(UTF_8)
                    .isEqualTo("a passport");
            assertThat(book(node, "third")).isEqualTo(3);
        }
    }

    @Test
    void aRestoredSnapshotTakesKeysFromBesideItAndContinuesTheContinuousBackup() throws Exception {
        var snapshot = snapshot();
        copyKeysTo(Path.of(snapshot + ".keys"));
        Folders.copy(origin.resolve("backup"), folder.resolve("backup"));
        var site = site("restored", "backup.to = \"" + folder.resolve("backup") + "\"");

        assertThat(site.run("restore", "--from", snapshot)).contains("repeat those erasures");

        try (var node = site.start()) {
            assertThat(new Operator(node.url())
                            .get("/db/Guest/ada")
                            .at("/state/name")
                            .asText())
                    .isEqualTo("Ada");
        }
        assertThat(site.run("backup", "--verify"))
                .contains("are intact", "has the embedded database")
                .doesNotContain("does not include");
    }

    @Test
    void aRehearsalFindsEachPartThatASnapshotHasLost() throws Exception {
        var snapshot = snapshot();
        copyKeysTo(Path.of(snapshot + ".keys"));
        var site = site("elsewhere", "");
        assertThat(site.run("backup", "--verify", "--from", snapshot)).contains("are intact");

        Folders.delete(Path.of(snapshot + ".files"));
        Folders.delete(Path.of(snapshot + ".sql"));
        try (var keys = Files.walk(Path.of(snapshot + ".keys"))) {
            for (var key : keys.filter(file -> file.toString().endsWith(".key")).toList()) {
                Files.delete(key);
            }
        }

        assertThat(site.fail("backup", "--verify", "--from", snapshot))
                .contains("KON-1812", passport, "'books'", "Guest 'ada' needs it");
    }

    @Test
    void aDamagedSnapshotAnotherFileAndAnEarlierTimeAreRefused() throws Exception {
        var snapshot = snapshot();
        copyKeysTo(Path.of(snapshot + ".keys"));
        var site = site("restored", "");
        var ledger = Path.of(snapshot + ".sql/books.db");

        assertThat(site.fail("restore", "--from", snapshot, "--at", "1d")).contains("KON-3724");
        assertThat(site.fail("restore", "--from", site.conf())).contains("KON-3722", "no SQLite file");
        assertThat(site.fail("restore", "--from", ledger)).contains("KON-3722", "another kind");
        cutInHalf(ledger);
        assertThat(site.fail("restore", "--from", snapshot)).contains("KON-3723", "books.db");
        cutInHalf(snapshot);
        assertThat(site.fail("restore", "--from", snapshot)).contains("KON-3723", "cut or altered");
        assertThat(site.data()).isEmptyDirectory();
    }

    private static void cutInHalf(Path file) throws IOException {
        var bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
    }

    @Test
    void aContinuousBackupInS3HasTheLedgerOfEachMomentOnEachTimeline() throws Exception {
        var s3 = S3Server.shared();
        var settings = """
                backup.to = "s3://%s"
                backup.s3 { endpoint = "%s", access-key = "%s", secret-key-file = "%s" }
                """.formatted(
                        s3.newBucket(),
                        s3.endpoint(),
                        S3Server.ACCESS_KEY,
                        Files.writeString(folder.resolve("secret"), s3.secret()));
        Instant afterFirst;
        try (var node = site("lost", settings).start()) {
            book(node, "first");
            afterFirst = Instant.now();
            book(node, "second");
            book(node, "third");
        }

        var earlier = site("earlier", settings);
        assertThat(earlier.run("restore", "--at", afterFirst))
                .contains("'books'")
                .doesNotContain("KON-3728");
        try (var node = earlier.start()) {
            assertThat(book(node, "second")).isEqualTo(2);
        }

        var newest = site("newest", settings);
        newest.run("restore");
        try (var node = newest.start()) {
            assertThat(book(node, "third")).isEqualTo(3);
        }
    }

    @Test
    void aStepIsNotRecordedWhileItsLedgerCannotBeBackedUp() throws Exception {
        var site = site("node", "backup.to = \"" + folder.resolve("backup") + "\"");
        var ledger = Files.createDirectories(site.data().resolve("sql")).resolve("books.db");
        Files.writeString(ledger, "not a database");
        try (var node = site.start()) {
            var desk = new Operator(node.url());
            assertThat(metrics(node)).contains("kontor_store_backup_failing 1");
            assertThat(site.fail("doctor")).contains("KON-3785");
            var run = desk.send("Stay.booked", "{'id':'third'}");
            Operator.await(() -> desk.get("/runs/" + run).toString(), shown -> shown.contains("KON-3785"));
            AtomicFiles.rename(Files.copy(original.data().resolve("sql/books.db"), folder.resolve("intact")), ledger);
            desk.awaitState(run, "completed");
            Operator.await(() -> metrics(node), shown -> shown.contains("kontor_store_backup_failing 0"));
        }

        var restored = site("restored", "");
        restored.run("restore", "--from", folder.resolve("backup"));
        try (var node = restored.start()) {
            assertThat(book(node, "fourth")).isEqualTo(4);
        }
    }

    private static String metrics(KontorNode node) {
        return new String(new Visitor(node.url(), "").get("/metrics").bytes(), UTF_8);
    }

    @Test
    void aRestoreListsEachLaterCallOnceWhicheverTimelineHasMadeIt() throws Exception {
        var settings = "backup.to = \"" + folder.resolve("backup") + "\"";
        var snapshot = folder.resolve("early.db");
        var first = site("first", settings);
        Instant early;
        try (var node = first.start()) {
            book(node, "first");
            first.run("backup", snapshot);
            early = Instant.now();
            book(node, "second");
        }
        Folders.copy(first.data().resolve("personal-keys"), Path.of(snapshot + ".keys"));
        var second = site("second", settings);
        assertThat(second.run("restore", "--from", snapshot))
                .contains(": sql 1;")
                .doesNotContain("the newest state");
        try (var node = second.start()) {
            book(node, "third");
        }
        assertThat(site("trial", settings).run("restore", "--from", snapshot)).contains(": sql 2;");

        // This restore empties the list, so only the first timeline still has its call.
        var third = site("third", settings);
        assertThat(third.run("restore")).contains("knows of no call");
        third.start().close();
        assertThat(site("fourth", settings).run("restore", "--from", snapshot)).contains(": sql 2;");
        assertThat(site("fifth", settings).run("restore", "--at", early)).contains(": sql 2;");
    }

    /** Returns a backup that knows of the ledger and lacks it, as one of version 0.3.0 does. */
    private Path backupWithoutLedger() throws Exception {
        var site = site("damaged", "backup.to = \"" + folder.resolve("backup") + "\"");
        Files.writeString(Files.createDirectories(site.data().resolve("sql")).resolve("books.db"), "not a database");
        site.start().close();
        return folder.resolve("backup");
    }

    @Test
    void aLedgerThatTheContinuousBackupLacksIsNamedAndBeginsEmptyOnlyOnPurpose() throws Exception {
        var site = site("restored", "");
        var ledger = site.data().resolve("sql/books.db");

        assertThat(site.run("restore", "--from", backupWithoutLedger())).contains("KON-3728", "touch " + ledger);
        assertThatThrownBy(() -> site.start().close()).hasMessageContainingAll("'books'", "touch " + ledger);
        assertThat(site.attempt("doctor", "--business", jar).out()).contains("KON-3728");
        assertThat(ledger).doesNotExist();

        Files.createDirectories(ledger.getParent());
        Files.createFile(ledger);
        site.run("backup", folder.resolve("with-empty-ledger.db"));
        try (var node = site.start()) {
            assertThat(book(node, "third")).isOne();
        }
    }

    @Test
    void aLedgerThatHasMovedToAServerIsNotMissed() throws Exception {
        var site = copyOfOriginal();
        Files.move(site.data().resolve("sql/books.db"), folder.resolve("server.db"));
        site.with("sql.books.url = \"jdbc:sqlite:" + folder.resolve("server.db") + "\"");

        try (var node = site.start()) {
            assertThat(book(node, "third")).isEqualTo(3);
        }

        assertThat(site.with("").run("backup", folder.resolve("copy.db"))).doesNotContain("books");
    }

    @Test
    void aSnapshotAndAMoveThatCannotFindFilesOrALedgerFail() throws Exception {
        var site = copyOfOriginal();
        Files.move(site.data().resolve("files"), folder.resolve("unmounted"));
        Folders.delete(site.data().resolve("sql"));
        var target = site("target", "");

        assertThat(site.fail("backup", folder.resolve("copy.db"), "--json"))
                .contains("KON-3727", "KON-1812", passport, "'books'");
        assertThat(site.fail("move", "--to", target.conf())).contains("KON-3727", passport, "'books'");

        Files.move(folder.resolve("unmounted"), site.data().resolve("files"));
        assertThat(site.run("move", "--to", target.conf(), "--accept-damage"))
                .contains("'books'", "moved to")
                .doesNotContain("KON-1812");
        assertThat(target.data().resolve("files")).isNotEmptyDirectory();
    }

    @Test
    void anIncompleteArchiveFailsAndDeletesNoOlderOne() throws Exception {
        var shared = "store.kind = third, backup.retention = 1s, personal.keys = \"%s\", files.place = \"%s\"";
        var mounted = shared.formatted(folder.resolve("keys"), folder.resolve("files"));
        var cluster = site("cluster", mounted);
        var archives = folder.resolve("archives");
        try (var node = cluster.start()) {
            book(node, "first");
            assertThat(cluster.run("backup", archives)).contains("an archive does not include", "'books'");
            register(node);
        }
        var expired = Instant.now().plusSeconds(1);
        Operator.await(Instant::now, expired::isBefore);
        cluster.with(shared.formatted(folder.resolve("keys"), folder.resolve("unmounted")));

        assertThat(cluster.fail("backup", archives)).contains("KON-1812", "KON-3727");
        assertThat(archives.resolve("archives").toFile().list()).hasSize(2);
        assertThat(cluster.run("backup", archives, "--accept-damage")).contains("KON-1812", "old archives deleted");

        var restored = site("restored", mounted);
        assertThat(restored.run("restore", "--from", archives)).contains("KON-3728", "'books'");
        assertThatThrownBy(() -> restored.start().close()).hasMessageContaining("'books'");
    }
}
