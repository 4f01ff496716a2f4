package kontor.store.cassandra.query;

import java.util.concurrent.CompletionStage;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.entity.NounTable;

/**
 * Chooses the write timestamp of an embedding. Any node writes them, so it is made of the entity's version first and the time second:
 * the embedding of an older version has no effect, whenever it arrives.
 *
 * <p>For low versions that lies in the past, where the deletion of a purged row hides it. Such a row gets lifted timestamps, just above
 * that of its creation and so below that of its next purge. Other rows do not, because nodes of 0.3.0 could not overwrite them.
 *
 * @param born the version that has created the entity, and {@code bornAt} its timestamp
 * @param embedded the version of the stored embedding, and {@code embeddedAt} its timestamp; 0 if there is none
 */
record VectorStamp(long born, long bornAt, long embedded, long embeddedAt) {
    private static final int TIME_BITS = 40;
    /** Beyond this version, only the time orders the writes. */
    private static final long MAX_VERSION = 1L << 22;
    /** Leaves room to embed a version again. Writing a version takes longer than this. */
    private static final long MICROS_PER_VERSION = 8;

    static CompletionStage<VectorStamp> read(Cql cql, NounTable table, String id) {
        var query = "SELECT %1$s, writetime(%1$s), %2$s, writetime(%2$s) FROM %3$s WHERE %4$s = ? AND id = ?"
                .formatted(
                        Cql.quoted(NounTable.BORN),
                        Cql.quoted(NounTable.EMBEDDED_VERSION),
                        Cql.quoted(table.relation()),
                        Cql.quoted(NounTable.SLOT));
        return cql.first(query, NounTable.slot(id), id)
                .thenApply(found -> found.map(
                                row -> new VectorStamp(row.getLong(0), row.getLong(1), row.getLong(2), row.getLong(3)))
                        .orElse(new VectorStamp(0, 0, 0, 0)));
    }

    static long usual(long version, long millis) {
        return (Math.min(version, MAX_VERSION) << TIME_BITS) | millis;
    }

    /** Whether a write of this version with its usual timestamp, which came before this read, has wrongly had no effect. */
    boolean hides(long version, long usual) {
        if (embeddedAt == 0) {
            return born > 0 && version >= born;
        }
        return embedded < version || (embedded == version && embeddedAt >> TIME_BITS > usual >> TIME_BITS);
    }

    long lifted(long version) {
        return Math.max(bornAt + MICROS_PER_VERSION * (version - born), embeddedAt + 1);
    }
}
