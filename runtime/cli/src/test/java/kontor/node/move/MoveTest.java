package kontor.node.move;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.kernel.webhook.Outgoing.EventRef;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.config.NodeConfig;
import kontor.node.config.OwnFile;
import kontor.node.personal.Practice;
import kontor.node.personal.Practice.Person;
import kontor.node.restore.Timelines;
import kontor.node.webhook.Partner;
import kontor.node.webhook.ReplayPages;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store is moved with the command line. Each store has a folder with its configuration and its data. */
@Tag("slow")
final class MoveTest {
    private static final Sources CLUB = Sources.of("club", "Club")
            .type("club.Member", "@Noun public record Member(String id, @Unique String name, @Nullable String note) {}")
            .type("club.Locker", "@Noun public record Locker(String id, int size) {}")
            .type("club.Club", "public final class Club implements Business {}");

    /** Another name for a noun and its field, and neither the note nor the lockers. */
    private static final Sources RENAMED = Sources.of("club", "Club")
            .type("club.Guest", """
                    @Noun @Was("Member") public record Guest(String id, @Unique @Was("name") String called) {}""")
            .type("club.Club", "public final class Club implements Business {}");

    @TempDir
    Path folder;

    @AutoClose
    private final Partner partner = new Partner();

    private Path store(String name, String settings) throws IOException {
        var home = Files.createDirectories(folder.resolve(name));
        Files.writeString(
                conf(home), Partner.ALLOWED + "kontor.data = \"%s\"\n%s".formatted(home.resolve("data"), settings));
        return home;
    }

    private static Path conf(Path store) {
        return store.resolve("kontor.conf");
    }

    private static Stage start(Path store, Path jar) throws Exception {
        return new Stage(store, jar, Files.readString(conf(store)));
    }

    private static Printed move(Path from, Path to) {
        return kontor("move", "--conf", conf(from).toString(), "--to", conf(to).toString());
    }

    private static void moved(Path from, Path to) {
        var printed = move(from, to);
        assertThat(printed.exit()).as(printed.err()).isZero();
        assertThat(printed.out()).doesNotContain("KON-", "fault");
    }

    @Test
    void aPracticeGoesToCassandraAndBackAndItsSleeperWakesOnce() throws Exception {
        var jar = Practice.SOURCES.jar(folder);
        var ada = new Person("ada", "Adalind Lovelace");
        var first = store("first", "");
        String sleeper;
        List<String> ids;
        String history;
        Subscribed subscribed;
        try (var stage = start(first, jar)) {
            sleeper = Practice.treat(stage.operator(), ada);
            Practice.register(stage.operator(), new Person("bob", "Bobbin Forgettable"));
            stage.operator().write("POST", "/db/Client/bob/forget", "");
            subscribed = subscribe(stage.operator());
            ids = stage.operator().stream("lastEventId=@0", "id", 20);
            history = stage.operator().get("/db/Client/ada/history").toString();
        }
        var cluster = store("cluster", cassandra());
        var last = store("last", "");

        moved(first, cluster);
        List<String> inCluster;
        long replayEnd;
        try (var stage = start(cluster, jar)) {
            inCluster = resumesAtEachOf(ids, stage.operator());
            assertThat(stage.operator().get("/db/Client/ada/history")).hasToString(history);
            replayEnd = replayGoesOn(stage, subscribed.first(), subscribed.third());
            resumeAndReplay(subscribed, stage.operator());
            assertThat(move(cluster, last).err()).contains("KON-3753");
        }
        moved(cluster, last);

        try (var stage = start(last, jar)) {
            var desk = stage.operator();
            resumesAtEachOf(ids, desk);
            resumesAtEachOf(inCluster, desk);
            replayGoesOn(stage, subscribed.first(), replayEnd);
            assertThat(desk.get("/db/Client/ada/history")).hasToString(history);
            assertThat(desk.get("/db/Client/bob").toString()).doesNotContain("Bobbin");
            assertThat(desk.call("POST", "/db/Client/eve", "{'name':'Eve','email':'" + ada.email() + "'}"))
                    .asString()
                    .contains("KON-2411");
            desk.finish(sleeper);
            assertThat(Operator.await(() -> desk.count("Delivery", "{'subject':'Reminder ada'}"), sent -> sent > 0))
                    .isOne();
        }
        assertNothingWasRepeated(last, subscribed);
    }

