package kontor.node.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Meters;
import kontor.node.Businesses;
import kontor.node.OpenStore;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.config.FilesSection;
import kontor.node.config.NodeConfig;
import kontor.node.personal.Practice;
import kontor.store.content.FileSweep;
import kontor.store.personal.PersonalStore;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import kontor.testkit.s3.S3Server;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files through the command line, sweeps, backups, restores and moves. */
@Tag("slow")
final class FileLifeTest {
    private static Path jar;

    @TempDir
    Path folder;

    @BeforeAll
    static void compile(@TempDir Path shared) {
        jar = Studio.SOURCES.jar(shared);
    }

    /** A node's folder and settings. */
    private record Site(Path home, String settings) {
        Stage start() throws IOException, InterruptedException {
            return new Stage(home, jar, settings);
        }

        Path conf() {
            return home.resolve("kontor.conf");
        }

        NodeConfig config() {
            return NodeConfig.load(conf(), Map.of());
        }

        Printed attempt(Object... command) {
            return kontor(Stream.concat(Stream.of(command), Stream.of("--conf", conf()))
                    .map(Object::toString)
                    .toArray(String[]::new));
        }

        String run(Object... command) {
            var printed = attempt(command);
            assertThat(printed.exit()).as(printed.err() + printed.out()).isZero();
            return printed.out() + printed.err();
        }
    }

    private Site site(String name, String more) throws IOException {
        var home = Files.createDirectories(folder.resolve(name));
        var settings = "kontor { shards = 4, data = \"%s\", cluster.port = %d\n%s }"
                .formatted(home.resolve("data"), FreePorts.one(), more);
        Files.writeString(home.resolve("kontor.conf"), settings);
        return new Site(home, settings);
    }

    private static Visitor visitor(Stage stage) {
        return new Visitor(stage.node().url(), "");
    }

    private static String portrait(Stage stage, String guest) {
        var id = visitor(stage).upload("the face of " + guest);
        stage.operator().write("POST", "/db/Guest/" + guest, "{'name':'n','portrait':'%s'}".formatted(id));
        return id;
    }

    private static String names(Path place) {
        return Studio.filesIn(place).toString();
    }

    /** Deletes the messages that have ended, and sweeps as a node would in three or four days. */
    private static void sweep(Site site, boolean prunes) {
        sweep(site, prunes, Instant.now().plus(Duration.ofDays(prunes ? 4 : 3)));
    }

    /** Does a store's first sweep, which reads all entries. For a week from then, a sweep finds only the files that are queued. */
    private static void sweepFirst(Site site) {
        sweep(site, false, Instant.now());
    }

    private static void sweep(Site site, boolean prunes, Instant time) {
        var config = site.config();
        try (var store = PersonalStore.ofCommand(OpenStore.withoutNouns(config, Meters.NONE), config.personalKeys())) {
            store.adopt(Businesses.load(List.of(jar)).code().model());
            Futures.await(store.prune(prunes ? time : Instant.EPOCH));
            new FileSweep(FilesSection.read(config, () -> "").orElseThrow(), store, store.fileKeys(), _ -> {})
                    .deleteUnused(time, _ -> {});
        }
    }

    @Test
    void theFileOfAPurgedEntityStaysWhileARunOrADelayedMessageNamesItHoweverManyOthersHave() throws Exception {
        var site = site("node", "");
        var ids = new TreeMap<String, String>();
        try (var stage = site.start()) {
            var desk = stage.operator();
            for (var verb : List.of("show", "print", "later")) {
                for (int others : List.of(0, 65)) {
                    var name = verb + others;
                    var file = visitor(stage).upload(name);
                    ids.put(name, file);
                    desk.write("POST", "/db/Album/" + name, "{'cover':'%s'}".formatted(file));
                    var order = "{'id':'order-%s','file':'%s'}".formatted(name, file);
                    IntStream.range(0, others).forEach(_ -> desk.send("Album.show", order));
                    desk.send("Album." + verb, order);
                }
            }
            await(() -> desk.get("/runs?state=running").path("items"), JsonNode::isEmpty);
            assertThat(kontor("purge", "Album", "--all", "--yes", "--url", desk.url())
                            .out())
                    .contains("6 of 6");
        }

        sweep(site, true);

        assertThat(ids.keySet())
                .filteredOn(name -> names(site.home.resolve("data/files")).contains(ids.get(name)))
                .containsExactly("later0", "later65", "print0", "print65");
    }

