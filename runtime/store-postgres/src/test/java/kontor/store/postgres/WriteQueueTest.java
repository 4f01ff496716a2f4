package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.port.Write;
import kontor.kernel.rows.RowAccess;
import kontor.kernel.rows.RowWrite;
import kontor.kernel.shard.ShardRecord;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class WriteQueueTest {
    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final long ENOUGH = WriteQueue.BYTES_FOR_FURTHER_ROUND;

    private final WriteQueue queue = new WriteQueue(Long.MAX_VALUE);

    private record Item(int shard) implements RowWrite {
        @Override
        public <X extends Exception> void apply(RowAccess<X> rows) {}

        @Override
        public long estimatedBytes() {
            return 1;
        }
    }

    private void write(int shard, long epoch, Write write) {
        var _ = queue.write(List.of(new WriteQueue.Part(shard, epoch, write)));
    }

    private void add(int shard, long bytes) {
        write(shard, 1, new ShardRecord(shard, 1, 1, List.of(), bytes));
    }

    /** Returns the next round of any of four writers, or null if all would have to wait. */
    private WriteQueue.@Nullable Round poll() {
        return IntStream.range(0, 4)
                .mapToObj(writer -> queue.poll(writer, PATIENCE))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static List<Integer> shards(WriteQueue.Round round) {
        return WriteQueue.partsOf(round.writes).stream()
                .map(WriteQueue.Part::shard)
                .toList();
    }

    @Test
    void aFurtherRoundBeginsOnlyForEnoughWorkOfOtherShards() {
        add(0, 1);
        var first = poll();
        add(1, 1);
        assertThat(poll()).isNull();
        add(0, ENOUGH);
        var _ = queue.claim(0);
        assertThat(poll()).isNull();

        add(2, ENOUGH);
        var further = poll();

        assertThat(shards(further)).containsExactly(1, 2);
        assertThat(further.claims).isEmpty();
        queue.finish(first);
        var next = poll();
        assertThat(shards(next)).containsExactly(0);
        assertThat(next.claims).hasSize(1);
    }

    @Test
    void theSecondWriterWorksOnlyWhileTheFirstIsBusy() {
        add(0, ENOUGH);
        assertThat(queue.poll(1, PATIENCE)).isNull();
        assertThat(queue.poll(0, PATIENCE)).isNotNull();

        add(1, ENOUGH);

        assertThat(queue.poll(1, PATIENCE)).isNotNull();
    }

    @Test
    void theItemsOfAnArchiveAreWrittenBesideNothingElse() {
        add(0, 1);
        var first = poll();
        write(1, 1, new Item(1));
        add(2, ENOUGH);
        assertThat(poll()).isNull();

        queue.finish(first);

        assertThat(shards(poll())).containsExactly(1, 2);
        add(3, ENOUGH);
        assertThat(poll()).isNull();
    }

    @SeededTest(53)
    void randomWritesOfAShardAreTakenInOrderAndNeverByTwoRoundsAtOnce(long seed) {
        var random = new Random(seed);
        var open = new ArrayList<WriteQueue.Round>();
        var lastTaken = new long[8];
        long number = 0;
        for (int step = 0; step < 5_000; step++) {
            int shard = random.nextInt(lastTaken.length);
            write(shard, ++number, new ShardRecord(shard, 1, 1, List.of(), random.nextLong(ENOUGH / 2)));
            var round = random.nextBoolean() ? poll() : null;
            if (round != null) {
                open.forEach(other -> assertThat(shards(other)).doesNotContainAnyElementsOf(shards(round)));
                for (var write : WriteQueue.partsOf(round.writes)) {
                    assertThat(write.epoch()).isGreaterThan(lastTaken[write.shard()]);
                    lastTaken[write.shard()] = write.epoch();
                }
                open.add(round);
            }
            if (!open.isEmpty() && random.nextInt(6) == 0) {
                queue.finish(open.remove(random.nextInt(open.size())));
            }
        }
        assertThat(lastTaken).doesNotContain(0);
    }

    @Test
    void aJointWriteThatWaitsForOneShardIsNotOvertakenOnAnother() {
        add(0, 1);
        var first = poll();
        var _ = queue.write(Stream.of(0, 1)
                .map(shard -> new WriteQueue.Part(shard, 1, new ShardRecord(shard, 1, 1, List.of())))
                .toList());
        add(1, ENOUGH);
        assertThat(poll()).isNull();

        queue.finish(first);
        assertThat(shards(poll())).containsExactly(0, 1, 1);
    }
}
