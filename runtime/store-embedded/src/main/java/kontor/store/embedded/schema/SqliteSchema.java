package kontor.store.embedded.schema;

import java.sql.SQLException;
import java.util.List;
import kontor.kernel.message.SubjectKeys;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.sqlite.SqlConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The store's own tables and their migrations. Their names begin with {@code k_}; a noun's table is named after the noun. */
public final class SqliteSchema {
    private static final Logger LOG = LoggerFactory.getLogger(SqliteSchema.class);
    /** The version of the tables' format. A store in a newer format is not opened. */
    static final int FORMAT = 10;
    /** The entry of a copy that says when it was made. */
    public static final String COPIED = "copied";
    /** How many positions one row of {@code k_block} covers. */
    public static final int BLOCK_SIZE = 4096;
    /** The number of versions between two rows of {@code k_mark}, the sparse index of an entity's history. */
    public static final int MARK_INTERVAL = 64;

    /** The states of runs that are executing or could be. */
    public static final String AWAKE = "('running', 'blocked')";
    /** The states that people filter runs by, and that few runs are in. */
    public static final String NOTABLE = anyState("sleeping", "waiting", "blocked", "retrying", "failed", "cancelled");

    /** The states of runs that are unloaded until a time or a message. */
    public static final String ASLEEP = anyState("sleeping", "waiting", "retrying");

    /** Format 2 adds the claims of unique values, and embeddings. */
    private static final List<String> SINCE_2 = List.of(
            """
            CREATE TABLE k_unique(noun INTEGER NOT NULL, field TEXT NOT NULL, value TEXT NOT NULL, id TEXT NOT NULL,
              version INTEGER NOT NULL, PRIMARY KEY(noun, field, value)) WITHOUT ROWID""",
            // Little-endian floats. The table has a rowid, because rows this long would otherwise make a deep tree.
            """
            CREATE TABLE k_vector(noun INTEGER NOT NULL, entity INTEGER NOT NULL, version INTEGER NOT NULL,
              vector BLOB NOT NULL, PRIMARY KEY(noun, entity))""");