    @Test
    void onlyFilesThatNothingNeedsAreSwept() throws Exception {
        var site = site("node", "");
        var ids = new TreeMap<String, String>();
        String sleeper;
        try (var stage = site.start()) {
            var desk = stage.operator();
            Stream.of("unused", "replaced", "sleeping", "delayed", "shown", "linked", "mailed", "erased")
                    .forEach(use -> ids.put(use, visitor(stage).upload(use)));
            desk.write("POST", "/db/Album/a", "{'cover':'%s'}".formatted(ids.get("replaced")));
            desk.write("PATCH", "/db/Album/a", "{'cover':null}");
            desk.write("POST", "/files/" + ids.get("linked") + "/links?seconds=900000", "");
            desk.send("Album.show", "{'id':'s','file':'%s'}".formatted(ids.get("shown")));
            desk.awaitState(
                    desk.send("Album.later", "{'id':'l','file':'%s'}".formatted(ids.get("delayed"))), "completed");
            for (var guest : List.of("mailed", "erased")) {
                desk.write("POST", "/db/Guest/" + guest, "{'name':'%s Miller'}".formatted(guest));
                desk.send("Album.greet", "{'id':'%s','file':'%s'}".formatted(guest, ids.get(guest)));
            }
            await(() -> desk.count("Delivery", "{}"), count -> count == 2);
            desk.write("POST", "/db/Guest/erased/forget", "");
            sleeper = desk.send("Album.print", "{'id':'p','file':'%s'}".formatted(ids.get("sleeping")));
            desk.awaitState(sleeper, "sleeping");
        }
        Supplier<Stream<String>> left = () -> ids.keySet().stream()
                .filter(use -> names(site.home.resolve("data/files")).contains(ids.get(use)));

        sweep(site, false);
        assertThat(left.get())
                .containsExactly("delayed", "erased", "linked", "mailed", "replaced", "shown", "sleeping");
        sweep(site, true);
        assertThat(left.get()).containsExactly("delayed", "linked", "mailed", "replaced", "sleeping");

        try (var stage = site.start()) {
            stage.operator().finish(sleeper);
            assertThat(visitor(stage).get("/db/Album/p").at("/state/note")).isEqualTo("note.txt: sleeping");
            assertThat(visitor(stage).get("/files/" + ids.get("shown")).refusal())
                    .isEqualTo("404 KON-1800");
        }
    }

    @Test
    void theContinuousBackupHasTheFilesButNoForgottenOne() throws Exception {
        var backup = folder.resolve("backup");
        var source = site("source", "backup.to = \"" + backup + "\"");
        String ada;
        String bob;
        String unused;
        Instant beforeForgetting;
        source.start().close();
        sweepFirst(source);
        try (var stage = source.start()) {
            unused = visitor(stage).upload("unused");
            ada = portrait(stage, "ada");
            bob = portrait(stage, "bob");
            beforeForgetting = Instant.now();
            await(() -> names(backup), names -> names.contains(ada) && names.contains(bob));
            assertThat(Practice.filesWith(folder, List.of("the face of"))).isEmpty();
            assertThat(source.run("backup", folder.resolve("copy.db"))).contains("copy.db.files");
            assertThat(names(folder.resolve("copy.db.files"))).contains(ada, bob);

            visitor(stage).json("POST", "/db/Guest/ada/forget", "");
            await(() -> names(backup) + names(source.home), names -> !names.contains(ada));
        }

        var target = site("target", "");
        assertThat(target.run("restore", "--from", backup, "--at", beforeForgetting))
                .doesNotContain("KON-1812");
        try (var stage = target.start()) {
            assertThat(visitor(stage).get("/files/" + ada).refusal()).isEqualTo("410 KON-1801");
            assertCommandsCarryBytes(stage, bob, "the face of bob");
        }
        assertThat(names(target.home)).contains(unused);
        sweep(target, false);
        assertThat(names(target.home)).contains(bob).doesNotContain(unused);
        Files.delete(Studio.filesIn(backup.resolve("files")).stream()
                .filter(file -> file.toString().contains(bob))
                .findFirst()
                .orElseThrow());
        assertThat(source.attempt("backup", "--verify").out()).contains("KON-1812", bob);
    }

