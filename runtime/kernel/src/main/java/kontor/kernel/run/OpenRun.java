package kontor.kernel.run;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.run.replay.StepMatch;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;

/**
 * A run with everything that a replay needs without the store: one line of {@code kontor export --runs}.
 *
 * @param run the run
 * @param message its message; the page of a row carries the parent's steps
 * @param steps its recorded steps
 */
public record OpenRun(RunRecord run, Message message, List<StepRecord> steps) {
    /** The states of runs that have not ended. */
    public static final List<RunState> STATES =
            Arrays.stream(RunState.values()).filter(state -> !state.ended()).toList();

    /** Returns the run as it will be once its attempt has ended cleanly. */
    public OpenRun atRest() {
        return run.state() == RunState.RUNNING
                ? new OpenRun(run.in(RunState.WAITING).withError(null), message, steps)
                : this;
    }

    /** Returns the run with the targets and requests of its steps in the names of a release. Outcomes stay as recorded. */
    public OpenRun inNamesOf(Model code) {
        return new OpenRun(run, message, new StepMatch(code).inOwnNames(steps));
    }

    /** Reads a run; empty if it does not exist. */
    public static CompletionStage<Optional<OpenRun>> read(Store store, String id) {
        return store.parked(id)
                .thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : withParent(store, found.get().message())
                                .thenApply(message -> Optional.of(new OpenRun(
                                        found.get().run(), message, found.get().steps()))));
    }

    private static CompletionStage<Message> withParent(Store store, Message message) {
        var page = EachPage.in(message);
        if (page == null || page.prefix() != null) {
            return CompletableFuture.completedStage(message);
        }
        return read(store, page.parent())
                .thenApply(found -> found.map(parent -> page.carrying(
                                new ActiveRun(parent.run, parent.message, parent.steps), EachPage.in(parent.message)))
                        .map(whole -> message.as(message.type(), Wire.tree(whole)))
                        .orElse(message));
    }
}
