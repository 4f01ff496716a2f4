package kontor.store.cassandra.log;

import static kontor.store.cassandra.log.CqlChange.cell;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.port.Write;
import kontor.sdk.KontorException;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.store.cassandra.log.UnreliableLog.Client;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Several nodes consider each other dead, pause, resume and die, over a storage that responds late or never. Whatever
 * happens, each acknowledged write counts once and in order, and the rows equal the result of the log.
 */
@Tag("slow")
final class ShardLogTest {
    private static final int HISTORIES = 4_000;
    private static final int NODES = 3;
    private static final int STEPS = 400;
    private static final int ROWS = 4;
    // One write in this many is out of order.
    private static final int UNLUCKY = 13;

    /** A value for one of a few rows. */
    private record Put(int number) implements Write {}

    /**
     * A planner in which the last value of a row wins, and which refuses some writes as out of order.
     */
    private static final class Rows implements WritePlanner {
        @Override
        public CompletionStage<Void> prepare(List<Write> writes) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public List<CqlChange> plan(Write write) {
            int number = ((Put) write).number();
            if (number % UNLUCKY == 0) {
                throw new KontorException("KON-3009", "breaks the order");
            }
            return List.of(
                    CqlChange.insert("t", List.of(cell("k", "row-" + number % ROWS)), List.of(cell("v", number))));
        }
    }

    /** A node that owns the shard from time to time, and writes while it believes that it does. */
    private static final class Node {
        final Client client;
        final ShardLog log;
        long epoch;
        boolean claiming;

        Node(UnreliableLog storage) {
            this(storage, UnreliableLog.BUCKET);
        }

        Node(UnreliableLog storage, int checkpointInterval) {
            client = storage.new Client();
            log = new ShardLog(0, client, Rows::new, new ShardLog.Limits(3, 1_000, checkpointInterval), client);
        }

        void own() {
            if (!claiming) {
                claiming = true;
                log.own().whenComplete((owned, _) -> {
                    claiming = false;
                    epoch = owned == null ? 0 : owned;
                });
            }
        }
    }

    private static final class History {
        final Random chance;
        final UnreliableLog storage;
        final List<Node> nodes = new ArrayList<>();
        final List<Integer> acknowledged = new ArrayList<>();
        int next = 1;

        History(long seed) {
            chance = new Random(seed);
            storage = new UnreliableLog(chance);
            for (int i = 0; i < NODES; i++) {
                // The second and the third leave longer tails.
                nodes.add(new Node(storage, UnreliableLog.BUCKET << i));
            }
        }

        void write(Node node) {
            int number = next++;
            node.log.write(new Put(number), node.epoch, 400).whenComplete((_, failure) -> {
                if (failure == null) {
                    acknowledged.add(number);
                }
            });
        }

        void step() {
            int place = chance.nextInt(NODES);
            var node = nodes.get(place);
            switch (chance.nextInt(40)) {
                case 0 -> node.own();
                case 1 -> node.client.pause();
                case 2, 3 -> node.client.resume();
                case 4 -> {
                    if (chance.nextInt(4) == 0) {
                        node.client.kill();
                        nodes.set(place, new Node(storage));
                    }
                }
                case 5, 6, 7, 8, 9, 10, 11, 12 -> {
                    if (node.log.owns(node.epoch)) {
                        write(node);
                    }
                }
                case 13 -> node.log.stillOwns(node.epoch);
                default -> storage.step();
            }
        }

        // All nodes resume, one owns the shard permanently, and everything in progress completes.
        void end() {
            storage.calm();
            nodes.forEach(node -> node.client.resume());
            while (storage.step()) {
                // Go on.
            }
            var last = nodes.getFirst();
            last.own();
            while (storage.step()) {
                // Go on.
            }
            assertThat(last.log.owns(last.epoch)).isTrue();
            next += next % UNLUCKY == 0 ? 1 : 0;
            write(last);
            while (storage.step()) {
                // Go on.
            }
            assertThat(acknowledged).contains(next - 1);
        }
    }

    @Test
    @Simulator
    void acknowledgedWritesCountOnceAndTheRowsMatchTheLog() {
        var seeds = Seeds.first(HISTORIES);
        var acknowledged = new AtomicInteger();
        var fenced = new AtomicInteger();
        seeds.forEach(seed -> {
            var history = new History(seed);
            for (int i = 0; i < STEPS; i++) {
                history.step();
            }
            history.end();
            check(history, seed);
            acknowledged.addAndGet(history.acknowledged.size());
            fenced.addAndGet(history.next - 1 - history.acknowledged.size());
        });
        if (Seeds.areFixed()) {
            // The histories prove something only if both cases occur.
            assertThat(acknowledged).hasValueGreaterThan(seeds.count() * 5);
            assertThat(fenced).hasValueGreaterThan(seeds.count());
        }
    }