    private static final List<String> TABLES = List.of(
            "CREATE TABLE k_meta(name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID",
            "CREATE TABLE k_shard(shard INTEGER PRIMARY KEY, sequence INTEGER NOT NULL, epoch INTEGER NOT NULL)",
            """
            CREATE TABLE k_message(position INTEGER PRIMARY KEY, source TEXT NOT NULL, id TEXT NOT NULL,
              type TEXT NOT NULL, subject TEXT NOT NULL, shard INTEGER NOT NULL, time INTEGER NOT NULL,
              accepted INTEGER NOT NULL, data TEXT NOT NULL, hash TEXT NOT NULL, cause TEXT, depth INTEGER NOT NULL,
              reply TEXT, pending INTEGER, first_run INTEGER, runs INTEGER)""",
            "CREATE UNIQUE INDEX k_message_identity ON k_message(id, source)",
            "CREATE INDEX k_message_type ON k_message(type)",
            "CREATE INDEX k_message_pending ON k_message(shard) WHERE pending IS NOT NULL",
            // The latest time in each block of positions, so that a search by time can skip earlier blocks.
            "CREATE TABLE k_block(block INTEGER PRIMARY KEY, latest INTEGER NOT NULL)",
            """
            CREATE TABLE k_run(run INTEGER PRIMARY KEY, id TEXT NOT NULL, shard INTEGER NOT NULL, rule TEXT NOT NULL,
              message INTEGER NOT NULL, origin TEXT, row TEXT, state TEXT NOT NULL, attempts INTEGER NOT NULL,
              fingerprint TEXT NOT NULL, started INTEGER NOT NULL, ended INTEGER, wake INTEGER, error TEXT,
              result TEXT)""",
            "CREATE UNIQUE INDEX k_run_id ON k_run(id)",
            "CREATE INDEX k_run_rule ON k_run(rule)",
            "CREATE INDEX k_run_awake ON k_run(shard) WHERE state IN " + AWAKE,
            "CREATE INDEX k_run_rows ON k_run(shard, message) WHERE row IS NOT NULL AND ended IS NULL",
            "CREATE TABLE k_open(rule TEXT PRIMARY KEY, runs INTEGER NOT NULL) WITHOUT ROWID",
            """
            CREATE TABLE k_step(run INTEGER NOT NULL, step INTEGER NOT NULL, kind TEXT NOT NULL, target TEXT NOT NULL,
              hash TEXT NOT NULL, request TEXT NOT NULL, outcome TEXT, started INTEGER NOT NULL, ended INTEGER,
              attempts INTEGER NOT NULL, PRIMARY KEY(run, step)) WITHOUT ROWID""",
            """
            CREATE TABLE k_outbox(shard INTEGER NOT NULL, peer INTEGER NOT NULL, sequence INTEGER NOT NULL,
              envelope TEXT NOT NULL, PRIMARY KEY(shard, peer, sequence)) WITHOUT ROWID""",
            """
            CREATE TABLE k_lane(shard INTEGER NOT NULL, peer INTEGER NOT NULL, delivered INTEGER NOT NULL,
              taken INTEGER NOT NULL, PRIMARY KEY(shard, peer)) WITHOUT ROWID""",
            """
            CREATE TABLE k_delayed(row INTEGER PRIMARY KEY, shard INTEGER NOT NULL, id TEXT NOT NULL,
              due INTEGER NOT NULL, message TEXT NOT NULL)""",
            "CREATE UNIQUE INDEX k_delayed_id ON k_delayed(id, shard)",
            "CREATE INDEX k_delayed_due ON k_delayed(shard, due)",
            """
            CREATE TABLE k_wait(run INTEGER NOT NULL, step INTEGER NOT NULL, shard INTEGER NOT NULL, type TEXT NOT NULL,
              equals TEXT NOT NULL, since INTEGER NOT NULL, PRIMARY KEY(run, step)) WITHOUT ROWID""",
            "CREATE INDEX k_wait_shard ON k_wait(shard)",
            """
            CREATE TABLE k_each(run INTEGER NOT NULL, step INTEGER NOT NULL, shard INTEGER NOT NULL,
              state TEXT NOT NULL, PRIMARY KEY(run, step)) WITHOUT ROWID""",
            "CREATE INDEX k_each_shard ON k_each(shard)",
            """
            CREATE TABLE k_schedule(rule TEXT PRIMARY KEY, shard INTEGER NOT NULL, last_tick INTEGER,
              last_run TEXT, paused INTEGER NOT NULL) WITHOUT ROWID""",
            """
            CREATE TABLE k_tick(rule TEXT NOT NULL, tick INTEGER NOT NULL, run TEXT,
              PRIMARY KEY(rule, tick)) WITHOUT ROWID""",
            "CREATE TABLE k_noun(noun INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE, relation TEXT NOT NULL UNIQUE)",
            """
            CREATE TABLE k_column(noun INTEGER NOT NULL, field TEXT NOT NULL, kind TEXT NOT NULL, name TEXT NOT NULL,
              PRIMARY KEY(noun, field)) WITHOUT ROWID""",
            // Each event points to its entity's previous event, so no index grows with the history.
            """
            CREATE TABLE k_event(event INTEGER PRIMARY KEY, noun INTEGER NOT NULL, entity INTEGER NOT NULL,
              version INTEGER NOT NULL, time INTEGER NOT NULL, kind TEXT NOT NULL, change TEXT NOT NULL, cause TEXT,
              run TEXT NOT NULL, step INTEGER NOT NULL, request TEXT NOT NULL, hash TEXT NOT NULL,
              previous INTEGER)""",
            // Every 64th version, so that a page of a long history is found without walking all of it.
            """
            CREATE TABLE k_mark(noun INTEGER NOT NULL, entity INTEGER NOT NULL, version INTEGER NOT NULL,
              event INTEGER NOT NULL, PRIMARY KEY(noun, entity, version)) WITHOUT ROWID""",
            // The plain journal.
            """
            CREATE TABLE k_journal(actor TEXT NOT NULL, sequence INTEGER NOT NULL, time INTEGER NOT NULL,
              writer TEXT NOT NULL, manifest TEXT NOT NULL, serializer INTEGER NOT NULL, type TEXT NOT NULL,
              payload BLOB NOT NULL, meta_serializer INTEGER, meta_type TEXT, meta BLOB,
              PRIMARY KEY(actor, sequence)) WITHOUT ROWID""",
            "CREATE TABLE k_actor(actor TEXT PRIMARY KEY, highest INTEGER NOT NULL) WITHOUT ROWID",
            """
            CREATE TABLE k_snapshot(actor TEXT NOT NULL, sequence INTEGER NOT NULL, time INTEGER NOT NULL,
              serializer INTEGER NOT NULL, type TEXT NOT NULL, payload BLOB NOT NULL, meta_serializer INTEGER,
              meta_type TEXT, meta BLOB, PRIMARY KEY(actor, sequence)) WITHOUT ROWID""");

