package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** A run that is retried keeps its turn if its rule says so. */
class InOrderTest {
    static final class Clinic implements Business {
        final Rule booked = on($.Item.seen, seen -> {})
                .retry(new Retry(3, Duration.ofHours(1), Duration.ofHours(9)))
                .inOrder();
    }

    private static final Model MODEL = Warehouse.model(Clinic.class);
    private static final End THREW = new End.Threw("KON-5002", "503");
    private static final End DONE = new End.Returned(Json.of(null));

    private ShardFixture fixture = new ShardFixture(MODEL, 0);

    private String run(int number) {
        return fixture.runIds().get(number);
    }

    private void twoOfOneSubject() {
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i1"), ShardFixture.seen("m3", "i2"));
        assertThat(fixture.started()).containsExactly("m1", "m3");
        fixture.finish(run(0), THREW);
        assertThat(fixture.state(run(0))).isEqualTo(RunState.RETRYING);
        assertThat(fixture.started()).isEmpty();
    }

    @Test
    void otherRunsOfItsSubjectWaitUntilARetriedRunHasEnded() {
        twoOfOneSubject();
        fixture.wake(run(0), Duration.ofMinutes(30));
        assertThat(fixture.started()).containsExactly("m1");
        fixture.finish(run(0), DONE);
        assertThat(fixture.started()).containsExactly("m2");
    }

    @Test
    void theTurnIsKeptOverACrash() {
        twoOfOneSubject();
        var active = List.of(fixture.active(run(0)), fixture.active(run(1)));
        var none = ShardSnapshot.empty(0);
        fixture = new ShardFixture(
                new Settings(0, 8, 5, 3, 2),
                MODEL,
                new ShardSnapshot(
                        0,
                        1,
                        active,
                        none.pending(),
                        none.outbox(),
                        none.posted(),
                        none.taken(),
                        none.delayed(),
                        none.each(),
                        none.schedules(),
                        none.waiting(),
                        none.pages()));
        assertThat(fixture.started()).isEmpty();
        fixture.wake(run(0), Duration.ofMinutes(30));
        assertThat(fixture.started()).containsExactly("m1");
        fixture.finish(run(0), DONE);
        assertThat(fixture.started()).containsExactly("m2");
    }

    @Test
    void theNextRunBeginsWhenTheRetriedOneIsCancelled() {
        twoOfOneSubject();
        fixture.tell(new ShardCommand.Operate(fixture.active(run(0)), Operation.CANCEL, "waiter"));
        assertThat(fixture.state(run(0))).isEqualTo(RunState.CANCELLED);
        assertThat(fixture.started()).containsExactly("m2");
    }
}
