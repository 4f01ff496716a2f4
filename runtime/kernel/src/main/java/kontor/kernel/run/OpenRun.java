package kontor.kernel.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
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
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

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

    /** Returns the run as it will be once an attempt that is executing has ended cleanly. */
    public OpenRun atRest() {
        return run.phase() == RunPhase.EXECUTING
                ? new OpenRun(run.in(RunState.WAITING).withError(null), message, steps)
                : this;
    }

    /** Returns the run with the targets and requests of its steps in the names of a release. Outcomes stay as recorded. */
    public OpenRun inNamesOf(Model code) {
        return new OpenRun(run, message, new StepMatch(code).inOwnNames(steps));
    }

    /** Returns the time since which messages count for the run's waits. For a branch, that is when its parent began. */
    Instant waitsSince() {
        var origin = message;
        while (EachPage.isBranch(origin)) {
            origin = Objects.requireNonNull(EachPage.in(origin)).message();
        }
        return origin.accepted();
    }

    /** Reads a run; empty if it does not exist. */
    public static CompletionStage<Optional<OpenRun>> read(Store store, String id) {
        return readAlone(store, id).thenCompose(found -> {
            var parent = found.map(OpenRun::absentParent).orElse(null);
            return parent == null
                    ? CompletableFuture.completedStage(found)
                    : read(store, parent)
                            .thenApply(above ->
                                    above.map(found.orElseThrow()::carrying).or(() -> found));
        });
    }

    /** Reads a run without the steps of its parent. */
    @ApiStatus.Internal
    public static CompletionStage<Optional<OpenRun>> readAlone(Store store, String id) {
        return store.parked(id)
                .thenApply(found -> found.map(one -> new OpenRun(one.run(), one.message(), one.steps())));
    }

    /** Returns the id of the parent whose steps a replay needs; null if there is none, or if the message carries them. */
    @ApiStatus.Internal
    public @Nullable String absentParent() {
        var page = EachPage.in(message);
        return page == null || page.prefix() != null ? null : page.parent();
    }

    /** Returns a row or a branch with the steps of its parent in its message. */
    @ApiStatus.Internal
    public OpenRun carrying(OpenRun parent) {
        var whole = Objects.requireNonNull(EachPage.in(message))
                .carrying(new ActiveRun(parent.run, parent.message, parent.steps), EachPage.in(parent.message));
        return new OpenRun(run, message.as(message.type(), Wire.tree(whole)), steps);
    }

    /** Returns the run as a line of an export. */
    @ApiStatus.Internal
    public ObjectNode exported(Instant at) {
        return ((ObjectNode) Wire.tree(this)).put("exportedAt", at.toString());
    }
}