    private SqliteSchema() {}

    /** Creates the tables of a new store, or migrates an older store to the current format. */
    public static void prepare(SqlConnection db, int shards, String file) throws SQLException {
        if (db.number("SELECT count(*) FROM sqlite_schema WHERE name = 'k_meta'") == 0) {
            createAll(db, TABLES);
            createAll(db, SINCE_2);
            since3(db);
            since4(db);
            since5(db);
            since6(db);
            since7(db);
            since8(db);
            since9(db);
            since10(db);
            putMeta(db, "format", Integer.toString(FORMAT));
            putMeta(db, "shards", Integer.toString(shards));
            return;
        }
        int format = Integer.parseInt(getMeta(db, "format"));
        if (format > FORMAT) {
            throw new KontorException(
                    Code.NEWER_FORMAT,
                    file + " is in format " + format + "; this version reads formats up to " + FORMAT
                            + ". Run the version that wrote it, or a newer one");
        }
        int stored = Integer.parseInt(getMeta(db, "shards"));
        if (stored != shards) {
            throw new KontorException(
                    Code.OTHER_SHARD_COUNT,
                    file + " was made with " + stored + " shards and cannot be opened with " + shards
                            + "; the number is fixed for a store's life. Set kontor.shards = " + stored);
        }
        if (format < FORMAT) {
            LOG.info("{} is migrated from format {} to format {}", file, format, FORMAT);
            if (format < 2) {
                createAll(db, SINCE_2);
            }
            since3(db);
            since4(db);
            if (format < 5) {
                since5(db);
            }
            since6(db);
            since7(db);
            since8(db);
            since9(db);
            since10(db);
            putMeta(db, "format", Integer.toString(FORMAT));
        }
    }

    /** Format 3 adds operators' actions on runs and schedules, the index of refused runs, and a schedule's times. */
    private static void since3(SqlConnection db) throws SQLException {
        addColumn(db, "k_run", "operations", "TEXT");
        addColumn(db, "k_schedule", "operations", "TEXT");
        addColumn(db, "k_schedule", "times", "TEXT");
        addColumn(db, "k_schedule", "skipped", "INTEGER NOT NULL DEFAULT 0");
        db.exec("CREATE INDEX IF NOT EXISTS k_run_refused ON k_run(run) WHERE state = 'refused'");
    }

    /** Format 4 adds a run's release, and suffixes in the kinds of columns. */
    private static void since4(SqlConnection db) throws SQLException {
        addColumn(db, "k_run", "follows", "TEXT");
    }

    /** Format 5 adds the store's own log, and cheaper conditions for two indexes. */
    private static void since5(SqlConnection db) throws SQLException {
        createAll(
                db,
                List.of(
                        "DROP INDEX IF EXISTS k_run_asleep",
                        "CREATE INDEX k_run_asleep ON k_run(shard, wake) WHERE " + ASLEEP,
                        "DROP INDEX IF EXISTS k_run_state",
                        "CREATE INDEX k_run_state ON k_run(state) WHERE " + NOTABLE));
    }

