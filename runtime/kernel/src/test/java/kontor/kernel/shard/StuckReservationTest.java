package kontor.kernel.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityInput;
import kontor.kernel.entity.EntityMachine;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.words.Warehouse;
import org.junit.jupiter.api.Test;

/** An entity is reserved for a transaction whose coordinator does not answer. */
class StuckReservationTest implements EntityMachine.Host {
    private static final Instant AT = ShardHarness.AT;
    private static final TransactionRow.Reservation STUCK = new TransactionRow.Reservation(
            "stuck", 1, new EntityVersion(Warehouse.ITEM.firstName(), "i1", 0), Cause.ofStep("r0", 0), null, AT);

    private final List<Object> answers = new ArrayList<>();

    @Test
    void itsShardRemindsItEachSecondAfterTheFirst() {
        var shard = ShardHarness.of(Warehouse.EMPTY, 2);
        shard.tell(new ShardCommand.Reserved(STUCK));
        shard.tell(new ShardCommand.Nudge());
        assertThat(shard.effects(Effect.Remind.class)).isEmpty();

        shard.tell(new ShardCommand.Nudge());
        assertThat(shard.effects(Effect.Remind.class)).containsExactly(new Effect.Remind(STUCK.entity()));
    }

    @Test
    void aTransactionBehindItIsSentBackAfterTenSeconds() {
        var entity = new EntityMachine(
                Warehouse.ITEM,
                "i1",
                EntityState.NONE,
                new EntityWrites(Warehouse.EMPTY, new LogicalClock(), 0, 1),
                this);
        var prepare = new EntityCommand.Prepare(new EntityCommand.Delete(), "next", 0, true);
        entity.handle(
                new EntityInput.Step(
                        new EntityRequest(
                                Warehouse.ITEM,
                                "i1",
                                prepare,
                                new StepKey("r1", 0, "h"),
                                true,
                                Cause.UNKNOWN,
                                1,
                                AT,
                                false),
                        this),
                AT);
        entity.handle(new EntityInput.StillReserved(), AT.plusSeconds(10));
        assertThat(answers).isEmpty();

        entity.handle(new EntityInput.StillReserved(), AT.plusSeconds(11));
        assertThat(answers).containsExactly(new EntityAnswer.Contended("stuck"));
    }

    @Override
    public TransactionRow.Reservation reservation() {
        return STUCK;
    }

    @Override
    public void answer(Object caller, Object answer) {
        answers.add(answer);
    }

    @Override
    public void call(Function<Store, CompletionStage<EntityInput>> call) {}

    @Override
    public void askOwner(String owner, UniqueValues.Value value) {}

    @Override
    public void write(Stored stored) {}

    @Override
    public void publish(Stored stored) {}

    @Override
    public void giveUp(Store.Claim claim) {}

    @Override
    public void stop() {}
}
