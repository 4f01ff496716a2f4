package kontor.store.embedded.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of connections that no test on Linux would miss. */
final class SqliteTest {
    @Test
    void eachConnectionThatSyncsFlushesTheCacheOfAMacsDrive(@TempDir Path folder) throws SQLException {
        var file = folder.resolve("kontor.db");
        try (var writer = Sqlite.writer(file, Settings.standard());
                var checkpointer = Sqlite.checkpointer(file)) {
            assertThat(writer.number("PRAGMA fullfsync")).isOne();
            assertThat(checkpointer.number("PRAGMA fullfsync")).isOne();
        }
    }
}
