package kontor.store.cassandra.shard;

import com.datastax.oss.driver.api.core.cql.Row;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.CqlChange.Cell;

/** The tables of shards, messages and runs, which {@code docs/internals/cassandra-tables.md} describes. */
public final class ShardTables {
    static final String SHARD = "k_shard";
    static final String DUE = "k_due";
    static final String WAIT = "k_wait";
    public static final String MESSAGE = "k_message";
    public static final String IDENTITY = "k_identity";
    static final String FEED = "k_feed";
    public static final String RUNS = "k_runs";
    public static final String RUN = "k_run";
    public static final String HAS = "k_has";
    public static final Set<String> ALL = Set.of(SHARD, DUE, WAIT, MESSAGE, IDENTITY, FEED, RUNS, RUN, HAS);

    /** Reads where the messages with some ids are, from all sources. */
    public static final String IDENTITIES = "SELECT id, source, position, type FROM " + IDENTITY + " WHERE id IN ?";

    /** The step number of the run's own row in {@code k_run}. */
    public static final int RUN_ROW = -1;
    /** The number of partitions for a bucket's messages of one type. */
    private static final int TYPE_PARTITIONS = 4;
    /** The number of partitions for a bucket of the lists of messages and runs. */
    public static final int FEED_PARTITIONS = 16;
    /** A partition holds the timers of 2^13 seconds, or 2.3 hours. */
    static final int DUE_BITS = 13;

    private ShardTables() {}

    /** One of the partitions over which a list spreads a time bucket. */
    public record Partition(long bucket, int slot) {}

    /** Returns the statements that create the tables and indexes. */
    public static List<String> ddl() {
        return List.of(
                """
                CREATE TABLE IF NOT EXISTS k_shard (shard int, kind int, slot int, name text, n bigint, m bigint, body blob,
                  PRIMARY KEY ((shard), kind, slot)) WITH compaction = {'class': 'LeveledCompactionStrategy'}""",
                """
                CREATE TABLE IF NOT EXISTS k_due (shard int, bucket bigint, second bigint, nano int, kind text, id text,
                  body blob, PRIMARY KEY ((shard, bucket), second, nano, kind, id))""",
                """
                CREATE TABLE IF NOT EXISTS k_wait (type text, shard int, slot int, body blob,
                  PRIMARY KEY ((type), shard, slot)) WITH compaction = {'class': 'LeveledCompactionStrategy'}""",
                """
                CREATE TABLE IF NOT EXISTS k_message (type text, bucket bigint, slot int, position bigint, body blob,
                  PRIMARY KEY ((type, bucket, slot), position))""",
                """
                CREATE TABLE IF NOT EXISTS k_identity (id text, source text, position bigint, type text,
                  PRIMARY KEY ((id), source))""",
                """
                CREATE TABLE IF NOT EXISTS k_feed (bucket bigint, slot int, position bigint, type text,
                  PRIMARY KEY ((bucket, slot), position)) WITH CLUSTERING ORDER BY (position DESC)""",
                """
                CREATE TABLE IF NOT EXISTS k_runs (bucket bigint, slot int, position bigint, n int, run text, rule text,
                  state text, PRIMARY KEY ((bucket, slot), position, n))
                  WITH CLUSTERING ORDER BY (position DESC, n DESC)""",
                "CREATE INDEX IF NOT EXISTS k_runs_state ON k_runs (state) USING 'sai'",
                """
                CREATE TABLE IF NOT EXISTS k_run (id text, step int, position bigint, n int, type text, body blob,
                  result blob, PRIMARY KEY ((id), step))""",
                """
                CREATE TABLE IF NOT EXISTS k_has (what text, bucket bigint, slot int,
                  PRIMARY KEY ((what), bucket, slot)) WITH CLUSTERING ORDER BY (bucket DESC, slot ASC)""");
    }

    // --- keys

    /** Returns the partition of {@code k_message}, within a type and bucket, for a shard's messages. */
    public static int typePartition(int shard) {
        return shard % TYPE_PARTITIONS;
    }

    /** Returns the partition of the lists, within a bucket, for a shard's messages. */
    public static int feedPartition(int shard) {
        return shard % FEED_PARTITIONS;
    }

    public static long dueBucket(Instant due) {
        return due.getEpochSecond() >> DUE_BITS;
    }

    /** Returns the key of a message's body. */
    static List<Cell> messageKey(long position, String type) {
        return List.of(
                CqlChange.cell("type", type),
                CqlChange.cell("bucket", Position.bucket(position)),
                CqlChange.cell("slot", typePartition(Position.shard(position))),
                CqlChange.cell("position", position));
    }

    /** Returns a message's key in {@code k_feed}, which is also the key prefix of its runs in {@code k_runs}. */
    static List<Cell> feedKey(long position) {
        return List.of(
                CqlChange.cell("bucket", Position.bucket(position)),
                CqlChange.cell("slot", feedPartition(Position.shard(position))),
                CqlChange.cell("position", position));
    }

    static List<Cell> waitKey(String partition, int shard, int slot) {
        return List.of(CqlChange.cell("type", partition), CqlChange.cell("shard", shard), CqlChange.cell("slot", slot));
    }

    static List<Cell> runKey(String run, int step) {
        return List.of(CqlChange.cell("id", run), CqlChange.cell("step", step));
    }

    // --- names of lists in k_has

    public static final String MESSAGES = "messages";

    public static String type(String type) {
        return "type " + type;
    }

    public static boolean isType(String what) {
        return what.startsWith(type(""));
    }

    public static String rule(String rule) {
        return "rule " + rule;
    }

    public static String state(String state) {
        return "state " + state;
    }

    // --- values

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    /** Returns the bytes of a column, or an empty array for null. */
    public static byte[] bytes(Row row, String column) {
        var buffer = row.getByteBuffer(column);
        if (buffer == null) {
            return new byte[0];
        }
        var bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    /** Returns the text of a column that is never null. */
    public static String string(Row row, String column) {
        return Objects.requireNonNull(row.getString(column), column);
    }
}
