package kontor.node.cost;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.store.embedded.sqlite.StepCounter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;

/** Takes the statements from SQLite's connections. */
class EmbeddedCostTest extends CostContract {
    /**
     * Documents, the check of an idle shard, and transactions: time ends that of the tables, which then gets the shards' rows, and a read
     * has one only after that.
     */
    private static final Pattern CHORE =
            Pattern.compile("\\bk_(journal|actor|snapshot|meta|shard)\\b|^(BEGIN|COMMIT|PRAGMA)");

    private static final String SIZE = "SELECT sum(payload) FROM dbstat WHERE name NOT IN"
            + " ('k_lane', 'k_outbox', 'k_shard', 'k_meta', 'k_journal', 'k_actor', 'k_snapshot')";

    private final Queue<String> statements = new ConcurrentLinkedQueue<>();

    @AutoClose
    private @Nullable StepCounter counter;

    EmbeddedCostTest() {
        super("embedded");
    }

    @Override
    Map<String, String> open(Path folder) {
        counter = StepCounter.below(folder);
        counter.onStatement(statements::add);
        return Map.of();
    }

    @Override
    List<Expense> take(Chores chores) {
        return Stream.generate(statements::poll)
                .takeWhile(Objects::nonNull)
                .filter(sql -> chores == Chores.COUNTED || !CHORE.matcher(sql).find())
                .map(sql -> new Expense(Cost.STATEMENTS, sql))
                .toList();
    }

    @Override
    long bytes(Stage stage) throws SQLException {
        var file = stage.data().resolve("kontor.db").toUri();
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + file + "?mode=ro");
                var query = db.createStatement();
                var row = query.executeQuery(SIZE)) {
            return row.getLong(1);
        }
    }
}
