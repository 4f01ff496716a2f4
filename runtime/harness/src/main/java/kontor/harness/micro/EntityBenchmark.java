package kontor.harness.micro;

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
import kontor.kernel.message.Cause;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The decisions of an entity, without its store. */
@State(Scope.Thread)
public class EntityBenchmark {
    private final NounModel noun = Fixtures.noun("Counter");
    private final EntityCommand increment = new EntityCommand.Update(
            List.of(new EntityCommand.FieldChange("usage", Change.Kind.ADD, Json.of(1))), true);
    private final Cause cause = new Cause("m1", "Counter.track", "r1", "CounterBusiness.track", 0, null);
    private final Host host = new Host();
    private final EntityMachine machine = new EntityMachine(
            noun, "k17", EntityState.NONE, new EntityWrites(Fixtures.MODEL, new LogicalClock(), 0, 1), host);
    private long steps;

    /** One increment: decided, reported as written, and answered. */
    @Benchmark
    public Object increment() {
        var now = Fixtures.NOW.plusMillis(++steps);
        var request =
                new EntityRequest(noun, "k17", increment, new StepKey("r" + steps, 0, "h"), true, cause, 0, now, false);
        host.answer = null;
        machine.handle(new EntityInput.Step(request, this), now);
        machine.handle(new EntityInput.Written(), now);
        if (host.answer instanceof EntityAnswer.Done done && done.version() == steps) {
            return done;
        }
        throw new IllegalStateException("increment " + steps + " was answered " + host.answer);
    }

    private static final class Host implements EntityMachine.Host {
        @Nullable
        Object answer;

        @Override
        public void answer(Object caller, Object answer) {
            this.answer = answer;
        }

        @Override
        public void call(Function<Store, CompletionStage<EntityInput>> call) {
            throw new IllegalStateException("the first attempt of an increment needs no store");
        }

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
}
