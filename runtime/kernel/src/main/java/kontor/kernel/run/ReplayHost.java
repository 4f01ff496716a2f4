package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.jetbrains.annotations.ApiStatus;

/** The host of a replay that only has a run's record: no store, no entities and no connectors. It must stop before a new step. */
@ApiStatus.Internal
public abstract class ReplayHost implements RunHost, Trial {
    private final Model model;
    private final Instant clock;

    protected ReplayHost(Model model, Instant clock) {
        this.model = model;
        this.clock = clock;
    }

    /** Replays a run on the calling thread, which must be a virtual one. Never returns. */
    public final void replay(Ticket ticket) {
        Resumption.tryNewest(ticket, this, this);
    }

    /** Blocks the calling thread until it is collected, because nothing may be thrown through the author's code. */
    protected static void abandonThread() {
        new CompletableFuture<>().join();
    }

    @Override
    public Model model() {
        return model;
    }

    @Override
    public Instant clock() {
        return clock;
    }

    @Override
    public void checkpoint(Progress progress) {
        // A replay is never cancelled.
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parent(EachPage page) {
        return CompletableFuture.completedStage(Optional.empty());
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Override
    public boolean hasStore() {
        return false;
    }

    @Override
    public Store store() {
        throw effect();
    }

    @Override
    public void record(Progress progress) {
        throw effect();
    }

    @Override
    public void suspend(Progress progress, Suspension reason) {
        throw effect();
    }

    @Override
    public Outcome reply(int step) {
        throw effect();
    }

    @Override
    public EntityAnswer entity(EntityRequest request) {
        throw effect();
    }

    @Override
    public JsonNode connector(String name, String operation, JsonNode request, String key) {
        throw effect();
    }

    private static IllegalStateException effect() {
        return new IllegalStateException("a trial ends before its first effect");
    }
}
