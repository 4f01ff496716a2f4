package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static kontor.testkit.contract.StoreFixtures.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kontor.kernel.backend.ListRows.MessageScan;
import kontor.kernel.backend.SubjectRows.Selection;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.SubjectKeys;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.sql.Sql;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A commit finds its rows by their keys, whatever PostgreSQL believes about the sizes of the tables. */
@Tag("slow")
final class CommitPlansTest {
    private static final int ROWS = 20_000;
    private static final int SHARD = 1;

    /** Far fewer than any table or index has, and more than the lookups of one commit need. */
    private static final int MOST_VISITS = 50;

    /** For each table, a row that no write of the test touches, from the number {@code n}. */
    private static final String OTHER_ROWS = """
            INSERT INTO {schema}.shard SELECT 100 + n, 0, 0, 0, 0 FROM numbers;
            INSERT INTO {schema}.lane SELECT 100 + n, 0, 0, 0 FROM numbers;
            INSERT INTO {schema}.outbox SELECT 1, 100 + n % 7, n, '{}' FROM numbers;
            INSERT INTO {schema}.slot(shard, kind, name, step, due, body) SELECT 1, 'DELAYED', 'x' || n, 0, n, '{}' FROM numbers;
            INSERT INTO {schema}.message(position, shard, pending, accepted, id, source, type, body, about, holders)
              SELECT -n, 1, true, n, 'x' || n, 'events', 'Thing.asked', '{}', n, 'id' FROM numbers;
            INSERT INTO {schema}.run(shard, is_row, due, id, state, rule, source, message, body, row_key)
              SELECT 1, true, n, 'x' || n, 'SLEEPING', 'Rule.of', 'events', 'x', '{}', n FROM numbers;
            INSERT INTO {schema}.step(run, step, body) SELECT 'x' || n, 0, '{}' FROM numbers;
            INSERT INTO {schema}.event SELECT 1, noun, 0, n, 'x' || n, 'created', '{}', NULL, 'x', 'x', 'x' FROM numbers, {schema}.noun;
            INSERT INTO {schema}.claim SELECT noun, 'name', 'x' || n, 'x', 0 FROM numbers, {schema}.noun;
            INSERT INTO {schema}.vector SELECT noun, 'x' || n, 1, '' FROM numbers, {schema}.noun;
            INSERT INTO {things}(id, _version, _created, _updated, _deleted, _hash) SELECT 'x' || n, 1, n, n, 0, 'x' FROM numbers""";

    /**
     * Records for each transaction and relation the rows and the pages that it has visited. The pages show a pass over an index that returns
     * few rows. The server's counters also hold earlier transactions, so the first statement notes them.
     */
    private static final String METER = """
            CREATE TABLE {schema}.visits(relation text, rows bigint, pages bigint, changed bigint);
            CREATE VIEW {schema}.counters AS SELECT relname::text AS relation, pg_stat_get_xact_tuples_returned(oid) AS rows,
                pg_stat_get_xact_blocks_fetched(oid) AS pages,
                pg_stat_get_xact_tuples_updated(oid) + pg_stat_get_xact_tuples_deleted(oid) AS changed
              FROM pg_class WHERE relnamespace = '{schema}'::regnamespace AND relkind IN ('r', 'i') AND relname <> 'visits';
            CREATE FUNCTION {schema}.begin_count() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              IF coalesce(current_setting('test.before', true), '') = '' THEN
                PERFORM set_config('test.before', (SELECT json_agg(c)::text FROM {schema}.counters c), true);
              END IF;
              RETURN NULL;
            END $$;
            CREATE FUNCTION {schema}.end_count() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              INSERT INTO {schema}.visits SELECT relation, c.rows - b.rows, c.pages - b.pages, c.changed - b.changed
                FROM {schema}.counters c
                JOIN json_populate_recordset(NULL::{schema}.counters, current_setting('test.before')::json) b USING (relation);
              RETURN NULL;
            END $$""";

    private final PostgresSettings settings = Schemas.fresh();
    private long sequence;

    /** What the last analysis has seen. */
    enum Statistics {
        NONE(-1),
        OF_NEW_TABLES(0),
        OF_EMPTIED_TABLES(300),
        OF_ONE_ROW(1),
        CURRENT(ROWS);

        final int rows;

        Statistics(int rows) {
            this.rows = rows;
        }
    }

    private List<String> tables() {
        return Schemas.query(
                settings,
                "SELECT oid::regclass::text FROM pg_class WHERE relkind = 'r' AND relnamespace = '{schema}'::regnamespace");
    }

