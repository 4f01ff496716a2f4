package kontor.store.cassandra.shard.read;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import kontor.store.cassandra.CassandraStore;
import kontor.store.cassandra.Keyspace;
import kontor.store.cassandra.SpyingSession;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.shard.Position;
import kontor.store.cassandra.shard.ShardTables;
import kontor.store.cassandra.shard.ShardTables.Partition;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * More tombstones than Cassandra tolerates in one read. For its default threshold: {@code -Dkontor.tombstones=100000}.
 */
@Tag("slow")
@Timeout(600)
@DisabledIfSystemProperty(named = "kontor.cassandra.port", matches = ".+", disabledReason = "changes its settings")
final class TombstonesTest {
    private static final int THRESHOLD = Integer.getInteger("kontor.tombstones", 400);
    private static final int MANY = 2 * THRESHOLD;
    private static final int SHARD = 3;
    private static final String TYPE = "Thing.asked";

    private final Queue<String> asked = new ConcurrentLinkedQueue<>();
    private final CqlSession session = SpyingSession.session(Keyspace.emptied(), asked::add);
    private final CassandraStore store = Keyspace.store(session, List.of(), SHARDS);
    private long epoch = await(store.own(SHARD));
    private final Object usual = threshold(THRESHOLD);
    private long sequence;

    @AfterEach
    void restore() {
        threshold(usual);
        store.close();
        // Emptying the keyspace finds no partition that has only tombstones.
        for (var table :
                List.of("k_due", "k_wait", "k_shard", "k_feed", "k_runs", "k_message", "k_run", "k_identity")) {
            if (asked.stream().anyMatch(query -> query.contains(table + " "))) {
                session.execute("TRUNCATE " + table);
            }
        }
    }

