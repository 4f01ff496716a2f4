package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.slf4j.LoggerFactory;

/** The tables of a store, but those of nouns. Text that is compared or sorted has the collation "C". */
final class Tables {
    /** The version of the tables' layout and of what they hold. */
    static final int FORMAT = 2;

    /** The same tables after the first purge. Versions up to 0.3.0 must refuse them, because a retried step would bring a row back. */
    static final int FORMAT_WITH_PURGES = 3;

    // For a small table whose rows come and go or change all the time. Truncating it would stop the writers for a
    // moment.
    private static final String CHURNS =
            "autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000," + " vacuum_truncate = false";
    // For a large table whose oldest rows are pruned.
    private static final String LOG = "autovacuum_vacuum_scale_factor = 0.05, vacuum_truncate = false";

    private static final String SHARDS = """
            CREATE TABLE {schema}.store(format int NOT NULL, shards int NOT NULL, id uuid NOT NULL);
            CREATE TABLE {schema}.shard(shard int PRIMARY KEY, epoch bigint NOT NULL, commits bigint NOT NULL,
              sequence bigint NOT NULL, written_by bigint NOT NULL) WITH (fillfactor = 20, %1$s);
            CREATE TABLE {schema}.lane(shard int, peer int, taken bigint NOT NULL, sent bigint NOT NULL,
              PRIMARY KEY (shard, peer)) WITH (fillfactor = 60, %1$s);
            CREATE TABLE {schema}.outbox(shard int, peer int, sequence bigint, body text NOT NULL,
              PRIMARY KEY (shard, peer, sequence)) WITH (%1$s);
            CREATE TABLE {schema}.slot(position bigint GENERATED ALWAYS AS IDENTITY, shard int, step int, digest bigint,
              due numeric, kind text COLLATE "C", name text COLLATE "C", type text COLLATE "C", form text COLLATE "C",
              body text NOT NULL, PRIMARY KEY (shard, kind, name, step)) WITH (fillfactor = 80, %1$s);
            CREATE INDEX slot_due ON {schema}.slot(shard, due) WHERE due IS NOT NULL;
            CREATE INDEX slot_wait ON {schema}.slot(type, form, digest) WHERE type IS NOT NULL;
            CREATE INDEX slot_named ON {schema}.slot(kind, name) WHERE kind IN ('EACH', 'SCHEDULE');
            CREATE FUNCTION {schema}.expect(holds boolean) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
              IF NOT holds THEN
                RAISE serialization_failure USING MESSAGE = 'rows are not as a node has assumed; it reads them and tries again';
              END IF;
              RETURN holds;
            END $$""".formatted(CHURNS);

    private static final String MESSAGES = """
            CREATE SEQUENCE {schema}.message_position MINVALUE 0;
            SELECT nextval('{schema}.message_position');
            CREATE TABLE {schema}.message(position bigint PRIMARY KEY, shard int NOT NULL, pending boolean NOT NULL,
              accepted numeric NOT NULL, id text COLLATE "C" NOT NULL, source text COLLATE "C" NOT NULL,
              type text COLLATE "C" NOT NULL, runs text, body text NOT NULL, UNIQUE (id, source)) WITH (%1$s);
            CREATE INDEX message_type ON {schema}.message(type, position);
            CREATE INDEX message_accepted ON {schema}.message(type, accepted, position);
            CREATE INDEX message_pending ON {schema}.message(shard) WHERE pending;
            CREATE TABLE {schema}.run(position bigint GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME {schema}.run_order),
              shard int NOT NULL, is_row boolean NOT NULL, due numeric, id text COLLATE "C" PRIMARY KEY,
              state text COLLATE "C" NOT NULL, rule text COLLATE "C" NOT NULL, source text NOT NULL, message text NOT NULL,
              body text NOT NULL, result text) WITH (%1$s);
            CREATE INDEX run_position ON {schema}.run(position);
            CREATE INDEX run_rule ON {schema}.run(rule, position);
            CREATE INDEX run_state ON {schema}.run(state, position) WHERE state <> 'COMPLETED';
            CREATE INDEX run_due ON {schema}.run(shard, due) INCLUDE (rule) WHERE due IS NOT NULL;
            CREATE INDEX run_rows ON {schema}.run(shard) WHERE is_row AND due IS NOT NULL;
            CREATE TABLE {schema}.step(run text COLLATE "C", step int, body text NOT NULL, PRIMARY KEY (run, step))
              WITH (%1$s)""".formatted(LOG);

