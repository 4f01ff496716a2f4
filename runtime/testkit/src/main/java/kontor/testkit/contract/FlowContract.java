package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateEntry;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateRequest;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Notice;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.Stage;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import org.junit.jupiter.api.Test;

/** The rows of flow control and of transactions. */
public interface FlowContract extends StoreUnderTest {
    private static ShardEvent put(FlowRow row) {
        return new ShardEvent.FlowMoved(row.name(), row);
    }

    @Test
    default void rowsOfFlowControlBelongToTheirShardWhateverTheHorizonAndAreNoTimers() {
        var stage = new Stage(new GateId("Shop.sync", "throttle-by-key", "Müller"), 5, Duration.ofMinutes(1));
        var terms =
                new Pass.Terms("Müller", -1, new GateRequest.Item("/events", "m1", at(1), 120), "FIRST", true, false);
        var pass = new Pass("r1", "Shop.sync", List.of(stage), 0, Pass.Status.QUEUED, terms, null);
        var entry = new GateEntry(7, pass.request(0), GateEntry.State.WAITING, 1, at(1), at(2));
        record(0, 1, put(pass), put(entry));
        record(1, 1, put(pass));

        var shard = got(store().shard(0, at(0)));
        assertThat(shard.flow()).containsExactlyInAnyOrder(pass, entry);
        assertThat(got(store().shard(0, at(1_000_000))).delayed()).isEmpty();
        assertThat(got(store().due(0, Instant.EPOCH.minusSeconds(1), at(1_000_000))))
                .isEmpty();

        var ending = pass.ending(new Outcome.Refused("KON-5300", "no key"));
        record(
                0,
                2,
                new ShardEvent.FlowMoved(pass.name(), null),
                put(ending),
                put(entry),
                new ShardEvent.FlowMoved(entry.name(), null));
        assertThat(got(store().shard(0, at(0))).flow()).containsExactly(ending);
        assertThat(got(store().shard(1, at(0))).flow()).containsExactly(pass);
    }

    @Test
    default void aSignalThatWaitsForItsRunIsARowToo() {
        var heirs = List.of(new GateSignal.Member("r2", 0, "/events", "m2"));
        var turn = new GateSignal.Leave(new GateId("Shop.export", GateId.TURN, ""), "r1", false);
        var notice = new Notice(
                3, new GateSignal.Inherit(heirs, BatchSteps.members(heirs, at(1)), RunState.RUNNING, null, turn));
        record(0, 1, put(notice));
        assertThat(got(store().shard(0, at(0))).flow()).containsExactly(notice);
    }

    @Test
    default void aTransactionThatIsUnderWayKeepsItsRowsAndItsEventsKeepTheirLink() {
        var rows = StoreFixtures.transactionRows();
        record(0, 1, rows.stream().map(FlowContract::put).toArray(ShardEvent[]::new));
        write(StoreFixtures.createdInTransaction("a", "{'id':'a'}", 1));

        assertThat(got(store().shard(0, at(0))).flow()).containsExactlyInAnyOrderElementsOf(rows);
        assertThat(got(store().history("Thing", "a", 0, 9)))
                .map(event -> Objects.requireNonNull(event.cause()).transaction())
                .containsExactly(StoreFixtures.LINK);
    }
}
