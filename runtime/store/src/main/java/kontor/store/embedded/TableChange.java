package kontor.store.embedded;

import java.sql.SQLException;

/** A part of a write; the writer carries it out. */
@FunctionalInterface
interface TableChange {
    void apply(WriterTables tables) throws SQLException;
}
