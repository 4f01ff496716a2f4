package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompensationTest {
    static final class Shop implements Business {
        final Rule greet =
                on($.Item.seen, seen -> {}).retry(new Retry(2, Duration.ofSeconds(1), Duration.ofSeconds(1)));
    }

    private final ShardHarness harness = ShardHarness.of(Warehouse.model(Shop.class), 1);
    private final String run;

    CompensationTest() {
        harness.submit(ShardHarness.seen("m1", "i1"));
        run = harness.run("Shop.greet", "m1");
        harness.records(run, ShardHarness.step(0, "ask"));
        harness.records(run, done(1, Undo.REGISTERED));
    }

    private static Progress done(int index, String kind) {
        var step = new StepRecord(
                index, kind, "", "h", Json.object(), new Done(Json.of(null)), ShardHarness.AT, ShardHarness.AT, 1);
        return new Progress(List.of(step), List.of());
    }

    private void fails(End end) {
        harness.ends(run, end);
        compensates();
        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);
    }

    /** The run is read again at once, without a timer. */
    private void compensates() {
        assertThat(harness.effects(Effect.Load.class)).containsExactly(new Effect.Load(run));
        harness.loaded(run);
    }

    private Refused error() {
        return Objects.requireNonNull(harness.record(run).error());
    }

    @Test
    void aRefusedRunGetsAMarkerAndIsStartedToCompensate() {
        harness.ends(run, new End.Stopped("KON-2500", "sold out"));

        var mark = harness.stored(run).steps().getLast();
        assertThat(mark.index()).isEqualTo(2);
        assertThat(mark.kind()).isEqualTo("undoing");
        assertThat(mark.outcome()).isEqualTo(new Refused("KON-2500", "sold out"));
        assertThat(mark.request())
                .as("the ask is not answered")
                .isEqualTo(Json.object().put("open", 0));
        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);

        compensates();
        assertThat(harness.record(run).attempts()).isEqualTo(1);
        harness.ends(run, new End.Undone(new Refused("KON-2500", "sold out")));

        assertThat(harness.state(run)).isEqualTo(RunState.REFUSED);
        assertThat(error()).isEqualTo(new Refused("KON-2500", "sold out"));
    }

    @Test
    void compensationFollowsTheLastAttemptAndHasAttemptsOfItsOwn() {
        harness.ends(run, new End.Threw("KON-5001", "bad luck"));
        assertThat(harness.stored(run).steps()).hasSize(2);
        harness.passes(Duration.ofSeconds(2));
        harness.wakes(run);
        fails(new End.Threw("KON-5001", "bad luck"));

        harness.ends(run, new End.Threw("KON-5002", "no luck either"));
        assertThat(harness.state(run)).isEqualTo(RunState.RETRYING);
        harness.passes(Duration.ofSeconds(2));
        harness.wakes(run);
        assertThat(harness.record(run).attempts()).isEqualTo(2);
        harness.ends(run, new End.Threw("KON-5002", "no luck either"));

        assertThat(harness.state(run)).isEqualTo(RunState.FAILED);
        assertThat(error().code()).isEqualTo("KON-5107");
        assertThat(error().detail()).contains("KON-5001 (bad luck)", "KON-5002 (no luck either)");
    }

    @Test
    void aTimeoutFromOutsideCompensatesToo() {
        harness.ends(run, new End.Threw("KON-5201", "too long"));
        harness.passes(Duration.ofSeconds(2));
        harness.wakes(run);
        fails(new End.Threw("KON-5201", "too long"));
        assertThat(harness.stored(run).steps().getLast().kind()).isEqualTo("undoing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KON-5102", "KON-5103", "KON-5106"})
    void aRunWhoseCodeChangedIsNotCompensated(String code) {
        harness.ends(run, new End.Stopped(code, "changed"));

        assertThat(harness.state(run)).isEqualTo(RunState.FAILED);
        assertThat(harness.stored(run).steps()).hasSize(2);
    }

    @Test
    void aCancelledRunIsNotCompensated() {
        harness.operate(run, Operation.CANCEL);
        harness.ends(run, new End.Threw("KON-5001", "bad luck"));

        assertThat(harness.state(run)).isEqualTo(RunState.CANCELLED);
        assertThat(harness.stored(run).steps()).hasSize(2);
    }

    @Test
    void aManualRetryContinuesACompensationThatFailed() {
        fails(new End.Stopped("KON-2500", "sold out"));
        harness.records(run, done(3, "send"));
        harness.ends(run, new End.Stopped("KON-2500", "cannot"));
        assertThat(error().code()).isEqualTo("KON-5107");

        harness.operate(run, Operation.RETRY);
        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);
        harness.ends(run, new End.Undone(new Refused("KON-2500", "sold out")));

        assertThat(error()).isEqualTo(new Refused("KON-2500", "sold out"));
    }

    @Test
    void aManualRetryOfACompensatedRunMayFailAndCompensateAgain() {
        fails(new End.Stopped("KON-2500", "sold out"));
        harness.records(run, done(2, Undo.DONE));
        harness.ends(run, new End.Undone(new Refused("KON-2500", "sold out")));
        harness.operate(run, Operation.RETRY);

        harness.ends(run, new End.Stopped("KON-2500", "nothing done yet"));
        assertThat(harness.state(run)).isEqualTo(RunState.REFUSED);

        harness.operate(run, Operation.RETRY);
        harness.records(run, done(3, Undo.REGISTERED));
        fails(new End.Stopped("KON-2500", "sold out again"));
        var mark = harness.stored(run).steps().getLast();
        assertThat(mark.index()).isEqualTo(4);
        assertThat(mark.request())
                .as("the ask of the first time does not count")
                .isEqualTo(Json.object().put("open", 4));
        assertThat(mark.kind()).isEqualTo("undoing");
    }
}
