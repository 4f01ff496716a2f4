package kontor.store.embedded;

import java.sql.SQLException;

/** A part of a write; the writer carries it out. */
@FunctionalInterface
interface Change {
    void apply(Tables tables) throws SQLException;
}
