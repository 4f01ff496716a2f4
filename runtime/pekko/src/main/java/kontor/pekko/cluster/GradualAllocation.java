package kontor.pekko.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.pekko.cluster.NodeReports.Phase;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.sharding.ShardCoordinator;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ActorSystemDependentAllocationStrategy;
import org.apache.pekko.util.Version;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Map;
import scala.collection.immutable.Set;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Places shards on the nodes that are ready for them, and moves few at a time while the cluster is busy. A node that has just started has a
 * tenth of its later capacity, and every caller soon waits for one of its shards. Pekko's strategy chooses among the nodes that remain.
 *
 * <p>The coordinator asks for moves once a second. The shards of a dead node have no home, and are placed at once.
 */
public final class GradualAllocation implements ActorSystemDependentAllocationStrategy {
    /** A joining node gets this fraction of all shards in each second, which gives its JIT compilers about a minute. */
    private static final int JOINING_DIVISOR = 128;

    /** A leaving node gives this fraction of all shards away in each second, so that it has none before {@link NodeReporter#handOver} gives up. */
    private static final int LEAVING_DIVISOR = 20;

    private final int shards;
    private final NodeReports reports;
    private final Cluster cluster;
    private final ActorSystemDependentAllocationStrategy leastShards;

    public GradualAllocation(ActorSystem system, int shards, NodeReports reports) {
        this.shards = shards;
        this.reports = reports;
        this.cluster = Cluster.get(system);
        var limits = system.settings().config().getConfig("pekko.cluster.sharding.least-shard-allocation-strategy");
        this.leastShards = (ActorSystemDependentAllocationStrategy) ShardCoordinator.leastShardAllocationStrategy(
                limits.getInt("rebalance-absolute-limit"), limits.getDouble("rebalance-relative-limit"));
    }

    @Override
    public void start(ActorSystem system) {
        leastShards.start(system);
    }

    @Override
    public Future<ActorRef> allocateShard(ActorRef requester, String shard, Map<ActorRef, IndexedSeq<String>> regions) {
        var ready = in(Phase.READY, regions);
        return leastShards.allocateShard(requester, shard, ready.isEmpty() ? regions : ready);
    }

    @Override
    public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> regions, Set<String> moving) {
        var ready = in(Phase.READY, regions);
        var leaving = in(Phase.LEAVING, regions);
        // A move needs the consent of every node, and its shard has no home until then.
        if (ready.isEmpty() || !cluster.state().getUnreachable().isEmpty()) {
            return Future.successful(first(0, Stream.empty()));
        }
        if (!leaving.isEmpty()) {
            var staying = CollectionConverters.asJava(leaving).values().stream()
                    .flatMap(own -> CollectionConverters.asJava(own).stream())
                    .filter(shard -> !moving.contains(shard));
            return Future.successful(first(Math.ceilDiv(shards, LEAVING_DIVISOR) - moving.size(), staying));
        }
        int most = reports.isAnyBusy() ? Math.ceilDiv(shards, JOINING_DIVISOR) : shards;
        var forNewer = reports.isAnyBusy() && moving.isEmpty() ? forNewestVersion(ready) : List.<String>of();
        if (!forNewer.isEmpty()) {
            return Future.successful(first(most, forNewer.stream()));
        }
        return leastShards
                .rebalance(ready, moving)
                .map(
                        chosen -> first(most, CollectionConverters.asJava(chosen).stream()),
                        cluster.system().dispatcher());
    }

    /**
     * Returns shards of the fullest node of an older application version, while a node of the newest has less than its share. Pekko moves
     * none during such a deployment, so the new node would still be cold when the next one stops. It places them on the newest version.
     */
    private List<String> forNewestVersion(Map<ActorRef, IndexedSeq<String>> ready) {
        var byVersion = new TreeMap<Version, List<IndexedSeq<String>>>();
        CollectionConverters.asJava(ready).forEach((region, own) -> {
            var member = memberOf(region);
            if (member != null) {
                byVersion
                        .computeIfAbsent(member.appVersion(), _ -> new ArrayList<>())
                        .add(own);
            }
        });
        var newest = byVersion.pollLastEntry();
        if (newest == null || newest.getValue().stream().allMatch(own -> own.size() >= shards / ready.size())) {
            return List.of();
        }
        return byVersion.values().stream()
                .flatMap(List::stream)
                .max(Comparator.comparingInt(IndexedSeq::size))
                .<List<String>>map(CollectionConverters::asJava)
                .orElse(List.of());
    }

    private static Set<String> first(int count, Stream<String> shards) {
        return CollectionConverters.asScala(shards.limit(Math.max(0, count)).toList())
                .toSet();
    }

    private Map<ActorRef, IndexedSeq<String>> in(Phase phase, Map<ActorRef, IndexedSeq<String>> regions) {
        var found = new HashMap<>(CollectionConverters.asJava(regions));
        found.keySet().removeIf(region -> phaseOf(region) != phase);
        return Map.from(CollectionConverters.asScala(found));
    }

    private Phase phaseOf(ActorRef region) {
        var member = memberOf(region);
        return member == null ? Phase.UNREADY : reports.phaseOf(member);
    }

    private @Nullable Member memberOf(ActorRef region) {
        var address = region.path().address().hasLocalScope()
                ? cluster.selfAddress()
                : region.path().address();
        return Membership.memberAt(cluster.state(), address);
    }
}
