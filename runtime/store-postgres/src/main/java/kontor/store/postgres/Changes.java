package kontor.store.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kontor.store.sql.Sql;

/**
 * The rows that a batch changes, each once however many writes touch it, and the statements that do so: one for each table and kind of
 * change. A statement fails the transaction if the store is not as the batch has assumed.
 */
final class Changes {
    final LogChanges log;
    final EntityChanges entities = new EntityChanges();
    final SlotChanges slots = new SlotChanges();

    private final List<Sql> statements = new ArrayList<>();
    private long rows;

    Changes(PackedBodies bodies, boolean withSubjects) {
        log = new LogChanges(bodies, withSubjects);
    }

    /** Returns a statement that fails with a serialization failure unless a change affects so many rows. */
    static Sql exactly(int rows, Sql change) {
        return Sql.of(
                "WITH changed AS (",
                change,
                " RETURNING 1) SELECT {schema}.expect(count(*) = ",
                Sql.value(rows),
                ") FROM changed");
    }

    List<Sql> statements(Set<String> assumedRuns) {
        log.addTo(this, assumedRuns);
        entities.addTo(this);
        slots.addTo(this);
        return statements;
    }

    /** Adds a statement about some rows, unless there are none. */
    void add(String before, Unnest some, String after) {
        if (some.size() > 0) {
            add(some.size(), Sql.of(before, some.sql(), after));
        }
    }

    /** Adds the deletion of some rows, unless there are none. The fence keeps other changes of a shard's rows out. */
    void delete(String table, Unnest keys, String lookup) {
        if (keys.size() > 0) {
            add(keys.size(), new KeyedChange(table, keys, lookup).delete());
        }
    }

    /** Adds an update that must find each of some rows, unless there are none. */
    void update(KeyedChange rows, String assignments, String condition) {
        int count = rows.keys().size();
        if (count > 0) {
            add(count, exactly(count, rows.update(assignments, condition)));
        }
    }

    void add(int changed, Sql statement) {
        rows += changed;
        statements.add(statement);
    }

    /** Returns the number of rows in the statements. */
    long rows() {
        return rows;
    }
}
