package kontor.store.postgres;

import kontor.store.sql.Sql;

/**
 * An update or deletion of the rows with given keys, whose plan does not depend on statistics. As a plain join, a planner that believes the
 * table to be empty would read all of it. Here a subquery that it cannot reorder looks up each key, and the change goes to the addresses
 * that were found.
 *
 * <p>A row that another transaction changes in between may be skipped. The caller must therefore count the rows, or hold a lock that keeps
 * such changes out. It needs {@link Batch#SETTINGS} or {@link Session#UNSORTED}.
 *
 * @param table the table, which the statement calls {@code t}
 * @param keys the rows {@code u}
 * @param lookup what follows {@code WHERE} to find the rows {@code t} for one of {@code u} in an index
 */
record KeyedChange(String table, Unnest keys, String lookup) {
    Sql delete() {
        return Sql.of("DELETE FROM " + table + " t USING ", found(""), " WHERE t.ctid = u._address");
    }

    /** Returns the update of those rows that also meet a condition, which no index may serve. It is checked on a row's newest version. */
    Sql update(String assignments, String condition) {
        return Sql.of(
                "UPDATE " + table + " t SET " + assignments + " FROM ",
                found(""),
                " WHERE t.ctid = u._address AND " + condition);
    }

    /** Returns a query that locks the rows for a later statement. */
    Sql lock() {
        return Sql.of("SELECT FROM ", found(" FOR UPDATE"));
    }

    private Sql found(String locking) {
        return Sql.of(
                "(SELECT u.*, f._address FROM ",
                keys.sql(),
                ", LATERAL (SELECT ctid AS _address FROM " + table + " t WHERE " + lookup + " OFFSET 0" + locking
                        + ") f) u");
    }
}
