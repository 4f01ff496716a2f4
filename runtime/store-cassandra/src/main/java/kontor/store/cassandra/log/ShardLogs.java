package kontor.store.cassandra.log;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import kontor.kernel.port.Write;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Rounds;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The logs of the shards that this node has claimed. A write to a shard that it has never claimed triggers a claim. */
public final class ShardLogs {
    private static final Logger LOG = LoggerFactory.getLogger(ShardLogs.class);
    private static final int WARN_EVERY = 20;

    private final LogStorage storage;
    private final IntFunction<WritePlanner> planners;
    private final ShardLog.Limits limits;
    private final CassandraMetrics metrics;
    private final Rounds<Supplier<CompletionStage<Void>>> waves = Rounds.ofTasks();
    private final ConcurrentHashMap<Integer, Shard> shards = new ConcurrentHashMap<>();

    public ShardLogs(
            LogStorage storage, IntFunction<WritePlanner> planners, ShardLog.Limits limits, CassandraMetrics metrics) {
        this.storage = storage;
        this.planners = planners;
        this.limits = limits;
        this.metrics = metrics;
    }

    private Shard shard(int shard) {
        return shards.computeIfAbsent(shard, Shard::new);
    }

    /** See {@link kontor.kernel.port.Store#own}. */
    public CompletionStage<Long> own(int shard) {
        return shard(shard).own();
    }

    /** See {@link kontor.kernel.port.Store#owns}. */
    public boolean owns(int shard, long epoch) {
        var known = shards.get(shard);
        return known != null && known.log.owns(epoch);
    }

    /** See {@link kontor.kernel.port.Store#stillOwns}. */
    public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return shard(shard).log.stillOwns(epoch);
    }

    /** See {@link kontor.kernel.port.Store#write}. */
    public CompletionStage<Void> write(int shard, long epoch, Write write, long bytes) {
        return shard(shard).write(new DeferredWrite(write, epoch, bytes, new CompletableFuture<>()));
    }

    /** Returns the shards that this node owns, as far as it knows. */
    public List<Integer> owned() {
        return shards.entrySet().stream()
                .filter(shard -> shard.getValue().log.owns(shard.getValue().epoch))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Writes under the epoch that this node claimed last. */
    public CompletionStage<Void> writeAsOwner(int shard, Write write, long bytes) {
        var known = shard(shard);
        return known.log.write(write, known.epoch, bytes);
    }

    /** Accepts no more writes, and fails the waiting ones. */
    public void close() {
        shards.values().forEach(shard -> shard.log.close());
    }

    /** A write that waits for the first claim of its shard. */
    private record DeferredWrite(Write write, long epoch, long bytes, CompletableFuture<Void> done) {}

    private final class Shard {
        final ShardLog log;
        private final ArrayDeque<DeferredWrite> deferred = new ArrayDeque<>();
        private CompletionStage<Long> lastClaim = CompletableFuture.completedStage(0L);
        private boolean claimStarted;
        private boolean claimed;
        private volatile long epoch;

        Shard(int shard) {
            this.log = new ShardLog(shard, storage, () -> planners.apply(shard), limits, new SystemEnvironment());
        }

        // Claims run one at a time, because each takes the shard from the previous one.
        synchronized CompletionStage<Long> own() {
            claimStarted = true;
            lastClaim = lastClaim.exceptionally(_ -> 0L).thenCompose(_ -> log.own());
            lastClaim.whenComplete(this::onClaimed);
            return lastClaim;
        }

        CompletionStage<Void> write(DeferredWrite request) {
            synchronized (this) {
                if (!claimed) {
                    deferred.add(request);
                    if (!claimStarted) {
                        own();
                    }
                    return request.done();
                }
            }
            return log.write(request.write(), request.epoch(), request.bytes());
        }

        private void onClaimed(@Nullable Long claimedEpoch, @Nullable Throwable failure) {
            if (claimedEpoch == null) {
                List<DeferredWrite> failed;
                synchronized (this) {
                    failed = new ArrayList<>(deferred);
                    deferred.clear();
                    claimStarted = claimed;
                }
                failed.forEach(
                        request -> request.done().completeExceptionally(Cql.failure(Objects.requireNonNull(failure))));
                return;
            }
            epoch = claimedEpoch;
            // Under the lock, so that the deferred writes stay in order and precede later ones.
            synchronized (this) {
                for (var request : deferred) {
                    log.write(request.write(), request.epoch(), request.bytes()).whenComplete((_, refused) -> {
                        if (refused == null) {
                            request.done().complete(null);
                        } else {
                            request.done().completeExceptionally(Cql.failure(refused));
                        }
                    });
                }
                deferred.clear();
                claimed = true;
            }
        }
    }

    private final class SystemEnvironment implements ShardLog.Environment {
        @Override
        public long micros() {
            return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        }

        @Override
        public void schedule(Duration pause, Runnable action) {
            executor(pause).execute(action);
        }

        private static Executor executor(Duration pause) {
            return CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public CompletionStage<Void> inWave(Supplier<CompletionStage<Void>> write) {
            return waves.send(List.of(write));
        }

        @Override
        public void unanswered(int shard, int times) {
            if (times == 0) {
                LOG.info("Cassandra answers again, for shard {}", shard);
                return;
            }
            metrics.unanswered();
            if (times % WARN_EVERY == 1) {
                LOG.warn("Cassandra has not answered {} times for shard {}; retrying", times, shard);
            }
        }
    }
}
