package kontor.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.kernel.port.Futures.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Items;
import kontor.kernel.backend.Slot;
import kontor.kernel.port.Meters;
import kontor.node.BriefRetention;
import kontor.node.OpenStore;
import kontor.node.change.Operator;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.config.NodeConfig;
import kontor.node.personal.Practice;
import kontor.node.personal.Practice.Person;
import kontor.node.third.ThirdProvider;
import kontor.store.archive.StoreArchive;
import kontor.store.cut.ArchiveReader;
import kontor.store.cut.Archives;
import kontor.store.cut.ClusterBackup;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.JournalName;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on a shared store is backed up while it runs. */
@Tag("slow")
final class ClusterBackupTest {
    private static final Person ADA = new Person("ada", "Adalind Lovelace");
    private static final Person BOB = new Person("bob", "Bobrik Kahnweiler");
    private static Path jar;

    @TempDir
    Path folder;

    @BeforeAll
    static void compile(@TempDir Path shared) throws Exception {
        jar = Practice.SOURCES.jar(shared);
    }

    /** A node's folder and settings. */
    private record Site(Path home, String settings) {
        Stage start() throws IOException, InterruptedException {
            return new Stage(home, jar, settings);
        }

        NodeConfig config() {
            return NodeConfig.load(home.resolve("kontor.conf"), Map.of()).withData(home.resolve("data"));
        }

        Printed run(Object... command) {
            var options = Stream.of("--conf", home.resolve("kontor.conf"), "--data", home.resolve("data"));
            return kontor(Stream.concat(Stream.of(command), options)
                    .map(Object::toString)
                    .toArray(String[]::new));
        }
    }

    private Site site(String name, String kind) throws IOException {
        var home = Files.createDirectories(folder.resolve(name));
        var settings = """
                kontor { shards = 8, cluster.port = %d, personal.keys = "%s", store.kind = %s }
                """.formatted(FreePorts.one(), home.resolve("keys"), kind);
        Files.writeString(home.resolve("kontor.conf"), settings);
        return new Site(home, settings);
    }

    private static Printed succeeded(Printed printed) {
        assertThat(printed.exit()).as(printed.err() + printed.out()).isZero();
        return printed;
    }

    @Test
    void everythingThatIsWrittenDuringTheCopyIsInTheArchive() throws Exception {
        var source = site("source", "third");
        var place = Places.folder(folder.resolve("place"));
        try (var stage = source.start();
                var store = OpenStore.withoutNouns(source.config(), Meters.NONE)) {
            var desk = stage.operator();
            var sleeping = Practice.treat(desk, ADA);
            var busy = whenFirstWritten(place, () -> {
                desk.finish(sleeping);
                Practice.treat(desk, BOB);
                desk.write("PATCH", "/db/Client/ada", "{'email':'other@example.org'}");
                desk.write("POST", "/keys", "{'name':'late','roles':['reader']}");
            });

            var made = new ClusterBackup(store, 8, "", busy, Duration.ofDays(1)).make(() -> {}, _ -> {}, _ -> {});

            var archived = new ArrayList<Item>();
            ArchiveReader.read(new Archives(place), made.manifest(), folder, archived::add, _ -> {});
            var stored = new ArrayList<Item>();
            StoreArchive.of(store, 8).walk(stored::add);
            assertThat(made.nodes()).isOne();
            assertThat(lasting(archived)).containsExactlyInAnyOrderElementsOf(lasting(stored));
            assertThat(messages(archived)).isEqualTo(messages(stored));
        }
    }

    @Test
    void aPurgeAndAPeriodThatAreWithdrawnWhileTheyWaitForTheBackupDeleteNothing() throws Exception {
        var source = site("source", "third");
        try (var stage = source.start();
                var store = OpenStore.withoutNouns(source.config(), Meters.NONE)) {
            var desk = stage.operator();
            desk.write("POST", "/db/Client/ada", "{'name':'Ada'}");
            desk.write("POST", "/db/Visit/old", "{'client':'ada','fee':1}");
            var run = desk.send("Client.mention", "{'id':'m','text':''}");
            desk.awaitState(run, "completed");
            BriefRetention.set(source.config(), "Practice.mention", "Visit");
            var busy = whenFirstWritten(Places.folder(folder.resolve("place")), () -> {
                startCleanUp(source, desk);
                var job = "/jobs/"
                        + desk.write("POST", "/purge/Client?all=true", "")
                                .path("id")
                                .asText();
                Operator.await(() -> desk.get(job).path("state").asText(), "running"::equals);
                desk.write("POST", job + "/stop", "");
                succeeded(kontor("retention", "Practice.mention", "1y", "--yes", "--url", desk.url()));
            });

            new ClusterBackup(store, 8, "", busy, Duration.ofDays(1)).make(() -> {}, _ -> {}, _ -> {});

            // Entities expire at the end of a clean-up.
            Operator.await(() -> desk.count("Visit", "{}"), visits -> visits == 0);
            assertThat(List.of(
                            desk.count("Client", "{}"),
                            desk.get("/runs/" + run).path("state").asText()))
                    .isEqualTo(List.of(1L, "completed"));
        }
    }

    /** Returns once the clean-up has read the periods. Any change of a period starts one. */
    private static void startCleanUp(Site site, Operator desk) {
        var hasRead = new AtomicBoolean();
        ThirdProvider.documentsOf(site.config().data()).afterRead(document -> {
            if (document.equals(JournalName.RETENTION.text())
                    && Thread.currentThread().getName().equals("housekeeping")) {
                hasRead.set(true);
            }
        });
        succeeded(kontor("retention", "Practice.leave", "1y", "--yes", "--url", desk.url()));
        Operator.await(hasRead::get, Boolean::booleanValue);
    }