    /** Format 6 adds the queues of flow control. Statements in a log of format 5 still apply. */
    private static void since6(SqlConnection db) throws SQLException {
        db.exec(
                "CREATE TABLE IF NOT EXISTS k_flow(shard INTEGER NOT NULL, name TEXT NOT NULL, row TEXT NOT NULL, PRIMARY KEY(shard, name))");
    }

    /** Format 7 adds the addresses of waits, which each shard fills in when it starts. Statements in an older log still apply. */
    private static void since7(SqlConnection db) throws SQLException {
        addColumn(db, "k_wait", "form", "TEXT");
        addColumn(db, "k_wait", "digest", "INTEGER");
        db.exec("DROP INDEX IF EXISTS k_wait_type");
        db.exec("CREATE INDEX IF NOT EXISTS k_wait_address ON k_wait(type, form, digest)");
    }

    /**
     * Format 8 adds a run's packed steps, and the event that a message is derived from. Some text columns may hold {@linkplain PackedColumns blobs}.
     * Older rows are read as they are, and statements in an older log still apply.
     */
    private static void since8(SqlConnection db) throws SQLException {
        addColumn(db, "k_run", "steps", "BLOB");
        addColumn(db, "k_message", "event", "INTEGER");
    }

    /** Format 9 adds the indexes of subjects, steps and the states of rules. Older messages, also those in an older log, get the defaults until the start has indexed them. */
    private static void since9(SqlConnection db) throws SQLException {
        addColumn(db, "k_message", "about", "INTEGER DEFAULT " + SubjectKeys.UNKNOWN);
        addColumn(db, "k_message", "holders", "TEXT DEFAULT ''");
        var indexes = List.of(
                "k_message_about ON k_message(about) WHERE about IS NOT NULL",
                "k_message_holders ON k_message(type, holders)",
                "k_run_row ON k_run(row, message) WHERE row IS NOT NULL",
                "k_run_rule_state ON k_run(rule, state) WHERE " + NOTABLE,
                // Most entities have a short history, and pay nothing.
                "k_event_step ON k_event(run, step) WHERE version > " + MARK_INTERVAL);
        boolean hasMessages = db.number("SELECT max(position) FROM k_message") > 0;
        for (int i = 0; i < indexes.size(); i++) {
            if (hasMessages) {
                LOG.info("building index {} of {} of format 9", i + 1, indexes.size());
            }
            db.exec("CREATE INDEX IF NOT EXISTS " + indexes.get(i));
        }
    }

    /** Format 10 adds what tells a queued run from one that executes. Statements in an older log still apply. */
    private static void since10(SqlConnection db) throws SQLException {
        addColumn(db, "k_run", "queued", "TEXT");
    }

    // For an IN with more than two values, SQLite would build a table at each write of a row.
    private static String anyState(String... states) {
        return "(state = '" + String.join("' OR state = '", states) + "')";
    }

    private static void addColumn(SqlConnection db, String table, String name, String type) throws SQLException {
        if (db.number("SELECT count(*) FROM pragma_table_info('" + table + "') WHERE name = '" + name + "'") == 0) {
            db.exec("ALTER TABLE " + table + " ADD COLUMN " + name + " " + type);
        }
    }

    private static void createAll(SqlConnection db, List<String> tables) throws SQLException {
        for (var table : tables) {
            db.exec(table);
        }
    }

    public static String getMeta(SqlConnection db, String name) throws SQLException {
        return db.first("SELECT value FROM k_meta WHERE name = ?", row -> row.getString(1), name)
                .orElse("");
    }

    public static void putMeta(SqlConnection db, String name, String value) throws SQLException {
        db.update("INSERT OR REPLACE INTO k_meta(name, value) VALUES(?, ?)", name, value);
    }

    /** Returns whether the store was last closed cleanly. */
    public static boolean isClean(SqlConnection db) throws SQLException {
        return getMeta(db, "clean").equals("yes");
    }

    public static void putClean(SqlConnection db, boolean clean) throws SQLException {
        putMeta(db, "clean", clean ? "yes" : "no");
    }
}
