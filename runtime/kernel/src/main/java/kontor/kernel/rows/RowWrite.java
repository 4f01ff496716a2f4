package kontor.kernel.rows;

import java.util.List;
import kontor.kernel.port.Write;
import kontor.kernel.shard.ShardEvent;

/** A write that changes the rows of its shard by itself, as the items of an archive do. It does all its reads first. */
public interface RowWrite extends Write {
    <X extends Exception> void apply(RowAccess<X> rows) throws X;

    /** Returns events for which a store would read the same rows. */
    default List<ShardEvent> reads() {
        return List.of();
    }
}
