package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Member;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.pekko.words.Cup;
import kontor.sdk.KontorException;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterTest {
    private static final List<String> CUPS = FaultyNode.cups(20);

    private static void fill(PekkoNode node, String run, int count) {
        IntStream.range(0, count)
                .forEach(i -> LocalCluster.submitUntilAccepted(
                        node.gateway(),
                        FaultyNode.message(
                                "filled",
                                run + "-" + i,
                                CUPS.get(i % CUPS.size()),
                                CUPS.get((i + 7) % CUPS.size()),
                                0)));
    }

    @Test
    void nodesShareTheShardsAndHandThemOver() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            LocalCluster.awaitReady(first);
            assertThat(first.gateway().members()).extracting(Member::shards).containsExactly(LocalCluster.SHARDS);
            var second = cluster.start(FreePorts.one(), port);
            LocalCluster.awaitReady(second);
            FaultyNode.await("both have shards", () -> shards(first) < LocalCluster.SHARDS && shards(second) > 0);
            fill(first, "first", 40);
            fill(second, "second", 40);
            FaultyNode.await("each knows how many the other has", () -> knownShards(first) == LocalCluster.SHARDS);
            assertThat(first.isLeader()).isNotEqualTo(second.isLeader());

            // The second leaves in the middle of it.
            var late = Thread.ofVirtual().start(() -> fill(first, "third", 80));
            second.close();
            join(late);
            FaultyNode.await("the first has all again", () -> shards(first) == LocalCluster.SHARDS);
            FaultyNode.await("every run ended", () -> cluster.openRuns() == 0 && cluster.sum(CUPS, Cup::echoes) >= 160);
            assertThat(cluster.sum(CUPS, Cup::fills)).isEqualTo(160);
            assertThat(cluster.sum(CUPS, Cup::echoes)).isEqualTo(160);
            assertThat(second.lost()).isNotDone();
            assertThat(cluster.store().fenced())
                    .as("writes of who has a shard for the second time, and has not claimed it again")
                    .isZero();
        }
    }

    @Test
    void callersThatWaitForTheirRunsAreAnsweredWhileANodeJoinsAndLeavesUnderLoad() throws InterruptedException {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            LocalCluster.awaitReady(first);
            var sent = new AtomicInteger();
            var over = new AtomicBoolean();
            var callers = CUPS.stream()
                    .map(cup -> CompletableFuture.runAsync(
                            () -> {
                                while (!over.get()) {
                                    var message =
                                            FaultyNode.message("filled", "m" + sent.incrementAndGet(), cup, cup, 0);
                                    // An attempt that is lost in a move and not retried would wait for this long.
                                    assertThat(first.gateway().submit(List.of(message), Duration.ofHours(1)))
                                            .succeedsWithin(FaultyNode.TIMEOUT)
                                            .matches(answers ->
                                                    answers.getFirst().done());
                                }
                            },
                            Thread::startVirtualThread))
                    .toList();

            var second = cluster.start(FreePorts.one(), port);
            FaultyNode.await("an even share", () -> shards(second) == LocalCluster.SHARDS / 2);
            assertThat(second.gateway().notReady()).isEmpty();
            second.announceStop(false);
            assertThat(second.gateway().notReady()).containsEntry("node", "it is about to stop");
            second.handOver();
            assertThat(shards(second)).as("it has left no shard for the stop").isZero();
            assertThat(second.gateway().members())
                    .extracting(Gateway.Member::state)
                    .containsExactly("leaving", "up");
            second.close();
            over.set(true);
            callers.forEach(CompletableFuture::join);

            FaultyNode.await(
                    "every run ended", () -> cluster.openRuns() == 0 && cluster.sum(CUPS, Cup::echoes) >= sent.get());
            assertThat(cluster.sum(CUPS, Cup::fills)).isEqualTo(sent.get());
            assertThat(cluster.sum(CUPS, Cup::echoes)).isEqualTo(sent.get());
        }
    }

    @Test
    void runsCreateEntitiesOfAnotherNodeWithoutTheirActorsAndEachCountsOnce() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var nodes = List.of(cluster.start(port, port), cluster.start(FreePorts.one(), port));
            nodes.forEach(LocalCluster::awaitReady);
            var first = nodes.getFirst();
            FaultyNode.await(
                    "an even share", () -> nodes.stream().allMatch(node -> shards(node) == LocalCluster.SHARDS / 2));
            FaultyNode.await(
                    "nodes that know each other's shards",
                    () -> nodes.stream().allMatch(node -> knownShards(node) == LocalCluster.SHARDS));

            LocalCluster.submitUntilAccepted(first.gateway(), Pantry.message("shelved", "jar", 24));
            FaultyNode.await("the run has ended", () -> cluster.openRuns() == 0);

            assertThat(shelves(cluster, 0, 24)).containsOnly(1);
            assertThat(nodes).flatMap(node -> FaultyNode.actors(node)).noneMatch(actor -> actor.contains("shelf-"));

            var contenders = IntStream.range(0, 12)
                    .mapToObj(jar -> Pantry.message("shelved", "jar-" + jar, 48))
                    .toList();
            first.gateway()
                    .submit(contenders, Duration.ZERO)
                    .toCompletableFuture()
                    .join();
            FaultyNode.await("every run has ended", () -> cluster.openRuns() == 0);

            assertThat(shelves(cluster, 0, 24)).containsOnly(13);
            assertThat(shelves(cluster, 24, 48)).containsOnly(12);
        }
    }

    private static List<Integer> shelves(LocalCluster cluster, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(shelf -> Futures.await(cluster.store().memory().entity("Jar", "shelf-" + shelf)))
                .map(found -> found.orElseThrow().state().path("count").asInt())
                .toList();
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static int shards(PekkoNode node) {
        return node.gateway().figures().get("shards_up").intValue();
    }

    private static int knownShards(PekkoNode node) {
        return node.gateway().members().stream()
                .mapToInt(member -> member.shards() == null ? 0 : member.shards())
                .sum();
    }

    @Test
    void requestsBetweenRunsCrossTheNetwork() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            var second = cluster.start(FreePorts.one(), port);
            LocalCluster.awaitReady(first);
            LocalCluster.awaitReady(second);
            FaultyNode.await("both have shards", () -> shards(first) < LocalCluster.SHARDS && shards(second) > 0);
            largeAnswersArriveOrAreRefused(first);
            var heard = new CopyOnWriteArraySet<String>();
            var twice = new CopyOnWriteArrayList<String>();
            first.gateway().listen(logged -> {
                if (!heard.add(logged.message().id())) {
                    twice.add(logged.message().id());
                }
            });

            for (int i = 0; i < CUPS.size(); i++) {
                var cup = CUPS.get(i);
                var near = CUPS.get((i + 3) % CUPS.size());
                LocalCluster.submitUntilAccepted(
                        second.gateway(), FaultyNode.message("listened", "l" + i, "bell-" + i, cup, 0));
                LocalCluster.submitUntilAccepted(
                        first.gateway(), FaultyNode.message("wondered", "w" + i, cup, near, 0));
                LocalCluster.submitUntilAccepted(
                        second.gateway(), FaultyNode.message("posted", "p" + i, cup, near, 10));
                LocalCluster.submitUntilAccepted(
                        second.gateway(), FaultyNode.message("metered", "m" + i, cup, near, 100));
            }
            FaultyNode.await(
                    "only those that listen are open",
                    () -> cluster.openRuns() == CUPS.size() && cluster.sum(CUPS, Cup::letters) == CUPS.size());
            for (int i = 0; i < CUPS.size(); i++) {
                LocalCluster.submitUntilAccepted(
                        first.gateway(), FaultyNode.message("rung", "r" + i, "bell-" + i, CUPS.get(i), 0));
            }
            FaultyNode.await("every run ended", () -> cluster.openRuns() == 0);
            assertThat(cluster.sum(CUPS, Cup::bells)).isEqualTo(CUPS.size());
            assertThat(cluster.sum(CUPS, Cup::answers)).isEqualTo(CUPS.size());
            assertThat(cluster.sum(CUPS, Cup::asked)).isEqualTo(2L * CUPS.size());
            var wanted = IntStream.range(0, CUPS.size()).mapToObj(i -> "w" + i).toList();
            FaultyNode.await("a listener hears of all", () -> heard.containsAll(wanted));
            assertThat(twice).isEmpty();
        }
    }

    @Test
    void runsAndEntitiesAreReachedFromAnyNode() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            var second = cluster.start(FreePorts.one(), port);
            LocalCluster.awaitReady(second);
            FaultyNode.await("both have shards", () -> shards(first) < LocalCluster.SHARDS && shards(second) > 0);
            for (var cup : CUPS) {
                LocalCluster.submitUntilAccepted(
                        first.gateway(), FaultyNode.message("napped", "nap-" + cup, cup, cup, 3_600_000));
            }
            var sleeping = cluster.store()
                    .memory()
                    .runs(RunState.SLEEPING, null, 100, null)
                    .toCompletableFuture()
                    .join();
            FaultyNode.await(
                    "all sleep",
                    () -> cluster.store()
                                    .memory()
                                    .runs(RunState.SLEEPING, null, 100, null)
                                    .toCompletableFuture()
                                    .join()
                                    .items()
                                    .size()
                            == CUPS.size());
            cluster.store()
                    .memory()
                    .runs(RunState.SLEEPING, null, 100, null)
                    .toCompletableFuture()
                    .join()
                    .items()
                    .forEach(run -> {
                        for (var node : List.of(first, second)) {
                            assertThat(code(() -> node.gateway().operate(run.id(), Operation.RETRY)))
                                    .isEqualTo("KON-1410");
                        }
                        second.gateway()
                                .operate(run.id(), Operation.WAKE)
                                .toCompletableFuture()
                                .join();
                    });
            assertThat(sleeping.items()).hasSizeLessThanOrEqualTo(CUPS.size());
            FaultyNode.await("all are up", () -> cluster.sum(CUPS, Cup::naps) == CUPS.size());
            assertThat(code(() -> first.gateway().operate("no-such-run", Operation.CANCEL)))
                    .isEqualTo("KON-1404");
            for (var node : List.of(first, second)) {
                for (var cup : CUPS) {
                    var live = node.gateway()
                            .live("Cup", cup)
                            .toCompletableFuture()
                            .join();
                    assertThat(live.orElseThrow().version()).isEqualTo(1);
                }
            }
        }
    }

    private static String code(java.util.function.Supplier<java.util.concurrent.CompletionStage<?>> asked) {
        return asked.get()
                .handle((_, failure) -> String.valueOf(FaultyNode.code(failure)))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aNodeThatCannotJoinSaysWhy() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            int nobody = FreePorts.one();
            assertThatThrownBy(() -> cluster.start(port, nobody, LocalCluster.SHARDS, Duration.ofSeconds(1), null))
                    .isInstanceOf(KontorException.class)
                    .hasMessageContaining("127.0.0.1:" + nobody + " cannot be connected to")
                    .extracting(e -> ((KontorException) e).code())
                    .isEqualTo("KON-1205");
            cluster.start(port, port);
            assertThatThrownBy(() -> cluster.start(port, port))
                    .hasMessageNotContaining("BindException")
                    .extracting(e -> ((KontorException) e).code())
                    .isEqualTo("KON-1207");
            assertThatThrownBy(() ->
                            cluster.start(FreePorts.one(), port, LocalCluster.SHARDS * 2, FaultyNode.TIMEOUT, null))
                    .extracting(e -> ((KontorException) e).code())
                    .isEqualTo("KON-1206");
        }
    }

    private static void largeAnswersArriveOrAreRefused(PekkoNode node) {
        var messages = CUPS.stream()
                .flatMap(cup ->
                        Stream.of(Pantry.message("weighed", cup, 3_000_000), Pantry.message("weighed", cup, 1_500_000)))
                .limit(16)
                .toList();
        messages.forEach(message -> LocalCluster.submitUntilAccepted(node.gateway(), message));
        assertThat(node.gateway().submit(messages, FaultyNode.TIMEOUT).toCompletableFuture().join().stream()
                        .collect(Collectors.groupingBy(
                                answer -> answer.runs().getFirst().state(), Collectors.counting())))
                .isEqualTo(Map.of(RunState.FAILED, 8L, RunState.COMPLETED, 8L));
    }
}