    // A shard's slots may still change while it is quiet, and a message's summary of its runs is replaced by the runs.
    // The owner of the key folder writes a new token every few seconds.
    private static List<String> lasting(List<Item> items) {
        return items.stream()
                .filter(item -> !(item instanceof Item.Slotted slot) || isTimerOrWait(slot))
                .filter(item -> !(item instanceof Item.Logged))
                .map(item -> new String(Items.write(item), UTF_8))
                .filter(item -> !item.contains("kontor|owner|"))
                .distinct()
                .toList();
    }

    private static boolean isTimerOrWait(Item.Slotted item) {
        return item.slot() instanceof Slot.Delayed || item.slot() instanceof Slot.Wait;
    }

    private static List<Object> messages(List<Item> items) {
        return items.stream()
                .filter(Item.Logged.class::isInstance)
                .<Object>map(Item::key)
                .toList();
    }

    /** Returns a place that runs an action before its first piece is stored, and so after the first reading. */
    private static Place whenFirstWritten(Place place, Runnable action) {
        return whenFirstWritten(place, action, new AtomicBoolean());
    }

    private static Place whenFirstWritten(Place place, Runnable action, AtomicBoolean done) {
        return (Place) Proxy.newProxyInstance(
                Place.class.getClassLoader(), new Class<?>[] {Place.class}, (_, method, arguments) -> {
                    if (method.getName().equals("put") && !done.getAndSet(true)) {
                        action.run();
                    }
                    var result = method.invoke(place, arguments);
                    return result instanceof Place part ? whenFirstWritten(part, action, done) : result;
                });
    }

    @Test
    void anArchiveRestoresIntoEitherKindOfStorePausedAndWithoutThoseForgottenSince() throws Exception {
        var source = site("source", "third");
        var place = folder.resolve("place");
        String sleeping;
        String first;
        try (var stage = source.start()) {
            var desk = stage.operator();
            sleeping = Practice.treat(desk, ADA);
            Practice.register(desk, BOB);
            first = succeeded(source.run("backup", place, "--json"))
                    .json()
                    .path("moment")
                    .asText();
            desk.write("POST", "/db/Client/bob/forget", "");
            desk.write("PATCH", "/db/Client/ada", "{'plan':'later'}");
            assertThat(succeeded(source.run("backup", place)).out()).contains("writes waited at most");
        }
        assertThat(Practice.filesWith(place, ADA.traces())).isEmpty();
        assertThat(succeeded(source.run("backup", "--verify", "--from", place)).out())
                .contains("are intact");
        assertThat(source.run("restore", "--from", place).exit())
                .as("its store is not empty")
                .isOne();

        var single = site("single", "embedded");
        succeeded(single.run("restore", "--from", place, "--at", first));
        assertRestored(single, "ada", sleeping);
        var shared = site("shared", "third");
        succeeded(shared.run("restore", "--from", place));
        assertRestored(shared, "later", sleeping);

        assertThat(shared.run("backup", folder.resolve("copy.db")).err()).contains("KON-3006");
        assertDamageIsNamed(place, first);
    }

    private static void assertRestored(Site site, String plan, String sleeping) throws Exception {
        try (var stage = site.start()) {
            var desk = stage.operator();
            var ada = desk.get("/db/Client/ada").path("state");
            assertThat(ada.path("name").asText()).isEqualTo(ADA.name());
            assertThat(ada.path("plan").asText()).isEqualTo(plan);
            assertThat(Practice.shown(desk)).doesNotContain(BOB.traces());
            assertThat(succeeded(kontor("resume", "--url", desk.url())).out()).doesNotContain("not paused");
            desk.finish(sleeping);
            desk.awaitMails(ADA.email(), List.of("Welcome", "Circular"));
        }
    }

    private void assertDamageIsNamed(Path place, String earlier) throws IOException {
        var piece =
                "archives/" + new Archives(Places.folder(place)).choose(null).name() + "/000001.gz";
        Files.delete(place.resolve(piece));
        var target = site("damaged", "embedded");

        assertThat(target.run("restore", "--from", place).err()).contains("KON-3723", piece, "--at " + earlier);
        assertThat(target.run("backup", "--verify", "--from", place).exit()).isOne();
        assertThat(succeeded(target.run("restore", "--from", place, "--at", earlier))
                        .out())
                .contains("the newest archive is damaged");

        var halfFilled = site("half", "third");
        assertThat(halfFilled.run("restore", "--from", place).err()).contains("KON-3723");
        assertThat(halfFilled.run("backup", place).err()).contains("KON-3751");
    }

    @Test
    void anIdleNodeOfAnEarlierVersionStopsABackupAndAMove() throws Exception {
        var source = site("source", "third");
        try (var stage = source.start()) {
            Practice.register(stage.operator(), ADA);
        }
        var target = site("target", "embedded").home().resolve("kontor.conf");

        assertThat(besideOlderNode(source, "backup", folder.resolve("place"))).contains("KON-3771", "earlier version");
        assertThat(besideOlderNode(source, "move", "--to", target)).contains("KON-3753", "earlier version");
    }

    /** Returns the errors of a command. Such a node leaves no sign, writes nothing, and takes back a shard that it has lost. */
    private static String besideOlderNode(Site site, Object... command) {
        try (var store = OpenStore.withoutNouns(site.config(), Meters.NONE)) {
            await(store.plain().deleteSnapshots("kontor|nodes", new Bounds(0, 0, 0, Long.MAX_VALUE)));
            long epoch = await(store.own(0));
            var printed = CompletableFuture.supplyAsync(() -> site.run(command), Thread::startVirtualThread);
            Operator.await(() -> printed.isDone() || !await(store.stillOwns(0, epoch)), lost -> lost);
            await(store.own(0));
            return printed.join().err();
        }
    }
}
