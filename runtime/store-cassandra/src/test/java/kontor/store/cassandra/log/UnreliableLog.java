package kontor.store.cassandra.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * A log storage that behaves as badly as a network may. A request takes effect at some later moment. Its response comes
 * later still, out of order, or never; then the request fails with KON-3502, whether or not it took effect. One random
 * number generator decides everything, so a seed determines a history.
 */
final class UnreliableLog {
    /** The number of entries that are read and deleted together. */
    static final int BUCKET = 2;

    private final Random random;
    private final List<Runnable> pending = new ArrayList<>();
    private LogStorage.Owner owner = LogStorage.Owner.NONE;
    private LogStorage.Checkpoint checkpoint = LogStorage.Checkpoint.START;
    private final TreeMap<Place, LogEntry> log = new TreeMap<>();
    private final Set<Long> deleted = new HashSet<>();
    private final Map<String, Stamped> rows = new HashMap<>();
    private final List<Long> applied = new ArrayList<>();
    private long now = 1_000_000;
    private boolean calm;

    private record Place(long sequence, long epoch) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int bySequence = Long.compare(sequence, other.sequence);
            return bySequence != 0 ? bySequence : Long.compare(epoch, other.epoch);
        }
    }

    private record Stamped(Object value, long stamp) {}

    UnreliableLog(Random random) {
        this.random = random;
    }

    /** Makes the storage respond to every request from now on. */
    void calm() {
        calm = true;
    }

    /** Runs one pending action. Returns false if none is pending. */
    boolean step() {
        if (pending.isEmpty()) {
            return false;
        }
        now += random.nextInt(50);
        pending.remove(random.nextInt(pending.size())).run();
        return true;
    }

    /** Returns the sequence of each entry that was applied, in order. */
    List<Long> applied() {
        return List.copyOf(applied);
    }

    Map<String, Object> rows() {
        var result = new TreeMap<String, Object>();
        rows.forEach((key, stamped) -> result.put(key, stamped.value()));
        return result;
    }

    /** Returns the values of the entries that count, in order. */
    List<Object> counted() {
        return ShardLog.entriesThatCount(owner.epochStarts(), 0, List.copyOf(log.values())).stream()
                .flatMap(entry -> entry.changes().stream())
                .map(change -> change.cells().getFirst().value())
                .toList();
    }

    /**
     * A node's connection to the storage. While it is paused, nothing reaches the node, but sent requests still take
     * effect.
     */
    final class Client implements LogStorage, ShardLog.Environment {
        private final List<Runnable> held = new ArrayList<>();
        private boolean paused;
        private boolean dead;

        void pause() {
            paused = true;
        }

        void resume() {
            paused = false;
            pending.addAll(held);
            held.clear();
        }

        /** Kills the node: nothing reaches it any more. */
        void kill() {
            dead = true;
        }

        private void deliver(Runnable action) {
            if (dead) {
                return;
            }
            if (paused) {
                held.add(action);
            } else {
                action.run();
            }
        }

        private <T> CompletionStage<T> send(Supplier<T> effect) {
            var answer = new CompletableFuture<T>();
            int fate = calm ? 0 : random.nextInt(12);
            pending.add(() -> {
                if (fate == 1) {
                    lose(answer);
                    return;
                }
                var result = effect.get();
                if (fate == 2) {
                    lose(answer);
                } else {
                    pending.add(() -> deliver(() -> answer.complete(result)));
                }
            });
            return answer;
        }

        private void lose(CompletableFuture<?> answer) {
            pending.add(() -> deliver(
                    () -> answer.completeExceptionally(new KontorException(Code.CASSANDRA_UNREACHABLE.id(), "lost"))));
        }

        @Override
        public CompletionStage<Owner> owner(int shard) {
            return send(() -> owner);
        }

        @Override
        public CompletionStage<Boolean> claim(int shard, Owner seen) {
            return send(() -> {
                if (!owner.equals(seen)) {
                    return false;
                }
                owner = new Owner(seen.epoch() + 1, owner.epochStarts());
                return true;
            });
        }

        @Override
        public CompletionStage<Boolean> open(int shard, long epoch, Map<Long, Long> epochStarts) {
            return send(() -> {
                if (owner.epoch() != epoch) {
                    return false;
                }
                // The simulation checks all entries at its end, so it retains the starts that a real storage may drop.
                var all = new TreeMap<>(owner.epochStarts());
                all.putAll(epochStarts);
                owner = new Owner(epoch, all);
                return true;
            });
        }

        @Override
        public CompletionStage<Long> epoch(int shard) {
            return send(() -> owner.epoch());
        }

        @Override
        public CompletionStage<Void> append(LogEntry entry) {
            return send(() -> {
                log.put(new Place(entry.sequence(), entry.epoch()), entry);
                return null;
            });
        }

        @Override
        public CompletionStage<List<LogEntry>> tail(int shard, long after) {
            return tail(after, (after + 1) / BUCKET, List.of());
        }

        private CompletionStage<List<LogEntry>> tail(long after, long bucket, List<LogEntry> before) {
            return send(() -> deleted.contains(bucket)
                            ? List.<LogEntry>of()
                            : log.values().stream()
                                    .filter(entry -> entry.sequence() > after && entry.sequence() / BUCKET == bucket)
                                    .toList())
                    .thenCompose(found -> {
                        var all = new ArrayList<>(before);
                        all.addAll(found);
                        return !all.isEmpty() && (all.getLast().sequence() + 1) / BUCKET > bucket
                                ? tail(after, bucket + 1, all)
                                : CompletableFuture.completedStage(all);
                    });
        }

        @Override
        public CompletionStage<Void> apply(LogEntry entry) {
            return send(() -> {
                applied.add(entry.sequence());
                long stamp = entry.writeTimestamp();
                for (var change : entry.changes()) {
                    var key = (String) change.key().getFirst().value();
                    var cell = new Stamped(change.cells().getFirst().value(), stamp++);
                    rows.merge(key, cell, (a, b) -> a.stamp() >= b.stamp() ? a : b);
                }
                return null;
            });
        }

        @Override
        public CompletionStage<Checkpoint> checkpoint(int shard) {
            return send(() -> checkpoint);
        }

        @Override
        public CompletionStage<Void> saveCheckpoint(int shard, Checkpoint at, long previous) {
            return this.<Void>send(() -> {
                        checkpoint = at.sequence() > checkpoint.sequence() ? at : checkpoint;
                        return null;
                    })
                    .thenCompose(_ -> send(() -> {
                        // Only marked as deleted, because all entries are checked at the end.
                        LongStream.range((previous + 1) / BUCKET - 1, (at.sequence() + 1) / BUCKET)
                                .forEach(deleted::add);
                        return null;
                    }));
        }

        // Clocks of nodes differ.
        @Override
        public long micros() {
            return now + hashCode() % 1_000;
        }

        @Override
        public void schedule(Duration pause, Runnable action) {
            pending.add(() -> deliver(action));
        }

        @Override
        public CompletionStage<Void> inWave(Supplier<CompletionStage<Void>> write) {
            return write.get();
        }

        @Override
        public void unanswered(int shard, int times) {}
    }
}