    private void assertCommandsCarryBytes(Stage stage, String id, String content) {
        var saved = folder.resolve("saved.txt").toString();
        assertThat(kontor("download", id, saved, "--url", stage.node().url()).exit())
                .isZero();
        assertThat(kontor("download", id, saved, "--url", stage.node().url()).err())
                .contains("exists");
        var uploaded = kontor("upload", saved, "--url", stage.node().url());
        assertThat(uploaded.exit()).as(uploaded.err()).isZero();
        var again = visitor(stage).get("/files/" + uploaded.out().strip());
        assertThat(again.header("Content-Type") + " " + new String(again.bytes(), UTF_8))
                .isEqualTo("text/plain " + content);
    }

    @Test
    void filesMoveToAClusterWithS3AndComeBackFromItsBackup() throws Exception {
        var source = site("source", "");
        String id;
        String unused;
        try (var stage = source.start()) {
            id = portrait(stage, "ada");
            unused = visitor(stage).upload("unused");
        }
        sweepFirst(source);
        var shared = "store.kind = third, personal.keys = \"" + folder.resolve("keys") + "\"\n";
        assertThat(source.attempt("move", "--to", site("cluster", shared).conf())
                        .err())
                .contains("KON-1805", "files.place");

        var s3 = S3Server.shared();
        var bucket = s3.newBucket();
        var cluster = site(
                "cluster",
                shared
                        + "files { place = \"s3://%s/f\", s3 { endpoint = \"%s\", access-key = %s, secret-key-file = \"%s\" } }"
                                .formatted(
                                        bucket,
                                        s3.endpoint(),
                                        S3Server.ACCESS_KEY,
                                        Files.writeString(folder.resolve("secret"), s3.secret())));
        source.run("move", "--to", cluster.conf());
        String later;
        try (var stage = cluster.start()) {
            assertThat(visitor(stage).get("/files/" + id).bytes())
                    .asString(UTF_8)
                    .isEqualTo("the face of ada");
            later = portrait(stage, "bob");
            cluster.run("backup", folder.resolve("archives"));
            visitor(stage).json("POST", "/db/Guest/ada/forget", "");
            await(() -> names(s3.files(bucket)), names -> names.contains(later) && !names.contains(id));
        }
        assertThat(names(s3.files(bucket))).contains(unused);
        sweep(cluster, false);
        assertThat(names(s3.files(bucket))).contains(later).doesNotContain(unused);
        cluster.run("backup", folder.resolve("archives"));
        var restored = site("restored", "");
        restored.run("restore", "--from", folder.resolve("archives"));
        assertThat(names(folder.resolve("archives"))).contains(later).doesNotContain(id);
        assertThat(names(restored.home.resolve("data/files"))).contains(later);
    }

    private Site onPostgres(String name, String more) throws Exception {
        var server = PostgresServer.shared();
        var url = server.url(server.newDatabase()) + "?user=" + PostgresServer.USER + "&password=" + server.password();
        return site(
                name,
                "store { kind = postgres, postgres.url = \"%s\" }, files.place = \"%s\"\n%s"
                        .formatted(url, folder.resolve(name + "/shared"), more));
    }

