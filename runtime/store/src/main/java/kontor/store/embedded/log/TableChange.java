package kontor.store.embedded.log;

import kontor.store.embedded.table.WriterTables;
import java.sql.SQLException;

/** A part of a write; the writer carries it out. */
@FunctionalInterface
public interface TableChange {
    void apply(WriterTables tables) throws SQLException;
}
