package kontor.pekko;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import kontor.kernel.port.StoreLease;
import kontor.pekko.cluster.AppVersions;
import kontor.pekko.cluster.CheckedClock;
import kontor.pekko.cluster.Membership;
import kontor.pekko.cluster.Placement;
import kontor.pekko.cluster.RosterSeat;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.remote.RemoteTransportException;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Internal: makes a node a member of its cluster, still without a model or shards. A node joins before it deploys its
 * release, so that the others never follow one that they do not let in.
 */
public final class Joining implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Joining.class);

    /** Longer than all phases of Pekko's shutdown may take together. */
    private static final Duration STOP = Duration.ofSeconds(80);

    final NodeSettings settings;
    final LiveModel.Slot models = new LiveModel.Slot();
    private final @Nullable EarlySystem early;
    private final @Nullable ClusterSettings cluster;
    private final Map<String, String> announced;
    private final @Nullable RosterSeat seat;
    private final ClockWatch clock = new ClockWatch(CheckedClock.OF_PROCESS);
    private @Nullable Member member;
    private StoreLease lease = StoreLease.SOLE;
    private volatile Function<Announcement, List<String>> differing = _ -> List.of();

    /** A node that has joined. */
    record Member(
            ActorSystem<Void> system,
            Membership membership,
            @Nullable RosterSeat seat) {}

    /**
     * Opens no port yet.
     *
     * @param early the actor system of a single node, if {@link PekkoNode#early} has begun it
     * @param announced the settings that the other members are to know
     */
    public Joining(
            @Nullable EarlySystem early,
            NodeSettings settings,
            @Nullable ClusterSettings cluster,
            Map<String, String> announced) {
        if (settings.clustered() != (cluster != null)) {
            throw new IllegalArgumentException("clustered: " + settings.clustered() + ", cluster: " + cluster);
        }
        if (cluster != null && !AppVersions.isOrdered(cluster.version())) {
            LOG.warn(
                    "KONTOR_APP_VERSION or cluster.app-version is '{}', which does not tell newer nodes from older ones: shards may move to"
                            + " an old node, and its restart rolls the cluster back. Use a rising number, such as 57 or 1.4.2",
                    cluster.version());
        }
        this.early = early;
        this.settings = settings;
        this.cluster = cluster;
        this.announced = new TreeMap<>(announced);
        this.seat = cluster == null || cluster.roster() == null ? null : new RosterSeat(cluster.roster());
    }

    /**
     * Returns when the node is a member. Fails with KON-1205 or KON-1206 if it cannot join, with KON-1207 if it cannot
     * listen for other nodes, and with KON-1208 if it has been removed since an earlier call.
     */
    public void join() {
        var reason = CoordinatedShutdown.get(member().system()).getShutdownReason();
        if (reason.isPresent()) {
            throw new KontorException(
                    Code.LEFT_BY_CLUSTER,
                    "the cluster has continued without this node during its start: " + Membership.describe(reason.get())
                            + "; start it again");
        }
    }

    /** Adds to what this node announces. Call it before {@link #join}. */
    public synchronized void announce(String key, String value) {
        announced.put(key, value);
    }

    /** Sets the lease under which the node's shards run, and returns this. */
    @ApiStatus.Internal
    public Joining under(StoreLease ofNode) {
        lease = ofNode;
        return this;
    }

    StoreLease lease() {
        return lease;
    }

    Placement placement() {
        return cluster != null && cluster.isStandby() ? Placement.STANDBY : Placement.SPREAD;
    }

    /** Returns what the other members announce at present. */
    public List<Announcement> others() {
        return cluster == null ? List.of() : member().membership().announcements();
    }

    /** Refused with KON-1290 if another member has a higher application version. */
    public void requireHighestVersion() {
        if (cluster != null) {
            member().membership().requireHighestVersion();
        }
    }

    /** Sets the function that names the settings in which a member differs from this node. */
    public void compareBy(Function<Announcement, List<String>> keys) {
        differing = keys;
    }

    @ApiStatus.Internal
    public Map<String, List<String>> differingSettings(List<Announcement> others) {
        var found = new TreeMap<String, List<String>>();
        others.forEach(other -> found.put(other.address(), differing.apply(other)));
        found.values().removeIf(List::isEmpty);
        return found;
    }

    /** Returns the watch on the node's clock, which ends with the membership. */
    public ClockWatch clock() {
        return clock;
    }

    synchronized Member member() {
        if (member == null) {
            var setup = seat == null ? ActorSystemSetup.create(models) : ActorSystemSetup.create(models, seat);
            member = join(early == null ? system(setup, settings, cluster, announced) : early.await());
        }
        return member;
    }

    private Member join(ActorSystem<Void> system) {
        try {
            var membership = new Membership(system, cluster);
            membership.join(seat);
            if (cluster != null) {
                replicateShardHomes(system);
            }
            return new Member(system, membership, seat);
        } catch (RuntimeException e) {
            system.terminate();
            throw e;
        }
    }

    // A shard moves only when a majority of the members has stored its new home, and a member takes part in that once
    // it has any sharded type. Without this empty one, a failover could wait for the end of this node's migration.
    private static void replicateShardHomes(ActorSystem<?> system) {
        ClusterSharding.get(system)
                .init(Entity.of(EntityTypeKey.create(Routed.class, "joined"), _ -> Behaviors.empty()));
    }

    static ActorSystem<Void> system(
            ActorSystemSetup setup,
            NodeSettings settings,
            @Nullable ClusterSettings cluster,
            Map<String, String> announced) {
        var bootstrap = BootstrapSetup.create(SystemConfig.of(settings, cluster, announced));
        try {
            return ActorSystem.create(Behaviors.empty(), PekkoNode.SYSTEM, setup.and(bootstrap));
        } catch (RemoteTransportException e) {
            var where = cluster == null ? "127.0.0.1" : cluster.bind() + ":" + cluster.port();
            throw new KontorException(
                    Code.CLUSTER_PORT_TAKEN,
                    "the node cannot listen for other nodes at " + where + ": "
                            + reason(e)
                            + "; stop what listens there, or set KONTOR_CLUSTER_PORT, or KONTOR_CLUSTER_BIND to an address of"
                            + " this machine",
                    e);
        }
    }

    private static String reason(Throwable failure) {
        return failure.getCause() == null ? String.valueOf(failure.getMessage()) : reason(failure.getCause());
    }

    /** Hands any shards over, leaves the cluster and stops the actors. */
    @Override
    public synchronized void close() {
        try (seat;
                clock) {
            if (member != null) {
                leave(member.system());
            }
        }
    }

    // Waits for the shutdown phases, not for the end of the actor system: after a failed TLS handshake, Pekko's
    // transport may never stop. The last phase times out, and by then all shards have been handed over.
    private static void leave(ActorSystem<?> system) {
        var stopped = CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.actorSystemTerminateReason());
        try {
            stopped.toCompletableFuture().get(STOP.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the actor system did not stop within " + STOP.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}
