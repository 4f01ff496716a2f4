package kontor.store.embedded.log;

import java.sql.SQLException;
import kontor.store.embedded.table.WriterTables;

/** A part of a write, which is applied on the writer's thread. */
@FunctionalInterface
public interface TableChange {
    void apply(WriterTables tables) throws SQLException;
}
