package kontor.node.process;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.checkJar;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.change.Crm;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import kontor.seeds.TakesMinutes;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bills are posted to a service by a step, while nodes are killed, a release is checked and deployed, and all runs are woken.
 * The step that confirms a receipt begins only when the post's record is durable, so no post may follow it.
 */
@SuppressWarnings("NullAway.Init") // Set before each test.
class StepsKillNineIT {
    private static final int BILLS = 1_000;
    private static final int KILLS = Chaos.size(2, 5);

    @TempDir
    Path folder;

    private final long seed = Seeds.one(1);
    private final Random random = new Random(seed);
    private Crm crm;
    private Sources books;
    private Path jar;

    @BeforeEach
    void prepare() throws IOException {
        System.err.println("StepsKillNineIT: seed " + seed);
        crm = new Crm();
        books = Sources.of("books", "Books")
                .type("books.Bill", "@Noun(verbs = \"issued\") public record Bill(String id) {}")
                .type("books.Crm", crm.client())
                .type("books.Books", """
                        public final class Books implements Business {
                            final Rule post = on($.Bill.issued, bill -> {
                                var receipt = step("post", String.class, key -> Crm.call("post", bill.id(), key));
                                step("confirm", key -> Crm.call("confirm", bill.id(), receipt));
                                sleep(days(1));
                                db.create($.Bill, bill);
                            });
                        }""");
        jar = Files.copy(books.jar(folder), folder.resolve("books.jar"));
        Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = 12");
    }

    @AfterEach
    void close() {
        crm.close();
    }

    @Test
    void oneNodeIsKilledBetweenEffectsAndTheirRecords() throws IOException {
        var environment = Map.of("KONTOR_CONF", folder.resolve("kontor.conf").toString());
        try (var node = NodeProcess.start(folder, List.of(jar), environment)) {
            for (int round = 0; round < KILLS; round++) {
                int from = round * BILLS / KILLS;
                int until = (round + 1) * BILLS / KILLS;
                killDuring(node, node, from, until);
                node.restart();
                issue(node, from, until);
                if (round == 0) {
                    checkNextRelease(node);
                    node.stop();
                    node.restart();
                }
            }
            eachBillHasOneKeyAndNoPostAfterItsRecord(node);
        }
    }

    @Test
    @UsesCluster
    @TakesMinutes
    void aClusterLosesANode() throws IOException {
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            try (var cluster =
                    ClusterProcesses.start(folder, cassandra.address().getPort(), 3, List.of(jar), "steps")) {
                var entrance = cluster.node(0);
                killDuring(entrance, cluster.node(2), 0, BILLS / 2);
                issue(entrance, 0, BILLS / 2);
                awaitRuns(entrance, "sleeping", BILLS / 2);
                checkNextRelease(entrance);
                cluster.node(2).restart();
                killDuring(entrance, cluster.node(1), BILLS / 2, BILLS);
                issue(entrance, BILLS / 2, BILLS);
                eachBillHasOneKeyAndNoPostAfterItsRecord(entrance);
            }
        }
    }

    /** Kills a node at a random one of the bills' posts, when the service has taken it and has not answered. */
    private void killDuring(NodeProcess entrance, NodeProcess victim, int from, int until) {
        var left = new AtomicInteger(1 + random.nextInt(until - from));
        crm.answer(request -> {
            if (request.action().equals("post") && left.decrementAndGet() == 0) {
                victim.kill();
            }
            return Crm.Answer.OK;
        });
        try {
            issue(entrance, from, until);
        } catch (IllegalStateException unanswered) {
            assertThat(unanswered).hasCauseInstanceOf(IOException.class);
        }
        await(victim::isAlive, alive -> !alive);
    }

    private static void issue(NodeProcess node, int from, int until) {
        var events = IntStream.range(from, until)
                .mapToObj(bill ->
                        "{'specversion':'1.0','source':'/test','id':'b%d','type':'Bill.issued','data':{'id':'b%<d'}}"
                                .formatted(bill))
                .collect(Collectors.joining(",", "[", "]"));
        operator(node).write("POST", "/events", events);
    }

    /** Checks a release with an edited body against the open runs, and puts it where the next start finds it. */
    private void checkNextRelease(NodeProcess node) throws IOException {
        await(() -> operator(node).get("/runs?state=sleeping&limit=1").path("items"), runs -> !runs.isEmpty());
        var next = books.edit("Crm.call(\"post\", bill.id(), key)", "Crm.call(\"post\", bill.id(), key).strip()")
                .jar(folder);
        var checked = checkJar(operator(node), next);
        assertThat(checked.exit()).as(checked::toString).isZero();
        Files.move(next, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    private void eachBillHasOneKeyAndNoPostAfterItsRecord(NodeProcess node) {
        var operator = operator(node);
        var asleep = awaitRuns(node, "sleeping", BILLS);
        try (var callers = Executors.newFixedThreadPool(32)) {
            asleep.stream()
                    .map(run -> CompletableFuture.runAsync(() -> operator.wake(run), callers))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        var completed = awaitRuns(node, "completed", BILLS);
        assertThat(operator.count("Bill", "{}")).isEqualTo(BILLS);
        assertThat(completed)
                .anyMatch(run -> !operator.get("/runs/" + run).path("moves").isEmpty());

        var keys = new HashMap<String, Set<String>>();
        var receipts = new HashMap<String, Set<String>>();
        int posts = 0;
        for (var request : crm.requests()) {
            var isPost = request.action().equals("post");
            assertThat(isPost && receipts.containsKey(request.id()))
                    .as("a post after its record: %s", request)
                    .isFalse();
            (isPost ? keys : receipts)
                    .computeIfAbsent(request.id(), _ -> new HashSet<>())
                    .add(request.key());
            posts += isPost ? 1 : 0;
        }
        assertThat(keys.values())
                .hasSize(BILLS)
                .allMatch(one -> one.size() == 1)
                .doesNotHaveDuplicates();
        assertThat(receipts.values()).hasSize(BILLS).allMatch(one -> one.size() == 1);
        System.err.println("StepsKillNineIT: " + posts + " posts with " + keys.size() + " keys");
    }

    private static List<String> awaitRuns(NodeProcess node, String state, int count) {
        return await(
                () -> operator(node)
                        .get("/runs?rule=Books.post&limit=1000&state=" + state)
                        .path("items")
                        .valueStream()
                        .map(run -> run.path("id").asText())
                        .toList(),
                runs -> runs.size() == count);
    }

    private static Operator operator(NodeProcess node) {
        return new Operator(node.url().toString());
    }
}