    private void assertNothingWasRepeated(Path last, Subscribed subscribed) {
        try (var store = config(last).store().asItIs(config(last).site())) {
            assertThat(Timelines.of(store.plain()).restores()).isEmpty();
        }
        assertThat(partner.taken())
                .allMatch(request -> request.isSignedWith(subscribed.secret()))
                .map(request -> request.json().get("subject").asText())
                .as("each event, and the replay with the visit from before the subscription")
                .containsExactlyInAnyOrder("v1", "v2", "v3", "v4", "v-ada", "v1", "v2", "v3", "v4");
    }

    /** A paused subscription with one event in its queue, and the positions of the first and the third that it has delivered. */
    private record Subscribed(String id, String secret, long first, long third) {}

    private Subscribed subscribe(Operator desk) throws Exception {
        var made = desk.write("POST", "/subscriptions", "{'url':'" + partner.url() + "','events':['Visit.created']}");
        var id = made.get("id").asText();
        var visit = "{'client':'ada','fee':1}";
        List.of("v1", "v2", "v3").forEach(one -> desk.write("POST", "/db/Visit/" + one, visit));
        awaitSent(desk, 3);
        desk.write("POST", "/subscriptions/" + id + "/pause", "");
        desk.write("POST", "/db/Visit/v4", visit);
        var positions = desk.stream("lastEventId=@0&type=Visit.created", "id", 4).stream()
                .skip(1)
                .map(position -> Long.parseLong(position.substring(1)))
                .toList();
        return new Subscribed(id, made.get("secret").asText(), positions.getFirst(), positions.getLast());
    }

    private static void resumeAndReplay(Subscribed subscribed, Operator desk) {
        var path = "/subscriptions/" + subscribed.id();
        desk.write("POST", path + "/resume", "");
        desk.write("POST", path + "/replay", "{'since':'2000-01-01T00:00:00Z'}");
        awaitSent(desk, 9);
    }

    /** Checks that a replay goes on between positions of earlier stores, and returns its end as it keeps it from here on. */
    private static long replayGoesOn(Stage stage, long after, long end) {
        var page = ReplayPages.between(stage.node(), "Visit.created", after, end);
        assertThat(page.events()).map(EventRef::subject).containsExactly("v2", "v3");
        return page.end();
    }

    private static void awaitSent(Operator desk, int deliveries) {
        Operator.await(() -> desk.count("WebhookDelivery", "{'state':'sent'}"), sent -> sent >= deliveries);
    }

    private String cassandra() {
        return """
                kontor.store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", keyspace = moved, timeout = 60 s } }
                kontor.cluster { host = "127.0.0.1", port = %d, seeds = "127.0.0.1:%<d" }
                kontor.personal.keys = "%s"
                """.formatted(CassandraServer.shared().address().getPort(), FreePorts.one(), folder.resolve("keys"));
    }

    /** Checks that a stream resumes behind each of the ids of the log's first messages, and returns their ids in this store. */
    private static List<String> resumesAtEachOf(List<String> earlier, Operator desk) throws Exception {
        var now = desk.stream("lastEventId=@0", "id", earlier.size());
        assertThat(earlier).anyMatch(id -> id.startsWith("@"));
        for (int i = 0; i + 1 < earlier.size(); i++) {
            assertThat(desk.stream("lastEventId=" + earlier.get(i), "id", 1)).containsExactly(now.get(i + 1));
        }
        return now;
    }

    private Path club() throws Exception {
        var source = store("source", "");
        try (var stage = start(source, CLUB.jar(folder))) {
            stage.operator().write("POST", "/db/Member/zoe", "{'name':'Zoe','note':'left-handed'}");
            stage.operator().write("POST", "/db/Locker/one", "{'size':3}");
        }
        return source;
    }