    private String things() {
        return Schemas.query(settings, "SELECT relation FROM {schema}.noun").getFirst();
    }

    private String otherRows(int first, int last) {
        return OTHER_ROWS
                .replace("numbers", "generate_series(" + first + ", " + last + ") n")
                .replace("{things}", "{schema}." + things());
    }

    private void grow(Statistics statistics) {
        var tables = tables();
        Schemas.query(
                settings,
                tables.stream()
                        .map(table -> "ALTER TABLE " + table + " SET (autovacuum_enabled = false)")
                        .collect(Collectors.joining(";")));
        boolean isUndone = statistics == Statistics.OF_EMPTIED_TABLES;
        var first = otherRows(1, statistics.rows);
        Schemas.query(settings, isUndone ? "BEGIN;" + first + ";ROLLBACK" : first);
        if (statistics != Statistics.NONE) {
            Schemas.query(settings, "ANALYZE " + String.join(", ", tables));
        }
        Schemas.query(settings, otherRows(isUndone ? 1 : Math.max(0, statistics.rows) + 1, ROWS));
    }

    private void meter() {
        Schemas.query(settings, METER);
        for (var table : List.of("shard", "claim", "vector", "message")) {
            Schemas.query(settings, """
                    CREATE TRIGGER begin_count BEFORE INSERT OR UPDATE OR DELETE ON {schema}.%1$s
                      EXECUTE FUNCTION {schema}.begin_count();
                    CREATE CONSTRAINT TRIGGER end_count AFTER INSERT OR UPDATE OR DELETE ON {schema}.%1$s INITIALLY DEFERRED
                      FOR EACH ROW EXECUTE FUNCTION {schema}.end_count()""".formatted(table));
        }
    }

    private void write(PostgresStore store, ShardEvent... events) {
        await(store.write(new ShardRecord(SHARD, ++sequence, 1, List.of(events))));
    }

    private static ShardEvent written(Stored stored) {
        return new ShardEvent.EntityWritten(stored);
    }

    private void useEveryStatement(PostgresStore store) {
        var asked = message("asked", "s", 1);
        var caused = message("caused", "s", 2);
        var id = StoreFixtures.ids(100).stream()
                .filter(one -> created(one, "{'id':''}", 1).shard() == SHARD)
                .findFirst()
                .orElseThrow();
        var first = created(id, "{'id':'','name':'a'}", 1, new Stored.Caused(caused, true));
        var second = StoreFixtures.updated(id, first.after(), "{'name':'b'}", 2);
        var last = StoreFixtures.deleted(id, second.after(), 3);
        var purge = new EntityCommand.Purge(Tombstone.PLAIN, 3, last.event().time());
        write(
                store,
                new ShardEvent.Accepted(asked, List.of(run("r", SHARD, asked, RunState.RUNNING, null))),
                written(first),
                new ShardEvent.Posted(2, 1, new Envelope.Sent(message("sent", "y", 5))),
                new ShardEvent.Delayed(message("later", "s", 6), at(60)));
        await(store.embed("Thing", id, 1, new float[] {1}));
        write(store, new ShardEvent.Stepped("r", List.of(step(0, 1))), written(second), new ShardEvent.Taken(2, 1));
        write(
                store,
                new ShardEvent.Stepped("r", List.of(step(0, 2))),
                new ShardEvent.Moved(run("r", SHARD, asked, RunState.COMPLETED, null)),
                new ShardEvent.Dispatched(caused.source(), caused.id(), List.of()),
                new ShardEvent.Delivered(2, 1),
                new ShardEvent.Undelayed("later"),
                written(last));
        write(store, written(StoreFixtures.stored(THING, id, last.after(), purge, 9)));
        Schemas.query(settings, """
                UPDATE {schema}.message SET about = %1$s WHERE id = 'asked';
                UPDATE {schema}.run SET is_row = true, row_key = %1$s WHERE id = 'r'""".formatted(SubjectKeys.UNKNOWN));
        try (var database = Database.forReads(settings)) {
            new SubjectUpkeep(database).catchUp();
        }
        await(store.claim(new Claim("Thing", "name", "a", id, 0)));
        await(store.release(new Claim("Thing", "name", "a", id, 1)));
        assertThat(await(store.prune(at(1_000)))).isPositive();
    }