    private static Object threshold(Object value) {
        return CassandraServer.shared().set("StorageService", "TombstoneFailureThreshold", value);
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private void write(List<ShardEvent> events) {
        await(store.write(new ShardRecord(SHARD, ++sequence, epoch, events)));
    }

    private void write(int from, int before, IntFunction<ShardEvent> event) {
        Parallel.chunks(IntStream.range(from, before).mapToObj(event).toList(), 500)
                .forEach(this::write);
    }

    private static String id(int number) {
        return Ids.hash("m" + number);
    }

    @Test
    void aShardStartsWithFinishedTimersBeforeAndBehindThoseThatAreLeft() {
        startsAfterTimers(i -> at(0).plusMillis(i * 600_000L / MANY));
    }

    @Test
    void aShardStartsWhenAllFinishedTimersWereDueAtOneInstant() {
        startsAfterTimers(_ -> at(0));
    }

    private void startsAfterTimers(IntFunction<Instant> due) {
        int middle = MANY / 4;
        write(List.of(new ShardEvent.Delayed(message(id(MANY), "s", 0), at(601))));
        for (int from = 0; from < MANY; from += 400) {
            int before = Math.min(MANY, from + 400);
            write(from, before, i -> new ShardEvent.Delayed(message(id(i), "s", 0), due.apply(i)));
            write(IntStream.range(from, before)
                    .filter(i -> i != middle)
                    .<ShardEvent>mapToObj(i -> new ShardEvent.Undelayed(id(i)))
                    .toList());
        }

        epoch = await(store.own(SHARD));
        assertThat(await(store.shard(SHARD, at(3_600))).delayed())
                .extracting(one -> one.message().id())
                .containsExactly(id(middle), id(MANY));
        write(List.of(new ShardEvent.Undelayed(id(middle))));
        assertThat(await(store.due(SHARD, at(-1), at(601)))).extracting(Due::at).containsExactly(at(601));
    }

    @Test
    void aShardStartsAfterAFloodOfWaitsHasEnded() {
        var message = message("m", "s", 0);
        write(List.of(new ShardEvent.Accepted(message, List.of(run("r", SHARD, message, RunState.WAITING, null)))));
        // A third of the slots are deleted, the others emptied.
        int last = 2 * MANY;
        write(0, last + 1, i -> new ShardEvent.Awaiting("r", i, TYPE, Map.of(), at(0)));
        write(1, last, i -> new ShardEvent.AwaitingOver("r", i));

        epoch = await(store.own(SHARD));
        assertThat(await(store.waiting(TYPE))).extracting(Waiting::step).containsExactly(0, last);
        assertThat(await(store.shard(SHARD, at(0))).sequence()).isEqualTo(sequence);
        write(List.of(new ShardEvent.AwaitingOver("r", last)));
        assertThat(await(store.waiting(TYPE))).extracting(Waiting::step).containsExactly(0);
    }

    private static ShardEvent accepted(String id, long second, RunState state) {
        var message = message(id, "s", second);
        return new ShardEvent.Accepted(message, List.of(run(id, SHARD, message, state, null)));
    }

    @Test
    void pruningAndListsGoOnBehindPrunedMessages() {
        write(List.of(accepted("failed", 0, RunState.FAILED)));
        write(0, MANY, i -> accepted(id(i), 100 + i * 600L / MANY, RunState.CANCELLED));
        write(List.of(accepted("next", 800, RunState.COMPLETED), accepted("last", 900, RunState.CANCELLED)));
        assertThat(await(store.prune(at(750)))).isEqualTo(MANY);
        assertThat(await(store.prune(at(850)))).isEqualTo(1);

        for (var type : Arrays.asList(null, TYPE)) {
            assertThat(await(store.messages(type, null, 10, null)).items())
                    .extracting(one -> one.message().id())
                    .containsExactly("last", "failed");
        }
        for (var rule : Arrays.asList(null, "Rule.of")) {
            assertThat(await(store.runs(null, rule, 10, null)).items())
                    .extracting(RunRecord::id)
                    .containsExactly("last", "failed");
        }
        assertThat(await(store.runs(RunState.CANCELLED, null, 10, null)).items())
                .extracting(RunRecord::id)
                .containsExactly("last");
        assertThat(await(store.messagesAfter(0, 2)))
                .extracting(one -> one.message().id())
                .containsExactly("failed", "last");
        assertThat(await(store.arrived(TYPE, Map.of(), at(0), 10)))
                .extracting(Message::id)
                .containsExactly("failed", "last");

        long before = reads("k_feed");
        assertThat(await(store.prune(at(100_000)))).isEqualTo(1);
        assertThat(reads("k_feed") - before)
                .as("one read on each side of what was pruned")
                .isEqualTo(2);
        assertThat(Position.time(await(store.lastPosition()))).isEqualTo(at(0).toEpochMilli());
    }

    @Test
    void heldMessagesAreReadOnceAndGoWhenTheirHoldEnds() {
        write(0, 450, i -> accepted(id(i), 100L + i, RunState.COMPLETED));
        var plan = new PrunePlan() {
            @Override
            public Instant before() {
                return at(100_000);
            }

            @Override
            public Map<String, Instant> held() {
                return Map.of(TYPE, at(105));
            }
        };
        assertThat(await(store.prune(plan))).isEqualTo(5);
        // The second pass finds the deleted ones gone.
        assertThat(await(store.prune(plan))).isZero();
        long before = reads("k_feed");
        assertThat(await(store.prune(plan))).isZero();
        assertThat(reads("k_feed")).isEqualTo(before);
        assertThat(await(store.prune(at(100_000)))).isEqualTo(445);
    }

    private long reads(String table) {
        return asked.stream().filter(query -> query.contains("FROM " + table)).count();
    }

    @Test
    void listsLeaveOutPrunedPartitionsThoughAnOlderMessageStays() {
        write(List.of(accepted("failed", 0, RunState.FAILED), accepted("done", 100_000, RunState.COMPLETED)));
        assertThat(await(store.prune(at(200_000)))).isEqualTo(1);
        for (var what : List.of(ShardTables.MESSAGES, ShardTables.type(TYPE), ShardTables.rule("Rule.of"))) {
            assertThat(await(new BucketedLists(new Cql(session)).upTo(what, Long.MAX_VALUE)))
                    .extracting(Partition::bucket)
                    .containsExactly(Position.bucket(Position.first(at(0))));
        }
    }

    @Test
    void anAbortedReadIsNotATransientFailure() {
        var cql = new Cql(session);
        threshold(1);
        for (int slot = 0; slot < 2; slot++) {
            await(cql.run("DELETE FROM k_wait WHERE type = 'gone' AND shard = 0 AND slot = ?", slot));
        }
        assertThatThrownBy(() -> await(cql.all("SELECT body FROM k_wait WHERE type = 'gone'")))
                .cause()
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-3080"));
    }
}
