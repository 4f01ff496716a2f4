package kontor.store.cassandra;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.versions;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class EventOfStepTest {
    private static final StepKey ABSENT = new StepKey("run-70", 0, "");

    private final List<Stored> writes = versions("x", 1_010);

    @Test
    void aLookUpReadsLittleOfALongHistoryAndIsRightWithoutItsIndex() {
        var reads = new AtomicInteger();
        var session = SpyingSession.session(
                Keyspace.emptied(), text -> reads.addAndGet(text.contains("FROM k_event") ? 1 : 0));
        try (var store = Keyspace.store(session, List.of(THING), SHARDS)) {
            long epoch = await(store.own(writes.getFirst().shard()));
            writes.stream()
                    .map(one -> store.write(new Stored(
                            one.noun(),
                            one.id(),
                            one.shard(),
                            epoch,
                            one.event(),
                            one.before(),
                            one.after(),
                            one.caused())))
                    .toList()
                    .forEach(written -> await(written));
            assertFinds(store);
            reads.set(0);
            await(store.applied("Thing", "x", ABSENT, at(0)));
            assertThat(reads)
                    .as("the newest events, in two partitions, and the index")
                    .hasValue(3);

            Keyspace.change(session, "DROP INDEX k_event_run");
            assertFinds(store);
            Schema.open(Keyspace.settings(), SHARDS).close();
            assertThat(session.execute("DESCRIBE INDEX k_event_run").all()).hasSize(1);
            assertFinds(store);
        }
    }

    private void assertFinds(Store store) {
        for (int version : List.of(1, 946, 947, 1_010)) {
            var event = writes.get(version - 1).event();
            assertThat(await(store.applied("Thing", "x", event.key(), at(0)))).contains(event);
        }
        assertThat(await(store.applied("Thing", "x", ABSENT, at(0)))).isEmpty();
    }
}
