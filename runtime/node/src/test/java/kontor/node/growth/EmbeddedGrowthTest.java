package kontor.node.growth;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import kontor.store.embedded.Settings;
import kontor.store.embedded.sqlite.StepCounter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;

/** Counts the steps of SQLite's virtual machine. */
class EmbeddedGrowthTest extends GrowthContract {
    @AutoClose
    private @Nullable StepCounter counter;

    EmbeddedGrowthTest() {
        super("Embedded");
    }

    @Override
    Map<String, String> open(Path folder) {
        counter = StepCounter.below(folder);
        return Map.of();
    }

    // A start checks the whole file while that is small, which would hide everything else that it reads.
    @Override
    void age(Path data) throws SQLException {
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("kontor.db"));
                var statement = db.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS ballast AS SELECT zeroblob("
                    + Settings.standard().checkBytes() + ")");
        }
    }

    @Override
    long work() {
        return Objects.requireNonNull(counter).steps() / StepCounter.RESOLUTION;
    }
}
