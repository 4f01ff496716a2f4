package kontor.pekko.cluster;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import kontor.pekko.Routed;
import kontor.pekko.node.NodeContext;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.GetClusterShardingStats;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.jspecify.annotations.Nullable;

/**
 * Checks that this node can reach the shards, wherever they are: all of them once at startup, then one per second in turn. Every
 * few seconds it also finds out which node has which shards.
 */
public final class ShardProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Longer than a failover: the shards of a node that died may fail to answer without this node being at fault. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(20);

    private static final int STATS_EVERY = 5;

    private final NodeContext node;
    private final Membership membership;
    private final EntityTypeKey<Routed> key;
    private final BitSet answered = new BitSet();
    private long lastAnswer = System.nanoTime();
    private int turn;

    public ShardProbe(NodeContext node, Membership membership, EntityTypeKey<Routed> key) {
        this.node = node;
        this.membership = membership;
        this.key = key;
    }

    /** To be called every second. */
    public void probe() {
        var shards = node.settings().shards();
        var missing = missing();
        if (missing.isEmpty()) {
            turn++;
            probe(turn % shards);
        } else {
            missing.stream().forEach(this::probe);
        }
        if (turn % STATS_EVERY == 0) {
            stats();
        }
    }

    private synchronized BitSet missing() {
        var missing = new BitSet();
        missing.set(0, node.settings().shards());
        missing.andNot(answered);
        return missing;
    }

    private void probe(int shard) {
        ping(node.system(), node.region(), shard).thenAccept(_ -> answered(shard));
    }

    /** Completes when a shard is up, wherever it is. Fails after a few seconds. */
    public static CompletionStage<Boolean> ping(ActorSystem<?> system, ActorRef<Routed> region, int shard) {
        return AskPattern.ask(region, replyTo -> new Routed.Ping(shard, replyTo), TIMEOUT, system.scheduler());
    }

    private synchronized void answered(int shard) {
        answered.set(shard);
        lastAnswer = System.nanoTime();
    }

    /** Returns the problem, or null if the shards answer. */
    public synchronized @Nullable String trouble() {
        var shards = node.settings().shards();
        if (answered.cardinality() < shards) {
            return answered.cardinality() + " of " + shards + " shards have answered";
        }
        var silent = Duration.ofNanos(System.nanoTime() - lastAnswer);
        return silent.compareTo(MAX_SILENCE) > 0 ? "no shard has answered for " + silent.toSeconds() + " s" : null;
    }

    private void stats() {
        long began = System.nanoTime();
        AskPattern.<GetClusterShardingStats, ShardRegion.ClusterShardingStats>ask(
                        ClusterSharding.get(node.system()).shardState().narrow(),
                        replyTo -> new GetClusterShardingStats(key, TIMEOUT, replyTo),
                        TIMEOUT,
                        node.system().scheduler())
                .thenAccept(stats -> {
                    Map<Address, Integer> counts = new TreeMap<>(java.util.Comparator.comparing(Address::toString));
                    var homes = new HashMap<Integer, Address>();
                    stats.getRegions().forEach((address, region) -> {
                        counts.put(address, region.getStats().size());
                        region.getStats().keySet().forEach(shard -> homes.put(Integer.valueOf(shard), address));
                    });
                    node.homes().counted(homes, began);
                    membership.setShardCounts(counts);
                });
    }
}
