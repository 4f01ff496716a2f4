package kontor.kernel.port;

import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.shard.ShardRecord;

/**
 * An atomic write: a {@link kontor.kernel.shard.ShardRecord} or a {@link kontor.kernel.entity.Stored}. The interface is
 * not sealed only because Java would require both types to be in its package.
 */
public interface Write {
    /** Returns the entity writes that a write contains, in order. */
    static List<Stored> entitiesOf(Write write) {
        return switch (write) {
            case Stored stored -> List.of(stored);
            case ShardRecord record -> record.entities();
            default -> write.entities();
        };
    }

    /** Returns the entity writes in a write of another type than those two. */
    default List<Stored> entities() {
        return List.of();
    }

    /** Returns the approximate bytes of a write of another type than those two. */
    default long estimatedBytes() {
        throw new IllegalArgumentException("not a write of this store: " + getClass());
    }
}