    @Test
    void anEntityIsReadThroughItsPrimaryKeyAlthoughEveryIndexHoldsItsId() {
        try (var store = Schemas.open(settings, THING)) {
            grow(Statistics.OF_EMPTIED_TABLES);
            assertThat(await(store.entity("Thing", "x7"))).isPresent();
        }

        // A server process reports its counters when it ends.
        var used = "SELECT indexrelname FROM pg_stat_user_indexes WHERE idx_tup_read > 0 AND relid = '{schema}."
                + things() + "'::regclass";
        while (Schemas.query(settings, used).isEmpty()) {
            LockSupport.parkNanos(20_000_000);
        }
        assertThat(Schemas.query(settings, used)).containsExactly("id1");
    }

    @ParameterizedTest
    @EnumSource(names = {"OF_NEW_TABLES", "OF_EMPTIED_TABLES"})
    void aRowIsReadByItsPositionAlthoughSeveralIndexesHoldIt(Statistics statistics) throws SQLException {
        try (var store = Schemas.open(settings, THING);
                var connection = new Connector(settings).getConnection()) {
            await(store.own(SHARD));
            grow(statistics);
            var asked = message("asked", "s", 1);
            write(store, new ShardEvent.Accepted(asked, List.of(run("r", SHARD, asked, RunState.COMPLETED, null))));
            connection.setAutoCommit(false);
            var session = new Session(connection, settings.schema());
            var subjects = new PostgresSubjects(session);

            var logged = MessageReads.logged(session, List.of(MessageReads.Identity.of(asked)));
            var positions = List.of(logged.getFirst().orElseThrow().position());
            var runs = subjects.runsOfMessages(positions, null, null);

            assertThat(subjects.runs(List.of(runs.getFirst().run()))).hasSize(1);
            assertThat(subjects.messages(positions, new MessageScan(asked.type(), at(0), 0, false, true)))
                    .hasSize(1);
            assertThat(passedOver(session)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWaitFindsItsMessagesWithPlansThatKnowNoParameter(Statistics statistics) {
        try (var store = Schemas.open(settings, THING);
                var database = new Database(settings, "reads", 1)) {
            await(store.own(SHARD));
            grow(statistics);
            var asked = message("asked", "s", 1);
            write(store, new ShardEvent.Accepted(asked, List.of()));
            var scan = new MessageScan(asked.type(), at(0), 0, false, false);
            var selection = new Selection(List.of(SubjectKeys.of("s", asked.type())), List.of("s"), List.of("rare"));

            List<String> passedOver = database.snapshot(Database.Plans.GENERIC, session -> {
                var subjects = new PostgresSubjects(session);
                assertThat(subjects.holders(asked.type())).contains("id");
                assertThat(subjects.messages(subjects.positions(selection, scan, 32), scan))
                        .hasSize(1);
                assertThat(subjects.floor(new MessageScan(asked.type(), at(100_000), 0, false, false)))
                        .isEqualTo(Long.MAX_VALUE);
                return passedOver(session);
            });

            assertThat(passedOver).isEmpty();
        }
    }

    /** Returns the tables and indexes of which the session's transaction has read many pages. */
    private static List<String> passedOver(Session session) throws SQLException {
        var sql = "SELECT relname || ': ' || pg_stat_get_xact_blocks_fetched(oid) FROM pg_class"
                + " WHERE relnamespace = '{schema}'::regnamespace AND pg_stat_get_xact_blocks_fetched(oid) > ?";
        return session.query(sql, row -> row.getString(1), MOST_VISITS);
    }

    // The driver prepares a statement after some uses, and may then send it in another way.
    @Test
    void aLookupKeepsItsSettingsOnceItIsPrepared() {
        var sql = Sql.of("SELECT current_setting('enable_seqscan') WHERE 'key' = ", Sql.value("key"));
        try (var database = new Database(settings, "reads", 1)) {
            for (int use = 0; use < 10; use++) {
                List<String> seen = database.read(session -> session.indexed(sql, row -> row.getString(1)));
                assertThat(seen).containsExactly("off");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void noStatementPassesOverATableThatHasGrown(Statistics statistics) {
        try (var store = Schemas.open(settings, THING)) {
            await(store.own(SHARD));
            grow(statistics);
            meter();

            useEveryStatement(store);
        }

        assertThat(Schemas.query(settings, """
                        SELECT relation || ': ' || rows || ' rows, ' || pages || ' pages' FROM {schema}.visits
                        WHERE greatest(rows, pages) > %d""".formatted(MOST_VISITS))).isEmpty();
        var changed = List.of(
                "shard", "lane", "outbox", "slot", "message", "run", "step", "event", "claim", "vector", things());
        assertThat(Schemas.query(settings, "SELECT relation FROM {schema}.visits WHERE changed > 0"))
                .as("the tables in which the test has updated or deleted rows")
                .containsAll(changed);
    }
}