    private static void check(History history, long seed) {
        var counted = history.storage.counted();
        assertThat(counted).as("seed %d: nothing counts twice", seed).doesNotHaveDuplicates();
        assertThat(new HashSet<>(counted))
                .as("seed %d: acknowledged writes count", seed)
                .containsAll(new HashSet<Object>(history.acknowledged));
        assertThat(counted)
                .as("seed %d: out-of-order writes do not count", seed)
                .noneMatch(value -> (Integer) value % UNLUCKY == 0);
        var order = new ArrayList<Object>(history.acknowledged);
        assertThat(counted.stream().filter(order::contains).toList())
                .as("seed %d: one owner's writes stay in order", seed)
                .isSorted();
        var rows = new java.util.TreeMap<String, Object>();
        counted.forEach(value -> rows.put("row-" + (Integer) value % ROWS, value));
        assertThat(history.storage.rows()).as("seed %d", seed).isEqualTo(rows);
    }

    @Test
    void aWriteUnderAnEpochThatIsOverIsRefused() {
        var history = calm();
        var first = history.nodes.get(0);
        var second = history.nodes.get(1);
        claim(history, first);
        claim(history, second);
        var late = first.log.write(new Put(1), first.epoch, 10).toCompletableFuture();
        settle(history);
        assertThat(late.exceptionNow())
                .isInstanceOfSatisfying(
                        KontorException.class,
                        failure -> assertThat(failure.code()).isEqualTo("KON-3020"));
        assertThat(first.log.owns(first.epoch)).isFalse();
        assertThat(history.storage.counted()).isEmpty();
    }

    @Test
    void anIdleOwnerLearnsThatItIsFencedByReadingTheEpoch() {
        var history = calm();
        var first = history.nodes.get(0);
        var second = history.nodes.get(1);
        claim(history, first);
        var before = first.log.stillOwns(first.epoch).toCompletableFuture();
        settle(history);
        claim(history, second);
        assertThat(first.log.owns(first.epoch)).as("as far as it knows").isTrue();
        var after = first.log.stillOwns(first.epoch).toCompletableFuture();
        settle(history);
        assertThat(before).isCompletedWithValue(true);
        assertThat(after).isCompletedWithValue(false);
        assertThat(first.log.owns(first.epoch)).isFalse();
    }

    @Test
    void aNewOwnerAppliesOnlyTheLastEntryAgain() {
        var history = calm();
        var first = new Node(history.storage, 64);
        claim(history, first);
        for (int i = 0; i < 5; i++) {
            history.write(first);
            settle(history);
        }
        claim(history, history.nodes.getFirst());
        assertThat(history.storage.applied()).containsExactly(1L, 2L, 3L, 4L, 5L, 5L);
    }

    @Test
    void aWriteThatIsOutOfOrderFailsAlone() {
        var history = calm();
        var node = history.nodes.getFirst();
        claim(history, node);
        var before = node.log.write(new Put(1), node.epoch, 10).toCompletableFuture();
        var wrong = node.log.write(new Put(UNLUCKY), node.epoch, 10).toCompletableFuture();
        var after = node.log.write(new Put(2), node.epoch, 10).toCompletableFuture();
        settle(history);
        assertThat(before).isCompleted();
        assertThat(wrong.exceptionNow()).isInstanceOf(KontorException.class);
        assertThat(after).isCompleted();
        assertThat(history.storage.counted()).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFencedOwnersLateEntryHasASequenceThatItDoesNotOwn(boolean successorWrites) {
        var firsts = Map.of(1L, 1L, 2L, 2L);
        var mine = new LogEntry(0, 1, 1, 10, List.of());
        var late = new LogEntry(0, 2, 1, 20, List.of());
        var theirs = new LogEntry(0, 2, 2, 30, List.of());
        var tail = successorWrites ? List.of(mine, late, theirs) : List.of(mine, late);
        assertThat(ShardLog.entriesThatCount(firsts, 0, tail))
                .isEqualTo(successorWrites ? List.of(mine, theirs) : List.of(mine));
    }

    private static History calm() {
        var history = new History(1);
        history.storage.calm();
        return history;
    }

    private static void claim(History history, Node node) {
        node.own();
        settle(history);
    }

    private static void settle(History history) {
        while (history.storage.step()) {
            // Go on.
        }
    }
}