    @Test
    void renamedAndUndeclaredNounsAndFieldsGoAlong() throws Exception {
        var source = club();
        var renamed = RENAMED.jar(Files.createDirectory(folder.resolve("renamed")));
        start(source, renamed).close();
        var target = store("target", "");

        moved(source, target);

        try (var stage = start(target, renamed)) {
            var desk = stage.operator();
            assertThat(desk.get("/db/Guest/zoe").toString()).contains("\"called\":\"Zoe\"");
            assertThat(desk.call("POST", "/db/Guest/eve", "{'called':'Zoe'}").toString())
                    .contains("KON-2411");
            stage.deploy(CLUB);
            assertThat(desk.get("/db/Member/zoe").toString()).contains("left-handed");
            assertThat(desk.count("Locker", "{'size':3}")).isOne();
        }
    }

    @Test
    void aMoveThatStopsAfterEachStepContinuesAndNoNodeStartsMeanwhile() throws Exception {
        var source = club();
        var target = store("target", "");
        var jar = CLUB.jar(folder);
        Files.writeString(Files.createDirectory(source.resolve("data/sql")).resolve("books.db"), "pages");

        for (var step : List.of("moving", "copied", "compared", "the embedded database")) {
            assertThatThrownBy(() -> run(source, target, step, () -> {
                        throw new IllegalStateException("stopped");
                    }))
                    .hasMessage("stopped");
            assertThatThrownBy(() -> start(source, jar)).hasMessageContainingAll("being moved", "--unmark");
            assertThatThrownBy(() -> start(target, jar)).hasMessageContaining("has not finished");
        }
        moved(source, target);

        assertThat(move(source, target).out()).contains("already moved");
        assertThat(target.resolve("data/sql/books.db")).hasContent("pages");
        assertThatThrownBy(() -> start(source, jar)).hasMessageContaining("was moved to the folder " + target);
        assertThat(kontor("move", "--unmark", "--conf", conf(source).toString()).exit())
                .isZero();
        for (var store : List.of(source, target)) {
            try (var stage = start(store, jar)) {
                assertThat(stage.operator().count("Member", "{'name':'Zoe'}")).isOne();
            }
        }
    }

    /** Moves, and acts when a step is announced. */
    private static void run(Path from, Path to, String step, Runnable action) throws IOException {
        Move.run(config(from), config(to), new Move.Listener() {
            @Override
            public void progress(String state) {}

            @Override
            public void say(String line) {
                if (line.startsWith(step)) {
                    action.run();
                }
            }
        });
    }

    private static NodeConfig config(Path store) {
        return NodeConfig.load(conf(store), Map.of());
    }

    @Test
    void aSourceThatChangesBetweenTwoAttemptsFailsTheComparison() throws Exception {
        var source = club();
        var target = store("target", "");
        assertThatThrownBy(() -> run(source, target, "copied", () -> {
                    throw new IllegalStateException("stopped");
                }))
                .hasMessage("stopped");
        try (var store = config(source).store().asItIs(config(source).site())) {
            Timelines.recordMove(store, 0, Instant.EPOCH);
        }

        assertThat(move(source, target).err()).contains("KON-3754", "documents");
    }

    @Test
    void aRunningNodeAFullTargetAndAnotherNumberOfShardsAreRefused() throws Exception {
        var source = club();
        var full = store("full", "");
        var jar = CLUB.jar(folder);
        start(full, jar).close();

        assertThat(move(source, full).err()).contains("KON-3752");
        assertThat(move(source, source).err()).contains("KON-3752");
        assertThat(move(source, store("wide", "kontor.shards = 16")).err()).contains("KON-3002", "shards = 8");
        try (var _ = start(source, jar)) {
            assertThat(move(source, store("empty", "")).err()).contains("KON-3001");
        }
    }

    @Test
    void aVariableCountsOnlyWhereTheFileIsSilent() throws Exception {
        var store = store("one", "kontor.store.kind = embedded");

        var config = OwnFile.load(
                conf(store), Map.of("KONTOR_STORE", "cassandra", "KONTOR_DATA", "other", "KONTOR_PERSONAL_KEYS", "k"));

        assertThat(config.store().shared()).isFalse();
        assertThat(config.data()).isEqualTo(store.resolve("data"));
        assertThat(config.personalKeys().keys()).hasFileName("k");
    }
}