    @Test
    void filesKeysAndASleeperMoveToPostgresAreRestoredInAnotherDatabaseAndMoveBack() throws Exception {
        var source = site("source", "");
        String ada;
        String sleeper;
        var unused = new ArrayList<String>();
        try (var stage = source.start()) {
            unused.add(visitor(stage).upload("unused before the move"));
            ada = portrait(stage, "ada");
            var order = "{'id':'p','file':'%s'}".formatted(visitor(stage).upload("sleeping"));
            sleeper = stage.operator().send("Album.print", order);
            stage.operator().awaitState(sleeper, "sleeping");
        }
        sweepFirst(source);
        var archives = folder.resolve("archives");
        var cluster = onPostgres("cluster", "backup.to = \"" + archives + "\"");
        source.run("move", "--to", cluster.conf());
        String bob;
        try (var stage = cluster.start()) {
            bob = portrait(stage, "bob");
            unused.add(visitor(stage).upload("unused after the move"));
            var job = Files.createDirectory(folder.resolve("job"));
            assertThat(cluster.run("backup", "--data", job))
                    .contains("writes waited")
                    .doesNotContain("KON-");
            assertThat(job.resolve("files-spool")).as("the way of the files").isEmptyDirectory();
            assertThat(cluster.run("backup", folder.resolve("elsewhere"))).contains("KON-3704", "not backup.to");
            visitor(stage).json("POST", "/db/Guest/ada/forget", "");
            await(() -> names(archives.resolve("files")), names -> !names.contains(ada));
        }

        var restored = onPostgres("restored", "");
        assertThat(restored.run("restore", "--from", archives))
                .contains("are intact")
                .doesNotContain("KON-");
        var last = site("last", "");
        assertThat(restored.run("move", "--to", last.conf())).doesNotContain("KON-", "fault");
        assertThat(names(last.home)).contains(unused);
        sweep(last, false);
        assertThat(names(last.home)).doesNotContain(unused);

        try (var stage = last.start()) {
            assertThat(visitor(stage).get("/files/" + ada).refusal()).isEqualTo("410 KON-1801");
            assertThat(visitor(stage).get("/files/" + bob).bytes())
                    .asString(UTF_8)
                    .isEqualTo("the face of bob");
            assertThat(stage.operator().get("/pause").path("paused").asBoolean())
                    .isTrue();
            stage.operator().write("POST", "/resume", "");
            stage.operator().finish(sleeper);
            assertThat(visitor(stage).get("/db/Album/p").at("/state/note")).isEqualTo("note.txt: sleeping");
        }
    }

    @Test
    void aCopyOfTheDatabaseSweepsNothingWhileItIsPausedAndNeverDeletesTheFilesOfItsOriginal() throws Exception {
        var server = PostgresServer.shared();
        var place = folder.resolve("place");
        var settings =
                "files { place = \"%s\", grace = %s }, store { kind = postgres, postgres.url = \"%s?user=%s&password=%s\" }";
        BiFunction<String, String, String> on = (database, grace) ->
                settings.formatted(place, grace, server.url(database), PostgresServer.USER, server.password());
        var database = server.newDatabase();
        String cover;
        String dump;
        try (var stage = site("production", on.apply(database, "1d")).start()) {
            cover = visitor(stage).upload("cover");
            dump = server.dump(database, server);
            stage.operator().write("POST", "/db/Album/a", "{'cover':'%s'}".formatted(cover));
        }

        var copy = site("copy", on.apply(dump, "1s"));
        try (var staging = copy.start();
                var production = site("production", on.apply(database, "2s")).start()) {
            // By the time that this file is gone, the copy has had several turns.
            var unused = visitor(production).upload("unused");
            await(() -> names(place), names -> !names.contains(unused));
            assertThat(visitor(staging).get("/files/" + cover).bytes())
                    .asString(UTF_8)
                    .isEqualTo("cover");

            staging.operator().write("POST", "/resume", "");

            await(() -> visitor(staging).get("/files/" + cover + "/about").status(), status -> status == 404);
            assertThat(visitor(production).get("/files/" + cover).bytes())
                    .asString(UTF_8)
                    .isEqualTo("cover");
        }
        assertThat(names(place)).contains(cover);
        // This sweep does not ask who owns the place, so it shows that the refused one has left the file queued.
        sweep(copy, false);
        assertThat(names(place)).doesNotContain(cover);
    }

