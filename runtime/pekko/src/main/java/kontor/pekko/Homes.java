package kontor.pekko;

import java.util.Map;
import org.apache.pekko.actor.Address;
import org.jspecify.annotations.Nullable;

/** The nodes on which the shards were last seen, up to a few seconds ago. Nothing is routed by it. */
final class Homes {
    private volatile Map<Integer, Address> seen = Map.of();

    void set(Map<Integer, Address> homes) {
        seen = Map.copyOf(homes);
    }

    /** Returns a shard's node, or null if no node has reported the shard. */
    @Nullable
    Address of(int shard) {
        return seen.get(shard);
    }
}
