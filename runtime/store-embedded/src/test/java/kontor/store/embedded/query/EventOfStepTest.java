package kontor.store.embedded.query;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.versions;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import kontor.kernel.entity.StepKey;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.sqlite.SqlConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConfig;

/** Counts the steps of SQLite's virtual machine. */
final class EventOfStepTest {
    @TempDir
    Path folder;

    @Test
    void aLookUpCostsTheSameInAHistoryOfTenTimesTheLength() throws SQLException {
        assertThat(workAmong(1_000)).isPositive().isEqualTo(workAmong(100));
    }

    private long workAmong(int events) throws SQLException {
        var data = folder.resolve("of" + events);
        var writes = versions("x", events);
        try (var store = EmbeddedStore.open(data, List.of(THING), SHARDS, Settings.standard())) {
            writes.stream().map(store::write).toList().forEach(written -> await(written));
        }
        var connection = new SQLiteConfig().createConnection("jdbc:sqlite:" + data.resolve("kontor.db"));
        try (var db = new SqlConnection(connection)) {
            var table = NounCatalog.bare(db, "Thing").orElseThrow();
            var steps = new WaitReadsTest.Steps();
            ProgressHandler.setHandler(connection, 1, steps);
            for (var one : writes.subList(62, 66)) {
                assertThat(EntityQueries.eventOfStep(db, table, "x", one.event().key(), at(0)))
                        .contains(one.event());
            }
            assertThat(EntityQueries.eventOfStep(db, table, "x", new StepKey("run-70", 0, ""), at(0)))
                    .isEmpty();
            return steps.count;
        }
    }
}
