package kontor.store.cassandra.shard;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.KeyRange;
import kontor.store.cassandra.cql.Slice;
import kontor.store.cassandra.shard.ShardTables.Partition;

/** The reads of {@link ShardTables} that may encounter any number of tombstones. */
public final class ShardSlices {
    private static final String OWN =
            "SELECT kind, slot, name, n, m, body FROM " + ShardTables.SHARD + " WHERE shard = ?";
    private static final String WAITS = "SELECT body FROM " + ShardTables.WAIT + " WHERE type = ?";
    private static final String FEED =
            "SELECT position, type FROM " + ShardTables.FEED + " WHERE bucket = ? AND slot = ?";
    private static final String OF_TYPE =
            "SELECT position, body FROM " + ShardTables.MESSAGE + " WHERE type = ? AND bucket = ? AND slot = ?";
    private static final KeyRange SLOTS = KeyRange.counting("slot");

    private ShardSlices() {}

    /** Reads a shard's own rows. */
    public static CompletionStage<List<Row>> own(Cql cql, int shard) {
        return Slice.of(cql, OWN, List.of(shard), KeyRange.ints("kind", 0, SlotKind.values().length - 1), SLOTS)
                .all();
    }

    /** Reads a shard's own rows of one kind. */
    public static CompletionStage<List<Row>> own(Cql cql, int shard, SlotKind kind) {
        return Slice.of(cql, OWN, List.of(shard), KeyRange.ints("kind", kind.code, kind.code), SLOTS)
                .all();
    }

    /** Reads the waits of all shards for a message type. */
    public static CompletionStage<List<Row>> waits(Cql cql, String type, int shards) {
        return Slice.of(cql, WAITS, List.of(type), KeyRange.ints("shard", 0, shards - 1), SLOTS)
                .all();
    }

    /** Reads the waits of all shards at an address. */
    public static CompletionStage<List<Row>> waitsAt(Cql cql, long digest, int shards) {
        return waits(cql, WaitAddresses.partition(digest), shards);
    }

    /** Reads the forms of a message type's waits, which are never deleted. */
    public static CompletionStage<List<Row>> waitForms(Cql cql, String type) {
        return cql.all(WAITS, WaitAddresses.formsOf(type));
    }

    /** Reads a bucket's timers, from the whole second of one time to the whole second of another. */
    public static CompletionStage<List<Row>> due(
            Cql cql, String columns, int shard, long bucket, Instant from, Instant to) {
        long first = Math.max(from.getEpochSecond(), bucket << ShardTables.DUE_BITS);
        long last = Math.min(to.getEpochSecond(), ((bucket + 1) << ShardTables.DUE_BITS) - 1);
        return Slice.of(
                        cql,
                        "SELECT " + columns + " FROM " + ShardTables.DUE + " WHERE shard = ? AND bucket = ?",
                        List.of(shard, bucket),
                        KeyRange.longs("second", first, last),
                        KeyRange.ints("nano", 0, 999_999_999),
                        new KeyRange.Words("kind", List.of(DuePlans.OF_MESSAGE, DuePlans.OF_RUN)),
                        KeyRange.texts("id"))
                .all();
    }

    /** Reads the timer of one delayed message. */
    public static CompletionStage<Optional<Row>> delayed(Cql cql, String columns, int shard, Instant due, String id) {
        return cql.first(
                "SELECT " + columns + " FROM " + ShardTables.DUE
                        + " WHERE shard = ? AND bucket = ? AND second = ? AND nano = ? AND kind = ? AND id = ?",
                shard,
                ShardTables.dueBucket(due),
                due.getEpochSecond(),
                due.getNano(),
                DuePlans.OF_MESSAGE,
                id);
    }

    /** Selects the positions and types of a partition's messages between two positions, both included. */
    public static Slice feed(Cql cql, Partition partition, long from, long to) {
        return Slice.of(
                cql, FEED, List.of(partition.bucket(), partition.slot()), positions(partition.bucket(), from, to));
    }

    /** Selects the positions and bodies of a partition's messages of a type between two positions, both included. */
    public static Slice ofType(Cql cql, String type, Partition partition, long from, long to) {
        return Slice.of(
                cql,
                OF_TYPE,
                List.of(type, partition.bucket(), partition.slot()),
                positions(partition.bucket(), from, to));
    }

    /** Returns the positions of a bucket between two positions, both included. */
    public static KeyRange positions(long bucket, long from, long to) {
        return KeyRange.longs(
                "position", Math.max(from, Position.firstOf(bucket)), Math.min(to, Position.lastOf(bucket)));
    }
}
