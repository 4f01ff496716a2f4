package kontor.kernel.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.kernel.Limits;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.port.Store;
import kontor.kernel.shard.log.JointLog;
import kontor.kernel.shard.log.JointWrite;
import kontor.kernel.shard.log.LogTail;
import kontor.sdk.KontorException;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

class JointLogTest implements JointLog.Host {
    private static final int SHARDS = 4;

    private final JointLog log = new JointLog(this);
    private final Deque<Runnable> due = new ArrayDeque<>();
    private final List<JointWrite> writes = new ArrayList<>();
    private final Deque<CompletableFuture<Void>> underWay = new ArrayDeque<>();
    private final long[] sequences = new long[SHARDS];
    private final List<JointLog.Member> members = IntStream.range(0, SHARDS)
            .mapToObj(shard -> log.new Member(shard, new LogTail(shard, _ -> {}), _ -> {}, () -> {}))
            .toList();

    @Override
    public void soon(Runnable action) {
        due.add(action);
    }

    @Override
    public void retryLater(Runnable action) {
        due.add(action);
    }

    @Override
    public void afterRest(Runnable action) {
        due.add(action);
    }

    @Override
    public CompletionStage<Void> write(JointWrite write) {
        writes.add(write);
        underWay.add(new CompletableFuture<>());
        return underWay.getLast();
    }

    private void append(int shard, ShardEvent event, long bytes) {
        sequences[shard] = log.append(
                        members.get(shard),
                        new ShardRecord(shard, sequences[shard] + 1, 1, List.of(event), bytes),
                        false)
                .sequence();
    }

    private boolean work() {
        if (!due.isEmpty()) {
            due.remove().run();
            return true;
        }
        return !underWay.isEmpty() && underWay.remove().complete(null);
    }

    @SeededTest(77)
    void recordsAreBoundedAndKeepTheOrderOfEachShardAndOfAllMessages(long seed) {
        var random = new Random(seed);
        var appended = new ArrayList<ShardRecord>();
        for (int i = 0; i < 2_000; i++) {
            int shard = random.nextInt(SHARDS);
            ShardEvent event = random.nextInt(3) == 0
                    ? new ShardEvent.Accepted(ShardHarness.seen("m" + i, "i1"), List.of())
                    : new ShardEvent.Taken(0, i);
            append(shard, event, random.nextInt(Limits.RECORD / 10));
            appended.add(new ShardRecord(shard, 0, 1, List.of(event)));
            if (random.nextInt(6) == 0) {
                work();
            }
        }
        while (work()) {
            assertThat(underWay).hasSizeLessThan(2);
        }

        var records = writes.stream().flatMap(write -> write.records().stream()).toList();
        assertThat(records).hasSizeLessThan(appended.size());
        assertThat(writes)
                .allMatch(write -> write.records().stream()
                                .mapToLong(ShardRecord::eventBytes)
                                .sum()
                        <= Limits.RECORD);
        assertThat(events(records).filter(ShardEvent.Accepted.class::isInstance).toList())
                .isEqualTo(events(appended)
                        .filter(ShardEvent.Accepted.class::isInstance)
                        .toList());
        var expected = appended.stream().collect(Collectors.groupingBy(ShardRecord::shard));
        records.stream().collect(Collectors.groupingBy(ShardRecord::shard)).forEach((shard, own) -> {
            assertThat(events(own).toList())
                    .isEqualTo(events(expected.get(shard)).toList());
            assertThat(own)
                    .map(ShardRecord::sequence)
                    .isEqualTo(LongStream.rangeClosed(1, own.size()).boxed().toList());
        });
    }

    private static Stream<ShardEvent> events(List<ShardRecord> records) {
        return records.stream().flatMap(record -> record.events().stream());
    }

    @Test
    void aRefusedWriteEndsOnlyTheShardsThatDependOnItAndTheOthersWriteAloneForAWhile() {
        append(0, new ShardEvent.Taken(0, 1), 1);
        assertThat(log.link(members.get(0), members.get(1))).isTrue();
        work();
        underWay.remove().completeExceptionally(new KontorException("KON-3009", "refused"));

        assertThat(members).map(JointLog.Member::isLost).containsExactly(true, true, false, false);
        assertThat(log.link(members.get(2), members.get(3))).isFalse();
        work();
        assertThat(log.link(members.get(2), members.get(3))).isTrue();
        assertThat(log.link(members.get(1), members.get(3))).isFalse();
    }

    @Test
    void aFullDiskUnderARecordThatAGroupAwaitsIsKnownToAll() {
        var full = new KontorException(Store.DISK_FULL, "full");
        log.append(members.get(0), new ShardRecord(0, 2, 1, List.of(new ShardEvent.Taken(0, 1))), true);
        log.lacksRoom(members.get(0), full);
        assertThat(work()).isFalse();
        assertThat(log.full()).isSameAs(full);

        log.wroteAlone(members.get(0));
        work();
        assertThat(log.full()).isNull();
        assertThat(writes).hasSize(1);
    }
}
