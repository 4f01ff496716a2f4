package kontor.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.InvalidKeyspaceException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Sessions;
import kontor.store.cassandra.entity.EntityPlans;
import kontor.store.cassandra.entity.EntityTables;
import kontor.store.cassandra.entity.UniqueTable;
import kontor.store.cassandra.log.CassandraLog;
import kontor.store.cassandra.shard.ShardTables;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the keyspace and its tables once, and checks them whenever a store is opened. */
final class Schema {
    /** The format of a new store. */
    static final int FORMAT = 1;

    private static final Logger LOG = LoggerFactory.getLogger(Schema.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int LOCK_SECONDS = 300;
    private static final long PAUSE_MILLIS = 500;

    private Schema() {}

    private static List<String> ddl() {
        var all = new ArrayList<String>();
        all.addAll(CassandraLog.ddl());
        all.addAll(CassandraDocuments.ddl());
        all.addAll(UniqueTable.ddl());
        all.addAll(EntityTables.ddl());
        all.addAll(ShardTables.ddl());
        return all;
    }

    /**
     * Opens a session in a store's keyspace, and creates whatever is missing if the settings allow it. Blocks.
     *
     * <p>Refused with KON-3002 for another number of shards, KON-3003 for a newer format, KON-3007 if Cassandra cannot
     * be used, and KON-3016 if something is missing and may not be created.
     */
    static CqlSession open(CassandraSettings settings, int shards) {
        var session = connect(settings);
        try {
            prepare(session, settings, shards);
            return session;
        } catch (DriverException e) {
            session.close();
            throw Cql.failure(e);
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private static CqlSession connect(CassandraSettings settings) {
        try {
            return Sessions.open(settings, settings.keyspace());
        } catch (InvalidKeyspaceException e) {
            if (!settings.createSchema()) {
                throw missing("the keyspace '" + settings.keyspace() + "' does not exist");
            }
            try (var session = Sessions.open(settings, null)) {
                change(
                        session,
                        "CREATE KEYSPACE IF NOT EXISTS " + settings.keyspace() + " WITH replication = "
                                + settings.replication().cql(settings.datacenter()));
            }
            return Sessions.open(settings, settings.keyspace());
        }
    }

    /** Returns the refusal of a store that may not create what it needs. */
    static KontorException missing(String what) {
        return new KontorException(
                Code.SCHEMA_OUTDATED,
                what + ", and this node may not create it. Run `./kontor schema` once, with a role that may change the"
                        + " schema; only in development (KONTOR_ENV=development) does a node create it when it starts");
    }

    private static void prepare(CqlSession session, CassandraSettings settings, int shards) {
        var meta = meta(session, settings);
        if (!meta.containsKey("format")) {
            if (!settings.createSchema()) {
                throw missing("the keyspace '" + settings.keyspace() + "' has no tables of a store");
            }
            Datacenters.refuseSeveral(session, settings);
            meta = createTables(session, settings, shards);
        }
        Datacenters.warning(session, settings)
                .ifPresent(warning -> LOG.warn("{}; {}", warning.found(), warning.advice()));
        check(settings, meta, shards);
        if (settings.createSchema() && !hasIndexOfRuns(session, settings)) {
            change(session, EntityTables.INDEX_OF_RUNS);
        }
    }

    private static boolean hasIndexOfRuns(CqlSession session, CassandraSettings settings) {
        var query =
                "SELECT index_name FROM system_schema.indexes WHERE keyspace_name = ? AND table_name = 'k_event' AND index_name = 'k_event_run'";
        return session.execute(SimpleStatement.newInstance(query, settings.keyspace()))
                        .one()
                != null;
    }

    private static void check(CassandraSettings settings, Map<String, String> meta, int shards) {
        var where = "the keyspace '" + settings.keyspace() + "'";
        int format = Integer.parseInt(meta.getOrDefault("format", "0"));
        if (format > EntityPlans.FORMAT_WITH_PURGES) {
            throw new KontorException(
                    Code.NEWER_FORMAT,
                    where + " is in format " + format + "; this version reads formats up to "
                            + EntityPlans.FORMAT_WITH_PURGES + ". Run the version that wrote it, or a newer one");
        }
        int stored = Integer.parseInt(meta.getOrDefault("shards", "0"));
        if (stored != shards) {
            throw new KontorException(
                    Code.OTHER_SHARD_COUNT,
                    where + " was made with " + stored + " shards and cannot be opened with " + shards
                            + "; the number is fixed for a store's life. Set kontor.shards = " + stored);
        }
    }

    private static Map<String, String> meta(CqlSession session, CassandraSettings settings) {
        var known = session.execute(SimpleStatement.newInstance(
                        "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ? AND table_name = 'k_meta'",
                        settings.keyspace()))
                .one();
        var result = new HashMap<String, String>();
        if (known == null) {
            return result;
        }
        try {
            for (Row row : session.execute("SELECT name, value FROM k_meta")) {
                result.put(row.getString("name"), row.getString("value"));
            }
        } catch (InvalidQueryException e) {
            // Another node is creating the table, which is listed a moment before it can be read.
            LOG.debug("k_meta cannot be read yet", e);
        }
        return result;
    }

    // Under a lock: two nodes that create the same table at once would create it twice.
    private static Map<String, String> createTables(CqlSession session, CassandraSettings settings, int shards) {
        change(session, "CREATE TABLE IF NOT EXISTS k_meta (name text PRIMARY KEY, value text)");
        var token = UUID.randomUUID().toString();
        lock(session, token);
        try {
            var meta = meta(session, settings);
            if (meta.containsKey("format")) {
                return meta;
            }
            LOG.info("creating the tables of the keyspace {}", settings.keyspace());
            change(session, ddl());
            put(session, "shards", Integer.toString(shards));
            put(session, "format", Integer.toString(FORMAT));
            return meta(session, settings);
        } finally {
            conditional(session, "DELETE FROM k_meta WHERE name = 'lock' IF value = ?", token);
        }
    }

    private static void lock(CqlSession session, String token) {
        long until = System.nanoTime() + Duration.ofSeconds(LOCK_SECONDS).toNanos();
        while (!conditional(
                session,
                "INSERT INTO k_meta (name, value) VALUES ('lock', ?) IF NOT EXISTS USING TTL " + LOCK_SECONDS,
                token)) {
            if (System.nanoTime() > until) {
                throw new KontorException(
                        Code.CASSANDRA_UNREACHABLE, "another node has been changing the schema for minutes; try again");
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new KontorException(
                        Code.CASSANDRA_UNREACHABLE, "interrupted while another node changes the schema", e);
            }
        }
    }

    private static void put(CqlSession session, String name, String value) {
        conditional(session, "INSERT INTO k_meta (name, value) VALUES (?, ?) IF NOT EXISTS", name, value);
    }

    private static boolean conditional(CqlSession session, String cql, Object... values) {
        return session.execute(SimpleStatement.newInstance(cql, values)
                        .setIdempotent(false)
                        .setTimeout(TIMEOUT))
                .wasApplied();
    }

    /** Changes the schema, and waits until all nodes have the change. Blocks. */
    static void change(CqlSession session, String ddl) {
        change(session, List.of(ddl));
    }

    private static void change(CqlSession session, List<String> ddl) {
        try {
            new Cql(session).define(ddl).toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Cql.failure(e);
        }
    }
}
