package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.message;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.spi.Diagnosis;
import kontor.store.spi.StoreSite;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a start repairs in the tables that an earlier version, or logical replication, has left. */
@Tag("slow")
@Timeout(60)
final class AdjustmentsTest {
    private static final String SAMPLED = """
            ANALYZE {schema}.person_keys, {schema}.claim, {schema}.slot;
            SELECT attname FROM pg_stats WHERE schemaname = '{schema}' AND attname IN ('key', 'value', 'digest')""";

    private final PostgresSettings settings = Schemas.fresh();

    private void start() {
        try (var store = Schemas.open(settings, THING)) {
            LostCommitsTest.keysOf(store, settings).close();
        }
    }

    private void addSecrets() {
        Schemas.query(settings, """
                INSERT INTO {schema}.person_keys SELECT n, int4send(n) FROM generate_series(1, 9) n;
                INSERT INTO {schema}.claim SELECT 1, 'email', n, n, 1 FROM generate_series(1, 9) n;
                INSERT INTO {schema}.slot(shard, kind, name, step, digest, body) SELECT 0, 'WAIT', n, 0, n, '' FROM generate_series(1, 9) n""");
    }

    private void sampleAsAnEarlierVersionDid() {
        start();
        addSecrets();
        Schemas.query(settings, """
                ALTER TABLE {schema}.person_keys ALTER key SET STATISTICS -1; ALTER TABLE {schema}.claim ALTER value SET STATISTICS -1;
                ALTER TABLE {schema}.slot ALTER digest SET STATISTICS -1""");
        assertThat(Schemas.query(settings, SAMPLED)).hasSize(3);
    }

    private List<String> failedChecks() {
        return new ConfiguredPostgres(settings)
                .examine(new StoreSite(Path.of(""), StoreFixtures.SHARDS, false)).stream()
                        .filter(Diagnosis::isFailed)
                        .map(Diagnosis::found)
                        .toList();
    }

    @Test
    void theStatisticsOfANewStoreTakeNoKeyAndNoDigest() {
        start();
        addSecrets();

        assertThat(Schemas.query(settings, SAMPLED)).isEmpty();
    }

    @Test
    void aStartRemovesTheSamplesThatExist() {
        sampleAsAnEarlierVersionDid();

        start();

        assertThat(Schemas.query(settings, SAMPLED)).isEmpty();
    }

    @Test
    void aDumpDoesNotHoldUpAStartAndTheNextErasureRemovesTheSample() throws SQLException {
        sampleAsAnEarlierVersionDid();
        try (var dump = new Connector(settings).getConnection();
                var store = Schemas.open(settings)) {
            var session = new Session(dump, settings.schema());
            session.update("BEGIN; LOCK {schema}.person_keys IN ACCESS SHARE MODE");
            try (var keys = LostCommitsTest.keysOf(store, settings)) {
                session.update("COMMIT");

                keys.destroy("1");
            }
        }
        assertThat(Schemas.query(settings, SAMPLED)).isEmpty();
    }

    @Test
    void theDoctorNamesSequencesThatAreBehindAndAStartRaisesThem() {
        try (var store = Schemas.open(settings)) {
            await(store.write(LostCommitsTest.accepted(1, "old")));
        }
        addSlotAndRun();
        assertThat(failedChecks()).isEmpty();
        Schemas.query(settings, """
                ALTER SEQUENCE {schema}.message_position RESTART; ALTER SEQUENCE {schema}.run_order RESTART;
                ALTER SEQUENCE {schema}.slot_position_seq RESTART""");
        assertThat(failedChecks()).hasSize(3).allMatch(found -> found.contains("is behind"));

        try (var store = Schemas.open(settings)) {
            var next = new ShardEvent.Accepted(message("new", "subject", 1), List.of());
            await(store.write(new ShardRecord(1, 2, await(store.own(1)), List.of(next))));

            assertThat(await(store.messagesAfter(0, 9)))
                    .extracting(one -> one.message().id())
                    .containsExactly("old", "new");
        }
        assertThat(failedChecks()).isEmpty();
    }

    private void addSlotAndRun() {
        Schemas.query(settings, """
                INSERT INTO {schema}.slot(shard, kind, name, step, body) VALUES (0, 'WAIT', 'r', 0, '');
                INSERT INTO {schema}.run(shard, is_row, id, state, rule, source, message) VALUES (0, false, 'r', '', '', '', '')""");
    }

    @Test
    void everyTableCanBeUpdatedWhileItIsPublished() {
        start();

        assertThat(Schemas.query(settings, """
                SELECT relname FROM pg_class c WHERE relnamespace = '{schema}'::regnamespace AND relkind = 'r' AND relreplident <> 'f'
                  AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary)""")).isEmpty();
    }
}
