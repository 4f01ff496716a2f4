package kontor.store.cassandra.log;

import static kontor.store.cassandra.log.CqlChange.cell;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.Meters;
import kontor.store.cassandra.Keyspace;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.log.LogStorage.Checkpoint;
import kontor.store.cassandra.log.LogStorage.Owner;
import kontor.store.cassandra.shard.ShardTables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the protocol's storage operations against a real Cassandra. */
@Tag("slow")
final class CassandraLogTest {
    private static final int SHARD = 3;
    private final Cql cql = new Cql(Keyspace.emptied());
    private final CassandraMetrics metrics = new CassandraMetrics(Meters.NONE, 1_000_000);
    private final CassandraLog log = new CassandraLog(cql, new EntryApplier(cql, ShardTables.ALL), metrics);

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static LogEntry entry(long sequence, long epoch) {
        return new LogEntry(
                SHARD,
                sequence,
                epoch,
                1_000 * sequence,
                List.of(CqlChange.insert(
                        "k_snapshot",
                        List.of(cell("actor", "a"), cell("sequence", sequence)),
                        List.of(cell("time", epoch)))));
    }

    @Test
    void onlyOneClaimOfAnEpochSucceeds() {
        assertThat(await(log.owner(SHARD))).isEqualTo(Owner.NONE);
        assertThat(await(log.epoch(SHARD))).isZero();
        assertThat(await(log.claim(SHARD, Owner.NONE))).isTrue();
        assertThat(await(log.claim(SHARD, Owner.NONE))).isFalse();
        var first = await(log.owner(SHARD));
        assertThat(first).isEqualTo(new Owner(1, Map.of()));
        assertThat(await(log.claim(SHARD, first))).isTrue();
        assertThat(await(log.claim(SHARD, first))).isFalse();
        assertThat(await(log.epoch(SHARD))).isEqualTo(2);
        assertThat(await(log.epoch(SHARD + 1))).isZero();
    }

    @Test
    void anEpochCanBeOpenedOnlyWhileItIsCurrent() {
        await(log.claim(SHARD, Owner.NONE));
        var before = await(log.owner(SHARD));
        assertThat(await(log.open(SHARD, 1, Map.of(1L, 1L)))).isTrue();
        assertThat(await(log.owner(SHARD))).isEqualTo(new Owner(1, Map.of(1L, 1L)));
        assertThat(await(log.claim(SHARD, before)))
                .as("by a node that has not seen its opening")
                .isFalse();
        await(log.claim(SHARD, await(log.owner(SHARD))));
        assertThat(await(log.open(SHARD, 1, Map.of(1L, 9L)))).isFalse();
        assertThat(await(log.owner(SHARD))).isEqualTo(new Owner(2, Map.of(1L, 1L)));
    }

    @Test
    void ofTwoNodesThatWereGrantedOneEpochOnlyOneKeepsIt() {
        var other = new CassandraLog(cql, new EntryApplier(cql, ShardTables.ALL), metrics);
        assertThat(await(log.claim(SHARD, Owner.NONE))).isTrue();
        // Simulates replicas that have taken over the row without hearing of the claim.
        await(cql.runIf("DELETE FROM k_owner WHERE shard = ? IF EXISTS", SHARD));
        assertThat(await(other.claim(SHARD, Owner.NONE))).isTrue();

        assertThat(await(log.open(SHARD, 1, Map.of(1L, 1L)))).isFalse();
        assertThat(await(other.open(SHARD, 1, Map.of(1L, 1L)))).isTrue();
        assertThat(await(other.open(SHARD, 1, Map.of(1L, 1L)))).as("retried").isTrue();
        assertThat(await(log.epoch(SHARD))).isNotEqualTo(1);
        assertThat(await(other.epoch(SHARD))).isEqualTo(1);
    }

    @Test
    void aShardIsTakenFromAVersionWithoutOwnerIdsAndStaysReadableForIt() {
        await(cql.runIf("INSERT INTO k_owner (shard, epoch) VALUES (?, 1) IF NOT EXISTS", SHARD));
        assertThat(await(log.claim(SHARD, await(log.owner(SHARD))))).isTrue();
        assertThat(await(log.open(SHARD, 2, Map.of(2L, 1L)))).isTrue();

        var stored = await(cql.first("SELECT firsts FROM k_owner WHERE shard = ?", SHARD))
                .orElseThrow()
                .getMap(0, Long.class, Long.class);
        assertThat(ShardLog.entriesThatCount(Objects.requireNonNull(stored), 0, List.of(entry(1, 1), entry(1, 2))))
                .containsExactly(entry(1, 2));
    }

