package kontor.kernel.port;

import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.shard.ShardRecord;

/**
 * What is written atomically: a {@link kontor.kernel.shard.ShardRecord}, or a {@link kontor.kernel.entity.Stored}. (Not
 * sealed only because Java wants a sealed type's parts in one package.)
 */
public interface Write {
    /** The writes of entities in a write, in order. */
    static List<Stored> entitiesOf(Write write) {
        return switch (write) {
            case Stored stored -> List.of(stored);
            case ShardRecord record -> record.entities();
            default -> List.of();
        };
    }
}
