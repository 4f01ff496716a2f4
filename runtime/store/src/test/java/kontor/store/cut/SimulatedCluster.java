package kontor.store.cut;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.DocumentJournal;
import kontor.store.spi.Timing;

/**
 * Nodes with the real gate and participant, in virtual time, over rows that behave as a cluster's do: a write checks its epoch, and then
 * changes one row after another; a claim applies what its predecessor has left.
 */
final class SimulatedCluster {
    static final int SHARDS = 4;
    static final int ROWS = 12;

    final Random random;
    final MemoryDocuments documents = new MemoryDocuments(this::request);
    final Board board = new Board(new DocumentJournal(documents));
    final Map<String, Long> rows = new TreeMap<>();
    final List<Node> nodes = new ArrayList<>();

    /** The rows at each instant that was asked for and at which no write was half applied. */
    final Map<Instant, Map<String, Long>> wholeAt = new HashMap<>();

    /** The longest time that a write of a node that was never frozen has waited at the gate. */
    long longestWait;

    long written;
    boolean losesRequest;
    boolean fencesSweeps = true;

    private final long[] epochs = new long[SHARDS];
    private final long[] sequences = new long[SHARDS];
    private final List<Entry> log = new ArrayList<>();
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::at).thenComparingLong(Timer::number));
    private long millis;
    private long numbers;
    private boolean inTimer;

    private record Timer(long at, long number, Node node, Runnable action) {}

    private record Entry(int shard, long value, ArrayDeque<String> unapplied) {}

    SimulatedCluster(long seed, int size) {
        random = new Random(seed);
        IntStream.range(0, SHARDS * ROWS).forEach(i -> rows.put(key(i % SHARDS, i / SHARDS), 0L));
        IntStream.range(0, size).forEach(_ -> start(true));
        IntStream.range(0, size == 0 ? 0 : SHARDS)
                .forEach(shard -> nodes.get(shard % size).take(shard));
        pass(500 + random.nextInt(1_000));
    }

    private static String key(int shard, int row) {
        return shard + "/" + row;
    }

    /** Starts a node; one that does not take part is of an older version. */
    Node start(boolean takesPart) {
        var node = new Node();
        nodes.add(node);
        if (takesPart) {
            node.participant.start();
        }
        return node;
    }

    /** Returns a process that is no node. */
    Node command() {
        return new Node();
    }

    void after(long delay, Runnable action) {
        command().later(Duration.ofMillis(delay), action);
    }

    void pass(long time) {
        long end = millis + time;
        while (!timers.isEmpty() && timers.peek().at() <= end) {
            var timer = timers.remove();
            millis = Math.max(millis, timer.at());
            if (timer.node().frozenUntil > millis) {
                timers.add(new Timer(timer.node().frozenUntil, timer.number(), timer.node(), timer.action()));
            } else if (!timer.node().dead) {
                inTimer = true;
                timer.action().run();
                inTimer = false;
            }
        }
        millis = end;
    }

    private void request() {
        if (inTimer && losesRequest) {
            losesRequest = false;
            throw new KontorException(Code.CASSANDRA_UNREACHABLE, "lost");
        }
    }

    private void applyNext(Entry entry) {
        rows.merge(entry.unapplied().remove(), entry.value(), Math::max);
        log.removeIf(one -> one.unapplied().isEmpty());
    }

    /** A process. */
    final class Node implements Shards, Timing {
        final WriteGate gate = new WriteGate();
        final Participant participant = new Participant(this, board, gate, this);
        final Map<Integer, Long> owned = new HashMap<>();
        private final Set<Integer> handedOver = new HashSet<>();
        boolean dead;
        private long frozenUntil;
        private long lastStarted;

        void freeze(long time) {
            frozenUntil = millis + time;
        }

        /** Claims a shard, and writes to it until it is lost. */
        void take(int shard) {
            handedOver.remove(shard);
            participant.own(shard).thenAccept(epoch -> keepWriting(shard, epoch));
        }

        /** Stops writing to a shard, and so never learns that another node has claimed it. */
        void handOver(int shard, Node next) {
            handedOver.add(shard);
            next.take(shard);
        }

        private void keepWriting(int shard, long epoch) {
            if (handedOver.contains(shard)) {
                return;
            }
            var keys = random.ints(3, 0, ROWS).mapToObj(row -> key(shard, row)).toList();
            long asked = millis;
            long number = ++numbers;
            gate.write(() -> keys, () -> {
                        assertThat(number).as("writes keep their order").isGreaterThan(lastStarted);
                        lastStarted = number;
                        longestWait = Math.max(longestWait, frozenUntil == 0 ? millis - asked : 0);
                        return write(shard, epoch, keys);
                    })
                    .thenRun(() -> later(Duration.ofMillis(random.nextInt(300)), () -> keepWriting(shard, epoch)));
        }

        private CompletionStage<Void> write(int shard, long epoch, List<String> keys) {
            var done = new CompletableFuture<Void>();
            soon(() -> {
                if (epochs[shard] != epoch) {
                    owned.remove(shard, epoch);
                    done.completeExceptionally(new KontorException(Code.FENCED, "fenced"));
                    return;
                }
                var entry = new Entry(shard, ++numbers, new ArrayDeque<>(keys));
                sequences[shard]++;
                log.add(entry);
                apply(entry, done);
            });
            return done;
        }

        private void apply(Entry entry, CompletableFuture<Void> done) {
            soon(() -> {
                if (entry.unapplied().isEmpty()) {
                    written++;
                    done.complete(null);
                } else {
                    applyNext(entry);
                    apply(entry, done);
                }
            });
        }

        /**
         * Changes all rows, one after another, as pruning and migrations do. It ends when the node has lost all its shards: the stores
         * fence its pruning, and its migration is then like one of {@code kontor schema}, which {@link StoreCopy} notices by itself.
         */
        CompletionStage<Void> sweep() {
            var done = new CompletableFuture<Void>();
            sweep(new Entry(-1, ++numbers, new ArrayDeque<>(rows.keySet())), done);
            return done;
        }

        private void sweep(Entry entry, CompletableFuture<Void> done) {
            soon(() -> {
                boolean ownsAny = IntStream.range(0, SHARDS).anyMatch(shard -> owns(shard, epochs[shard]));
                if (entry.unapplied().isEmpty() || (fencesSweeps && !ownsAny)) {
                    done.complete(null);
                } else {
                    applyNext(entry);
                    sweep(entry, done);
                }
            });
        }

        private void soon(Runnable action) {
            later(Duration.ofMillis(1 + random.nextInt(40)), action);
        }

        @Override
        public CompletionStage<Long> own(int shard) {
            long epoch = ++epochs[shard];
            owned.remove(shard);
            var done = new CompletableFuture<Long>();
            Runnable recover = () -> {
                for (var entry : List.copyOf(log)) {
                    while (entry.shard() == shard && !entry.unapplied().isEmpty()) {
                        applyNext(entry);
                    }
                }
                owned.put(shard, epoch);
                done.complete(epoch);
            };
            if (nodes.contains(this)) {
                soon(recover);
            } else {
                recover.run();
            }
            return done;
        }

        @Override
        public boolean owns(int shard, long epoch) {
            return owned.getOrDefault(shard, 0L) == epoch;
        }

        @Override
        public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
            return completedStage(owns(shard, epoch) && epochs[shard] == epoch);
        }

        @Override
        public CompletionStage<Long> sequence(int shard) {
            return completedStage(sequences[shard]);
        }

        @Override
        public Duration elapsed() {
            return Duration.ofMillis(millis);
        }

        @Override
        public Instant now() {
            var now = Instant.ofEpochMilli(millis);
            if (log.isEmpty()) {
                wholeAt.put(now, new TreeMap<>(rows));
            }
            return now;
        }

        @Override
        public void pause(Duration time) {
            pass(time.toMillis());
        }

        @Override
        public void later(Duration delay, Runnable action) {
            timers.add(new Timer(millis + delay.toMillis(), ++numbers, this, action));
        }
    }
}
