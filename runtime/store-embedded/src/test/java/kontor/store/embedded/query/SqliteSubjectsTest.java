package kontor.store.embedded.query;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.port.Futures;
import kontor.kernel.shard.ShardRecord;
import kontor.store.contract.SubjectReads;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.embedded.sqlite.SqlConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;

final class SqliteSubjectsTest {
    @TempDir
    Path folder;

    @Test
    void tenTimesTheMessagesTakeNoMoreInstructions() throws SQLException {
        long few = instructionsAfter(SubjectReads.payments(1, 0, 200));
        assertThat(instructionsAfter(SubjectReads.payments(2, 200, 2_000))).isBetween(1L, few + 100);
    }

    private long instructionsAfter(ShardRecord record) throws SQLException {
        try (var store = EmbeddedStore.open(folder, List.of(), SHARDS, Settings.standard())) {
            Futures.await(store.write(record));
        }
        var connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("kontor.db"));
        try (var db = new SqlConnection(connection)) {
            var count = new AtomicLong();
            ProgressHandler.setHandler(connection, 1, new ProgressHandler() {
                @Override
                protected int progress() {
                    count.incrementAndGet();
                    return 0;
                }
            });
            SubjectReads.readEach(new SqliteSubjects(db));
            return count.get();
        }
    }
}