    private static final String ENTITIES = """
            CREATE TABLE {schema}.noun(noun int PRIMARY KEY, name text COLLATE "C" NOT NULL UNIQUE, relation text NOT NULL);
            CREATE TABLE {schema}.noun_column(noun int, field text COLLATE "C", kind text NOT NULL, name text NOT NULL,
              filled boolean NOT NULL, added timestamptz, claims text NOT NULL CHECK (claims IN ('NONE', 'BEGUN', 'DONE')),
              PRIMARY KEY (noun, field));
            CREATE TABLE {schema}.event(version bigint, noun int, step int NOT NULL, time numeric NOT NULL,
              id text COLLATE "C", kind text NOT NULL, change text NOT NULL, cause text, run text NOT NULL,
              request text NOT NULL, hash text NOT NULL, PRIMARY KEY (noun, id, version));
            CREATE TABLE {schema}.claim(noun int, field text COLLATE "C", value text COLLATE "C", id text NOT NULL,
              version bigint NOT NULL, PRIMARY KEY (noun, field, value));
            CREATE TABLE {schema}.vector(noun int, id text COLLATE "C", version bigint NOT NULL, vector bytea NOT NULL,
              PRIMARY KEY (noun, id));
            ALTER TABLE {schema}.vector ALTER vector SET STORAGE MAIN""";

    private static final String DOCUMENTS = """
            CREATE TABLE {schema}.document(snapshot boolean, name text COLLATE "C", sequence bigint, time bigint NOT NULL,
              writer text NOT NULL, manifest text NOT NULL, serializer int NOT NULL, type text NOT NULL,
              payload bytea NOT NULL, meta_serializer int, meta_type text, meta bytea, PRIMARY KEY (snapshot, name, sequence));
            CREATE TABLE {schema}.document_name(name text COLLATE "C" PRIMARY KEY, highest bigint NOT NULL)""";

    /** Format 2 adds {@link PackedBodies}. No row is rewritten. */
    private static final String SINCE_2 = """
            ALTER TABLE {schema}.message ADD packed bytea, ALTER body DROP NOT NULL;
            ALTER TABLE {schema}.run ADD packed bytea, ADD steps bytea, ALTER body DROP NOT NULL;
            ALTER TABLE {schema}.step ADD packed bytea, ALTER body DROP NOT NULL""";

    /** The columns for the index of subjects, by table. The defaults mark the rows of earlier versions as not indexed. */
    static final Map<String, String> SUBJECT_COLUMNS =
            Map.of("message", """
            ALTER TABLE {schema}.message ADD IF NOT EXISTS about bigint DEFAULT 0,
              ADD IF NOT EXISTS holders text COLLATE "C" DEFAULT ''""", "run", "ALTER TABLE {schema}.run ADD IF NOT EXISTS row_key bigint DEFAULT 0");

    /** The statements that make an empty store. */
    static final List<String> ALL = List.of(SHARDS, MESSAGES, ENTITIES, DOCUMENTS, PostgresRoster.TABLE, SINCE_2);

    /** The row of the table {@code store}. */
    record Marker(int format, int shards, String id) implements CommitMarks.Origin {
        @Override
        public void requireWhole(Session session) throws SQLException {
            check(session);
            requireRestored(session);
        }

        /** Throws unless the address still leads to this store, on a server that takes writes. Returns true. */
        boolean check(Session session) throws SQLException {
            if (!read(session).id().equals(id)) {
                throw new SQLException("it is not the store that this node has opened", Failures.OTHER_STORE);
            }
            ServerChecks.refuseReadOnly(session);
            return true;
        }
    }

    private Tables() {}

    /** Creates the schema and its tables, or migrates them. Several nodes may do so at once. */
    static Marker create(Database database, int shards) {
        return database.transaction(session -> {
            var checks = new ServerChecks(session, database.settings());
            checks.refuseUnsuitable();
            ServerChecks.refuseReadOnly(session);
            if (!exists(session, database.settings())) {
                lock(session);
                if (!exists(session, database.settings())) {
                    create(session, database.settings(), shards);
                }
            }
            var marker = fitting(session, database.settings(), shards);
            checks.refuseMissingRights();
            if (marker.format() < FORMAT) {
                marker = migrate(session);
            }
            CommitMarks.prepare(session);
            checks.undurable().ifPresent(LoggerFactory.getLogger(Tables.class)::warn);
            return marker;
        });
    }

