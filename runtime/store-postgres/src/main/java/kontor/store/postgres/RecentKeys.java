package kontor.store.postgres;

import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import kontor.store.spi.KeyFile;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process's last changes to keys that have a database of their own. If that database loses them, the store still has the values that
 * they encrypt, so they are written again.
 */
final class RecentKeys implements CommitMarks.Origin {
    private static final Logger LOG = LoggerFactory.getLogger(RecentKeys.class);
    private static final int MOST = 20_000;

    /** A database, and the next transaction of its server. */
    private record Moment(long database, long transaction) {
        static Moment of(Session session) throws SQLException {
            return session.first(
                            "SELECT oid, " + CommitMark.NEXT + " FROM pg_database WHERE datname = current_database()",
                            row -> new Moment(row.getLong(1), row.getLong(2)))
                    .orElseThrow();
        }

        boolean isBefore(Moment other) {
            return database == other.database && transaction < other.transaction;
        }
    }

    private final String schema;
    private final LinkedHashMap<KeyFile, byte[]> changes = new LinkedHashMap<>();
    private volatile byte @Nullable [] root;
    private volatile @Nullable Moment opened;

    RecentKeys(String schema) {
        this.schema = schema;
    }

    /** Notes a moment at which the tables exist. */
    void opened(Session session) throws SQLException {
        opened = Moment.of(session);
    }

    /** Notes the root that encrypts the keys. */
    void root(byte[] stored) {
        root = stored;
    }

    synchronized void add(KeyFile file, byte[] content) {
        changes.put(file, content);
        if (changes.size() > MOST) {
            changes.pollFirstEntry();
        }
    }

    /** Drops keys that are destroyed. */
    synchronized void drop(Collection<String> names) {
        names.forEach(name -> changes.remove(KeyFile.key(name)));
    }

    private synchronized Map<KeyFile, byte[]> changes() {
        return Map.copyOf(changes);
    }

    // Missing tables are about to be restored, unless the database has gone back to before they were created.
    @Override
    public void requireWhole(Session session) throws SQLException {
        var first = opened;
        if (first == null
                || KeyTables.exist(session, schema)
                || !Moment.of(session).isBefore(first)) {
            Tables.requirePrimaryKeys(session, "person_keys", "person_keys_links", "person_keys_root");
        }
    }

    @Override
    public void salvage(Session session) throws SQLException {
        var own = root;
        if (own != null && Database.transaction(session, _ -> write(session, own))) {
            LOG.warn("the keys, links and erasures that this node has written most recently are stored again");
        }
    }

    private boolean write(Session session, byte[] own) throws SQLException {
        KeyTables.create(session, schema);
        session.update(
                "INSERT INTO {schema}.person_keys_root VALUES (true, ?, ?) ON CONFLICT DO NOTHING",
                KeyTables.FORMAT,
                own);
        if (!isSameRoot(session, own)) {
            return false;
        }
        var keys = new Unnest("name text, key bytea");
        var tombstones = new Unnest("name text");
        var links = new Unnest("person text, message text");
        changes().forEach((file, content) -> {
            switch (file.kind()) {
                case KEY -> keys.add(file.name(), content);
                case TOMBSTONE -> tombstones.add(file.name());
                case LINK -> links.add(file.name(), file.message());
            }
        });
        session.update(Sql.of(
                "INSERT INTO {schema}.person_keys SELECT * FROM ",
                keys.sql(),
                " ON CONFLICT DO NOTHING;",
                "INSERT INTO {schema}.person_keys SELECT name, NULL FROM ",
                tombstones.sql(),
                " ON CONFLICT (name) DO UPDATE SET key = NULL;",
                "INSERT INTO {schema}.person_keys_links SELECT * FROM ",
                links.sql(),
                " ON CONFLICT DO NOTHING"));
        return true;
    }

    // The address may lead to the keys of another store.
    private static boolean isSameRoot(Session session, byte[] own) throws SQLException {
        return session.first("SELECT FROM {schema}.person_keys_root WHERE root = ?", _ -> true, (Object) own)
                .isPresent();
    }
}
