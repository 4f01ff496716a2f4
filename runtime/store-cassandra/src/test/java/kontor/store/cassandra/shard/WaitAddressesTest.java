package kontor.store.cassandra.shard;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.WaitAddress;
import kontor.store.cassandra.CassandraStore;
import kontor.store.cassandra.Keyspace;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rows of waits in Cassandra: how many a message reads, and what owners and versions leave to each other. */
@Tag("slow")
final class WaitAddressesTest {
    private static final int SHARD = 3;
    private static final String TYPE = "Thing.came";
    /** A wait as the releases without addresses stored it. */
    private static final String RELEASED = """
            {"run":"r","step":7,"shard":3,"equals":{"id":"\\"t7\\""},"since":"2026-11-01T00:00:00Z","type":"Thing.came"}""";

    private final AtomicInteger rowsRead = new AtomicInteger();
    private final CqlSession session = counting(Keyspace.emptied());
    private final CassandraStore store = Keyspace.store(session, List.of(), SHARDS);
    private long epoch = await(store.own(SHARD));
    private long sequence;

    private CqlSession counting(CqlSession real) {
        var types = new Class<?>[] {CqlSession.class};
        return (CqlSession) Proxy.newProxyInstance(getClass().getClassLoader(), types, (_, method, arguments) -> {
            var answer = method.invoke(real, arguments);
            return method.getName().equals("executeAsync")
                    ? ((CompletionStage<?>) answer).thenApply(rows -> {
                        rowsRead.addAndGet(((AsyncResultSet) rows).remaining());
                        return rows;
                    })
                    : answer;
        });
    }

    @BeforeEach
    void startRun() {
        var message = StoreFixtures.message("m", "x", 1);
        var run = StoreFixtures.run("r", SHARD, message, RunState.WAITING, null);
        write(List.of(new ShardEvent.Accepted(message, List.of(run))));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write(List<? extends ShardEvent> events) {
        await(store.write(new ShardRecord(SHARD, ++sequence, epoch, List.copyOf(events))));
    }

    private static WaitAddress address(int thing) {
        return WaitAddress.of(TYPE, Map.of("id", "\"t" + thing + "\""));
    }

    private static ShardEvent waitFor(int step, int thing) {
        return new ShardEvent.Awaiting("r", step, TYPE, Map.of("id", "\"t" + thing + "\""), at(0), address(thing));
    }

    private List<Integer> stepsAt(int thing) {
        return await(store.waitingAt(TYPE, Set.of(address(thing)))).stream()
                .map(Waiting::step)
                .toList();
    }

    @Test
    void aMessageReadsOneRowForTheFormAndOneForItsWaitAmongAThousand() {
        write(IntStream.range(0, 1_000).mapToObj(i -> waitFor(i, i)).toList());
        rowsRead.set(0);

        assertThat(await(store.waitForms(TYPE))).hasSize(1);
        assertThat(stepsAt(500)).containsExactly(500);
        assertThat(stepsAt(-1)).isEmpty();
        assertThat(rowsRead).hasValue(2);
    }

    @Test
    void theNextOwnerEndsAndAddsWaitsAtAnAddressWithoutTouchingTheOthers() {
        write(List.of(waitFor(1, 0), waitFor(2, 0), waitFor(3, 0)));
        epoch = await(store.own(SHARD));

        write(List.of(new ShardEvent.AwaitingOver("r", 2), waitFor(4, 0), waitFor(5, 0)));

        assertThat(stepsAt(0)).containsExactly(1, 3, 4, 5);
    }

    @Test
    void aWaitOfAnEarlierReleaseIsFiledAndStaysWhereThatReleaseLooksForIt() {
        var body = ByteBuffer.wrap(ShardTables.utf8(RELEASED));
        session.execute(
                "INSERT INTO k_shard (shard, kind, slot, name, n, m, body) VALUES (3, 9, 0, 'r.7', 0, 0, ?)", body);
        session.execute("INSERT INTO k_wait (type, shard, slot, body) VALUES (?, 3, 0, ?)", TYPE, body);
        epoch = await(store.own(SHARD));
        var released = await(store.shard(SHARD, at(0))).waiting().getFirst();
        assertThat(released.address()).isNull();

        write(List.of(new ShardEvent.WaitFiled("r", 7, address(7), 0)));

        assertThat(stepsAt(7)).containsExactly(7);
        assertThat(await(store.waiting(TYPE))).containsExactly(released.at(address(7)));
    }
}