    @Test
    void twoNodesOnPostgresShareFilesLinksAndForgetting() throws Exception {
        var server = PostgresServer.shared();
        var place = folder.resolve("place");
        var shared = "files.place = \"%s\", store { kind = postgres, postgres.url = \"%s?user=%s&password=%s\" }"
                .formatted(place, server.url(server.newDatabase()), PostgresServer.USER, server.password());
        var site = site("one", shared);
        String kept;
        try (var one = site.start();
                var two = site("two", shared).start()) {
            visitor(two).upload("unused");
            kept = visitor(one).upload("cover");
            two.operator().write("POST", "/db/Album/a", "{'cover':'%s'}".formatted(kept));
            var link =
                    visitor(one).json("POST", "/files/" + kept + "/links", "").at("/url");
            assertThat(visitor(two).get(URI.create(link).getPath()).bytes())
                    .asString(UTF_8)
                    .isEqualTo("cover");

            var portrait = portrait(one, "ada");
            var passport = visitor(one).upload("passport");
            var applied =
                    one.operator().send("Guest.apply", "{'name':'Bob Miller','passport':'%s'}".formatted(passport));
            one.operator().awaitState(applied, "completed");
            Stream.of("ada", "applicant")
                    .forEach(id -> two.operator().write("POST", "/db/Guest/" + id + "/forget", ""));

            assertThat(Stream.of(portrait, passport)
                            .map(id -> visitor(one).get("/files/" + id).refusal()))
                    .containsOnly("410 KON-1801");
            await(() -> Studio.filesIn(place), files -> files.size() == 2);
        }

        sweep(site, true);
        assertThat(Studio.filesIn(place)).singleElement().asString().contains(kept);
    }

    @Test
    void readersAndForgettingFollowARenamedNounAndComponent() throws Exception {
        var key = "k".repeat(32);
        var keys = Files.writeString(folder.resolve("keys"), "root=" + key);
        try (var stage = site("node", "http { keys-file = \"%s\", roles.host.read = [Client] }".formatted(keys))
                .start()) {
            var root = new Visitor(stage.node().url(), key);
            var id = root.upload("face");
            root.json("POST", "/db/Guest/ada", "{'name':'Ada','portrait':'%s'}".formatted(id));

            stage.deploy(Sources.of("studio", "Studio")
                    .type("studio.Studio", "public final class Studio implements Business {}")
                    .type("studio.Client", """
                            @Noun @Was("Guest")
                            public record Client(String id, @Personal String name, @Was("portrait") @Personal @Nullable StoredFile face) {}"""));

            var host = new Visitor(
                    root.url(),
                    root.json("POST", "/keys", "{'name':'h','roles':['host']}").at("/key"));
            assertThat(host.get("/files/" + host.get("/db/Client/ada").at("/state/face"))
                            .bytes())
                    .asString(UTF_8)
                    .isEqualTo("face");
            root.json("POST", "/db/Client/ada/forget", "");
            assertThat(root.get("/files/" + id).refusal()).isEqualTo("410 KON-1801");
        }
    }

    @Test
    void theLinkOfATaskLeadsToItsFileAlsoFromAnotherSiteToANodeWithoutKeys() throws Exception {
        try (var stage = site("node", "").start()) {
            var desk = stage.operator();
            desk.send(
                    "Album.approve",
                    "{'id':'ada@example.com','file':'%s'}"
                            .formatted(visitor(stage).upload("proof")));
            var mail = await(
                    () -> desk.get("/db/Delivery").at("/items/0/state/body").asText(), body -> !body.isEmpty());
            var page = found("(http\\S+)", mail);

            var file = URI.create(page)
                    .resolve(found(
                            "href=\"(.+?)\"",
                            new String(visitor(stage).get(page).bytes(), UTF_8)));
            var got = visitor(stage)
                    .send("GET", file.toString(), BodyPublishers.noBody(), "Sec-Fetch-Site", "cross-site");

            assertThat(got.bytes()).asString(UTF_8).isEqualTo("proof");
        }
    }

    private static String found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group(1);
    }

    @Test
    void aClusterWithoutAPlaceStartsAndSaysWhatToSet() throws Exception {
        try (var stage = site("cluster", "store.kind = third, personal.keys = \"" + folder.resolve("keys") + "\"")
                .start()) {
            var refused = visitor(stage).post("/files", "text/plain", new byte[1]);

            assertThat(refused.refusal()).isEqualTo("501 KON-1805");
            assertThat(refused.at("/detail")).contains("KONTOR_FILES_PLACE");
        }
    }
}
