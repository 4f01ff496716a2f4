package kontor.kernel.shard.entities;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.kernel.entity.Leases;
import kontor.kernel.entity.Sender;
import kontor.kernel.message.Ids;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import org.jspecify.annotations.Nullable;

/** Gives each request of an incarnation's runs its {@link Sender}, which {@link Leases} checks at the entity. Safe for all threads. */
public final class EntityCalls {
    private final int shard;
    private final int shards;
    private final Route unused;
    private final Map<Integer, Route> routes = new ConcurrentHashMap<>();

    /** The way to one shard, whose clock was at least {@code lead} ahead of this one's when it granted the lease. */
    private record Route(long generation, @Nullable Long lease, Duration lead) {
        Route(long generation) {
            this(generation, null, Duration.ZERO);
        }
    }

    public EntityCalls(int shard, int shards, long nonce) {
        this.shard = shard;
        this.shards = shards;
        this.unused = new Route(nonce);
    }

    /** Begins a call whose caller waits for at most {@code patience}. */
    public Call begin(EntityRequest request, Duration patience, InstantSource clock) {
        int target = Ids.shard(request.id(), shards);
        var route = routes.getOrDefault(target, unused);
        var number = route.lease();
        var lease = number == null
                ? null
                : new Sender.Lease(route.generation(), number, clock.instant().plus(route.lead()));
        var waits = new AtomicBoolean(true);
        var sender = new Sender(shard, route.generation(), lease, patience, waits::get);
        return new Call(request.from(sender), target, route.generation(), clock, waits);
    }

    /** One request to an entity. It must be ended or given up before the run's shard hears that the attempt is over. */
    public final class Call {
        private final int target;
        private final long generation;
        private final InstantSource clock;
        private final EntityRequest request;
        private final AtomicBoolean waits;

        private Call(EntityRequest request, int target, long generation, InstantSource clock, AtomicBoolean waits) {
            this.request = request;
            this.target = target;
            this.generation = generation;
            this.clock = clock;
            this.waits = waits;
        }

        /** Returns the request to send. */
        public EntityRequest request() {
            return request;
        }

        /** Ends the call with its answer; null if it has failed. */
        public void end(@Nullable EntityAnswer answer) {
            if (answer == null || answer instanceof EntityAnswer.Unavailable) {
                giveUp();
            } else if (answer instanceof EntityAnswer.Stale(var lease)) {
                var lead = Duration.between(clock.instant(), lease.sentAt());
                replace(lease.generation(), new Route(lease.generation(), lease.number(), lead));
            }
            waits.set(false);
        }

        /** Revokes the request, unless it has been answered. */
        public void giveUp() {
            if (waits.get()) {
                replace(generation, new Route(generation + 1));
                waits.set(false);
            }
        }

        private void replace(long expected, Route next) {
            routes.compute(
                    target, (_, route) -> (route == null ? unused : route).generation() == expected ? next : route);
        }
    }
}
