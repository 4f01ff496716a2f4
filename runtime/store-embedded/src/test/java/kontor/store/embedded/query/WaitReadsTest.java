package kontor.store.embedded.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import kontor.kernel.where.WaitAddress;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.SqlConnection;
import org.junit.jupiter.api.Test;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConfig;

/** Counts the steps of SQLite's virtual machine, which takes some for each row that it looks at. */
final class WaitReadsTest {
    private static final String NUMBERS =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) ";

    static final class Steps extends ProgressHandler {
        long count;

        @Override
        protected int progress() {
            count++;
            return 0;
        }
    }

    @Test
    void aLookUpTakesAsManyStepsAmongTwentyThousandWaitsAsAmongTen() throws SQLException {
        assertThat(stepsAmong(20_000)).isPositive().isEqualTo(stepsAmong(10));
    }

    private static long stepsAmong(int waits) throws SQLException {
        var connection = new SQLiteConfig().createConnection("jdbc:sqlite::memory:");
        try (var db = new SqlConnection(connection)) {
            SqliteSchema.prepare(db, 1, "memory");
            db.update(
                    NUMBERS + "INSERT INTO k_run(run, id, shard, rule, message, state, attempts, fingerprint, started)"
                            + " SELECT i, 'r' || i, 0, 'rule', i, 'waiting', 1, '', 0 FROM n",
                    waits);
            db.update(
                    NUMBERS + "INSERT INTO k_wait(run, step, shard, type, equals, since, form, digest)"
                            + " SELECT i, 0, 0, 'Thing.came', '{}', 0, 'form ' || (i % 2), i FROM n",
                    waits);
            var steps = new Steps();
            ProgressHandler.setHandler(connection, 1, steps);
            var addresses = List.of(new WaitAddress("form 1", 5), new WaitAddress("form 0", 5));

            assertThat(WaitReads.forms(db, "Thing.came")).containsExactly("form 0", "form 1");
            assertThat(WaitReads.at(db, "Thing.came", addresses)).hasSize(1);
            return steps.count;
        }
    }
}