    @Test
    void entriesOfAllEpochsAreReadInOrder() {
        var all = new ArrayList<LogEntry>();
        for (long sequence = 1; sequence <= 2 * CassandraLog.BUCKET + 3; sequence++) {
            all.add(entry(sequence, 1));
        }
        all.add(2, entry(2, 7));
        all.reversed().forEach(entry -> await(log.append(entry)));
        await(log.append(all.getFirst()));
        assertThat(await(log.tail(SHARD, 0))).isEqualTo(all);
        assertThat(await(log.tail(SHARD, 2))).isEqualTo(all.subList(3, all.size()));
        assertThat(await(log.tail(SHARD, CassandraLog.BUCKET)))
                .isEqualTo(all.subList(CassandraLog.BUCKET + 1, all.size()));
        assertThat(await(log.tail(SHARD, all.getLast().sequence()))).isEmpty();
        assertThat(await(log.tail(SHARD + 1, 0))).isEmpty();
    }

    @Test
    void anOlderCheckpointChangesNothing() {
        assertThat(await(log.checkpoint(SHARD))).isEqualTo(Checkpoint.START);
        await(log.saveCheckpoint(SHARD, Checkpoint.START, 0));
        assertThat(await(log.checkpoint(SHARD))).isEqualTo(Checkpoint.START);
        await(log.saveCheckpoint(SHARD, new Checkpoint(70, 7), 0));
        await(log.saveCheckpoint(SHARD, new Checkpoint(60, 8), 0));
        assertThat(await(log.checkpoint(SHARD))).isEqualTo(new Checkpoint(70, 7));
    }

    @Test
    void entriesBeforeTheCheckpointAreDeletedByBucket() {
        for (long sequence = 1; sequence <= CassandraLog.BUCKET + 1; sequence++) {
            await(log.append(entry(sequence, 1)));
        }
        await(log.saveCheckpoint(SHARD, new Checkpoint(CassandraLog.BUCKET - 2, 7), 0));
        assertThat(await(log.tail(SHARD, 0))).hasSize(CassandraLog.BUCKET + 1);
        await(log.saveCheckpoint(SHARD, new Checkpoint(CassandraLog.BUCKET, 7), 0));
        assertThat(await(log.tail(SHARD, CassandraLog.BUCKET))).containsExactly(entry(CassandraLog.BUCKET + 1, 1));
        assertThat(await(cql.all("SELECT sequence FROM k_log WHERE shard = ? AND bucket = 0", SHARD)))
                .isEmpty();
    }

    @Test
    void aCheckpointDeletesTheBucketsThatACrashHasLeft() {
        int bucket = CassandraLog.BUCKET;
        for (long sequence : List.of(1, bucket, 2 * bucket, 3 * bucket)) {
            await(log.append(entry(sequence, 1)));
        }
        await(log.saveCheckpoint(SHARD, new Checkpoint(3 * bucket, 7), bucket));
        assertThat(await(cql.all("SELECT bucket FROM k_log WHERE shard = ? AND bucket IN (0, 1, 2, 3)", SHARD)))
                .map(row -> row.getLong(0))
                .containsExactly(3L);
    }

    @Test
    void applyingAnEntryIsIdempotent() {
        await(log.apply(entry(1, 1)));
        await(log.apply(new LogEntry(
                SHARD, 2, 1, 5_000, List.of(CqlChange.delete("k_snapshot", List.of(cell("actor", "a")))))));
        await(log.apply(entry(1, 1)));
        assertThat(await(cql.all("SELECT * FROM k_snapshot WHERE actor = 'a'"))).isEmpty();
    }

    @Test
    void anEntryThatIsTooLargeIsRefused() {
        var text = "x".repeat(CassandraLog.MAX_BYTES);
        var entry = new LogEntry(
                SHARD, 1, 1, 1, List.of(CqlChange.insert("k_actor", List.of(cell("actor", text)), List.of())));
        assertThat(log.append(entry).toCompletableFuture())
                .completesExceptionallyWithin(java.time.Duration.ofMinutes(3))
                .withThrowableThat()
                .withMessageContaining("KON-3015");
    }
}
