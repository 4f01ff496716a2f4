package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.message.Message;
import kontor.kernel.message.Sought;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunRecord;
import kontor.store.contract.SubjectReads;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class PostgresSubjectsTest {
    private static final String ENTRIES_READ =
            "SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class WHERE relnamespace = '{schema}'::regnamespace";

    private final PostgresSettings settings;

    // A build waits for the transactions of its whole database.
    PostgresSubjectsTest() throws SQLException {
        var server = PostgresServer.shared();
        settings = PostgresSettings.of(
                Schemas.url(PostgresServer.USER, server.password(), server.port(), server.newDatabase()), "bills");
    }

    @Test
    void tenTimesTheMessagesTakeNoMoreEntriesWhateverTheStatisticsSay() throws SQLException {
        try (var store = Schemas.open(settings)) {
            await(store.own(0));
            await(store.write(SubjectReads.payments(1, 0, 300)));
            long few = entriesRead();
            await(store.write(SubjectReads.payments(2, 300, 3_000)));
            assertThat(entriesRead()).isBetween(1L, few + 30);
            Schemas.query(settings, "ANALYZE {schema}.message, {schema}.run");
            assertThat(entriesRead()).isBetween(1L, few + 30);
        }
    }

    private long entriesRead() throws SQLException {
        try (var connection = new Connector(settings).getConnection()) {
            connection.setAutoCommit(false);
            var session = new Session(connection, settings.schema());
            SubjectReads.readEach(new PostgresSubjects(session));
            return session.query(ENTRIES_READ, row -> row.getLong(1)).getFirst();
        }
    }

    @Test
    void whatANodeWritesWithoutTheColumnsIsFoundBeforeAndAfterItIsIndexed() {
        Schemas.open(settings, THING).close();
        Schemas.query(
                settings,
                "ALTER TABLE {schema}.message DROP about, DROP holders; ALTER TABLE {schema}.run DROP row_key");
        try (var earlier = PostgresStore.asItIs(settings, SHARDS)) {
            await(earlier.own(0));
            await(earlier.write(SubjectReads.payments(1, 0, 600)));
            assertFound(earlier, 1);
            var cursor = await(earlier.runsAbout("busy", null, null, 1, null)).cursor();
            try (var store = Schemas.open(settings, THING);
                    var database = Database.forReads(settings)) {
                assertFound(store, 1);
                while (!strays(store).isEmpty()) {
                    LockSupport.parkNanos(20_000_000);
                }
                assertFound(store, 1);
                assertThat(await(store.runsAbout("busy", null, null, 1, cursor)).items())
                        .extracting(RunRecord::id)
                        .containsExactly("r596");

                await(earlier.write(SubjectReads.payments(2, 600, 700)));
                assertFound(store, 601);
                new SubjectUpkeep(database).catchUp();
                assertThat(strays(store)).isEmpty();
                assertFound(store, 601);
            }
        }
    }

    private static List<Message> strays(Store store) {
        return await(store.arrivedSince(
                        SubjectReads.TYPE, at(0), null, new Sought(Map.of("bill", Set.of("none")), true)))
                .items();
    }

    private static void assertFound(Store store, int number) {
        var bill = "b" + number;
        assertThat(await(store.arrived(SubjectReads.TYPE, Map.of("bill", '"' + bill + '"'), at(0), 5)))
                .hasSize(1);
        assertThat(await(store.messagesAbout(bill, null, null, 50, null)).items())
                .hasSize(1);
        for (var subject : List.of(bill, "row" + number)) {
            assertThat(await(store.runsAbout(subject, null, null, 50, null)).items())
                    .extracting(RunRecord::id)
                    .containsExactly("r" + number);
        }
    }
}
