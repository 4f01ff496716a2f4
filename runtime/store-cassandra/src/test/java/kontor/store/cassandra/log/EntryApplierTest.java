package kontor.store.cassandra.log;

import static kontor.store.cassandra.log.CqlChange.cell;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import kontor.store.cassandra.Keyspace;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.log.CqlChange.Cell;
import kontor.store.cassandra.shard.ShardTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applies changes to a table that has a column of each type. */
@Tag("slow")
final class EntryApplierTest {
    private final CqlSession session = Keyspace.emptied();
    private final EntryApplier tables = new EntryApplier(new Cql(session), ShardTables.ALL);
    private long stamp = 1_000_000;

    @BeforeEach
    void make() {
        Keyspace.change(
                session,
                "CREATE TABLE t_all (part text, n int, t text, i int, l bigint, d double, b boolean, e decimal, w timestamp,"
                        + " x blob, v vector<float, 2>, \"Odd name\" text, PRIMARY KEY (part, n))");
    }

    @AfterEach
    void drop() {
        Keyspace.change(session, "DROP TABLE t_all");
    }

    private void apply(CqlChange... changes) {
        tables.apply(new LogEntry(0, 1, 1, stamp, List.of(changes)))
                .toCompletableFuture()
                .join();
        stamp += 1_000;
    }

    private static List<Cell> key(String part, int n) {
        return List.of(cell("part", part), cell("n", n));
    }

    private static CqlChange insert(String part, int n, Cell... cells) {
        return CqlChange.insert("t_all", key(part, n), List.of(cells));
    }

    private static CqlChange update(String part, int n, Cell... cells) {
        return CqlChange.update("t_all", key(part, n), List.of(cells));
    }

    private List<Row> rows(String part) {
        return session.execute("SELECT * FROM t_all WHERE part = ?", part).all();
    }

    @Test
    void everyTypeIsWritten() {
        apply(insert(
                "a",
                1,
                cell("t", "text"),
                cell("i", -7),
                cell("l", Long.MAX_VALUE),
                cell("d", 1.5),
                cell("b", true),
                cell("e", new BigDecimal("29.90")),
                cell("w", Instant.ofEpochMilli(123)),
                cell("x", new byte[] {1, 2}),
                cell("v", List.of(0.5f, -1f)),
                cell("Odd name", "odd")));
        var row = rows("a").getFirst();
        assertThat(row.getString("t")).isEqualTo("text");
        assertThat(row.getInt("i")).isEqualTo(-7);
        assertThat(row.getLong("l")).isEqualTo(Long.MAX_VALUE);
        assertThat(row.getDouble("d")).isEqualTo(1.5);
        assertThat(row.getBoolean("b")).isTrue();
        assertThat(row.getBigDecimal("e")).isEqualTo(new BigDecimal("29.90"));
        assertThat(row.getInstant("w")).isEqualTo(Instant.ofEpochMilli(123));
        assertThat(row.getByteBuffer("x")).isEqualTo(ByteBuffer.wrap(new byte[] {1, 2}));
        assertThat(row.getVector("v", Float.class)).containsExactly(0.5f, -1f);
        assertThat(row.getString("\"Odd name\"")).isEqualTo("odd");
    }

    @Test
    void anOmittedColumnIsUnchangedAndNullClears() {
        apply(insert("a", 1, cell("t", "text"), cell("i", 1)));
        apply(insert("a", 1, cell("i", 2)), update("a", 1, cell("b", true)));
        assertThat(rows("a").getFirst().getString("t")).isEqualTo("text");
        assertThat(rows("a").getFirst().getInt("i")).isEqualTo(2);
        apply(update("a", 1, cell("t", null)));
        assertThat(rows("a").getFirst().isNull("t")).isTrue();
        assertThat(rows("a").getFirst().getBoolean("b")).isTrue();
    }

    @Test
    void aRowThatWasOnlyUpdatedExistsWhileItHasACell() {
        apply(update("a", 1, cell("t", "text")), insert("a", 2, cell("t", "text")));
        assertThat(rows("a")).hasSize(2);
        apply(update("a", 1, cell("t", null)), update("a", 2, cell("t", null)));
        assertThat(rows("a")).extracting(row -> row.getInt("n")).containsExactly(2);
    }

    @Test
    void changesOfARowApplyInOrder() {
        apply(
                insert("a", 1, cell("i", 1)),
                CqlChange.delete("t_all", List.of(cell("part", "a"))),
                insert("a", 2, cell("i", 1)),
                update("a", 2, cell("i", 2)));
        assertThat(rows("a")).extracting(row -> row.getInt("n")).containsExactly(2);
        assertThat(rows("a").getFirst().getInt("i")).isEqualTo(2);
        apply(insert("a", 3), CqlChange.delete("t_all", key("a", 2)));
        assertThat(rows("a")).extracting(row -> row.getInt("n")).containsExactly(3);
    }

    @Test
    void manyLargeChangesOfOnePartitionAreSplit() {
        var changes = new ArrayList<CqlChange>();
        for (int i = 0; i < 2_500; i++) {
            changes.add(insert("a", i, cell("t", "x".repeat(2_000))));
        }
        apply(changes.toArray(CqlChange[]::new));
        assertThat(rows("a")).hasSize(2_500);
    }

    @Test
    void columnsCanBeAddedAndDropped() {
        apply(insert("a", 1, cell("t", "text")));
        Keyspace.change(session, "ALTER TABLE t_all ADD later text");
        apply(insert("a", 1, cell("later", "later")));
        Keyspace.change(session, "ALTER TABLE t_all DROP later");
        apply(insert("a", 1, cell("t", "more")));
        assertThat(rows("a").getFirst().getString("t")).isEqualTo("more");
    }

    @Test
    void anUnknownTableIsRefused() {
        var change = CqlChange.insert("t_none", List.of(cell("a", 1)), List.of());
        assertThat(tables.apply(new LogEntry(0, 1, 1, 1, List.of(change))).toCompletableFuture())
                .completesExceptionallyWithin(java.time.Duration.ofMinutes(3))
                .withThrowableThat()
                .withMessageContaining("KON-3501");
    }
}