    private static void create(Session session, PostgresSettings settings, int shards) throws SQLException {
        // IF NOT EXISTS would demand the right to create one.
        if (session.first("SELECT 1 FROM pg_namespace WHERE nspname = ?", _ -> true, settings.schema())
                .isEmpty()) {
            session.update("CREATE SCHEMA {schema}");
        }
        try {
            session.update(String.join(";", ALL));
        } catch (SQLException e) {
            throw Failures.state(e).equals("42P07") ? foreign(e) : e;
        }
        session.update(String.join(";", SUBJECT_COLUMNS.values()));
        for (var index : AddedIndex.ALL) {
            session.update("CREATE INDEX " + index.definition());
        }
        session.update("INSERT INTO {schema}.store VALUES (?, ?, gen_random_uuid())", FORMAT, shards);
        session.update("INSERT INTO {schema}.shard SELECT generate_series(0, ? - 1), 0, 0, 0, 0", shards);
    }

    private static Marker migrate(Session session) throws SQLException {
        lock(session);
        if (read(session).format() < FORMAT) {
            session.update(SINCE_2);
            Adjustments.identifyStore(session);
            session.update("UPDATE {schema}.store SET format = ?", FORMAT);
        }
        return read(session);
    }

    /** Returns the marker of a store that must exist. */
    static Marker require(Database database, int shards) {
        var settings = database.settings();
        return database.read(session -> {
            new ServerChecks(session, settings).refuseUnsuitable();
            if (!exists(session, settings)) {
                throw new KontorException(
                        Code.SCHEMA_OUTDATED,
                        "there is no store in " + settings.place()
                                + "; a node's first start or ./kontor schema makes it");
            }
            var marker = fitting(session, settings, shards);
            if (marker.format() < FORMAT) {
                throw new KontorException(
                        Code.SCHEMA_OUTDATED,
                        settings.place() + " is in format " + marker.format() + ", and this version needs " + FORMAT
                                + "; stop all nodes, then run ./kontor schema");
            }
            return marker;
        });
    }

    private static boolean exists(Session session, PostgresSettings settings) throws SQLException {
        return session.first(
                        "SELECT 1 FROM pg_tables WHERE schemaname = ? AND tablename = 'store'",
                        _ -> true,
                        settings.schema())
                .isPresent();
    }

    private static Marker read(Session session) throws SQLException {
        try {
            return session.first(
                            "SELECT format, shards, id FROM {schema}.store",
                            row -> new Marker(row.getInt(1), row.getInt(2), row.getString(3)))
                    .orElseThrow(() -> new SQLException("its table store is empty", Failures.OTHER_STORE));
        } catch (SQLException e) {
            throw Set.of("42703", "42P01").contains(Failures.state(e)) ? foreign(e) : e;
        }
    }

    private static SQLException foreign(SQLException failure) {
        return new SQLException("its tables are not Kontor's: " + failure.getMessage(), Failures.OTHER_STORE);
    }

    private static Marker fitting(Session session, PostgresSettings settings, int shards) throws SQLException {
        var marker = read(session);
        if (marker.format() > FORMAT_WITH_PURGES) {
            throw new KontorException(
                    Code.NEWER_FORMAT,
                    settings.place() + " is in format " + marker.format() + "; this version reads formats up to "
                            + FORMAT_WITH_PURGES + ". Run the version that wrote it, or a newer one");
        }
        if (marker.shards() != shards) {
            throw new KontorException(
                    Code.OTHER_SHARD_COUNT,
                    settings.place() + " was made with " + marker.shards() + " shards and cannot be opened with "
                            + shards + "; the number is fixed for a store's life. Set kontor.shards = "
                            + marker.shards());
        }
        return marker;
    }

    /** Throws while the tables of a store are being restored. */
    static void requireRestored(Session session) throws SQLException {
        requirePrimaryKeys(
                session,
                "shard",
                "lane",
                "outbox",
                "slot",
                "message",
                "run",
                "step",
                "event",
                "document",
                "member",
                "vector");
    }

    /** Throws unless these tables have their primary keys, which {@code pg_restore} adds when it has loaded the rows. */
    static void requirePrimaryKeys(Session session, String... tables) throws SQLException {
        var lacking = session.first("""
                SELECT name FROM unnest(?::text[]) name
                WHERE NOT EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('{schema}.' || name) AND indisprimary)""", row -> row.getString(1), (Object) tables);
        if (lacking.isPresent()) {
            throw new SQLException(
                    "its table " + lacking.get() + " is missing, or is being restored", Failures.OTHER_STORE);
        }
    }

    /** Waits until no other transaction changes the schema's tables, and keeps them out until this one ends. */
    static void lock(Session session) throws SQLException {
        session.update("SELECT pg_advisory_xact_lock(hashtextextended(?, 0))", "kontor " + session.quotedSchema());
    }
}
