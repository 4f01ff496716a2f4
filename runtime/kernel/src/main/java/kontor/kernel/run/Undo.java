package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.personal.Erasure;
import kontor.kernel.port.Gateway.Effects;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The markers that compensation leaves among a run's steps. Each {@code undo} that the author registers is a step. When
 * the run has failed permanently, a marker follows its last step, and the compensating steps follow the marker. Once
 * they are done the marker says so, and a manual retry numbers its steps on from there, so they are new to everything
 * outside.
 */
public final class Undo {
    /** The kind of the step that registers a compensation. */
    public static final String REGISTERED = "undo";
    /** The kind of the marker while the compensations run. */
    public static final String BEGUN = "undoing";
    /** The kind of the marker once the compensations are done. */
    public static final String DONE = "undone";

    /** In the marker of a finished compensation, the number of confirmations that concerned earlier ones. */
    private static final String CONFIRMATIONS = "confirmations";

    private static final String STARTS = "starts";

    /** In the marker of a cancelled run, the branches or rows that it has stopped, and that no registration covers. */
    static final String STOPPED = "stopped";

    // After a change of code, it is unknown what the compensations would reverse.
    private static final Set<String> CODE_CHANGED =
            Code.ids(Code.REPLAY_DIFFERS, Code.CHANGED_DURING_STEP, Code.STEP_APPLIED_DIFFERENTLY);

    private Undo() {}

    /** Whether a run that failed permanently with this error is compensated. If its stopped branches could not be, it goes on once they are. */
    public static boolean follows(Refused error) {
        return !CODE_CHANGED.contains(error.code())
                && !error.code().equals(Erasure.RUN_FAILED)
                && !Code.BATCH_MAY_REPEAT.is(error.code())
                && !Code.RETRY_MAY_REPEAT.is(error.code())
                && !Code.BRANCHES_NOT_UNDONE.is(error.code())
                && !Code.SECRET_LOST.is(error.code());
    }

    /**
     * Returns the marker that follows a run's last step. Its outcome is the run's error.
     *
     * @param open the first step whose outcome is not known, or the marker's own index: outcomes that arrive later must
     *     not change what is compensated
     */
    public static StepRecord begun(int index, int open, Refused error, Instant at) {
        return new StepRecord(
                index, StepKind.UNDOING.word(), "", "", Json.object().put("open", open), error, at, at, 1);
    }

    /** Whether a run with these steps is compensating. */
    public static boolean isUnderWay(List<StepRecord> steps) {
        return steps.stream().anyMatch(StepKind.UNDOING::is);
    }

    /** Returns the marker of the last compensation that a run has finished; null if there is none. */
    @ApiStatus.Internal
    public static @Nullable StepRecord lastDone(List<StepRecord> steps) {
        for (var step : steps.reversed()) {
            if (StepKind.UNDONE.is(step)) {
                return step;
            }
        }
        return null;
    }

    /** Whether a run has taken no step since its last compensation, so that a retry begins at the top of its rule. */
    @ApiStatus.Internal
    public static boolean beginsAgain(List<StepRecord> steps) {
        return lastDone(steps) instanceof StepRecord marker && steps.getLast().index() < next(marker);
    }

    /** Returns what an operator has last said about all effects in doubt since a compensation, or without one at all; null if nobody has. */
    @ApiStatus.Internal
    public static @Nullable Effects confirmedSince(@Nullable StepRecord done, RunRecord run) {
        var all = confirmations(run);
        int earlier = done == null ? 0 : done.request().path(CONFIRMATIONS).asInt();
        return all.size() > earlier ? all.getLast() : null;
    }

    private static List<Effects> confirmations(RunRecord run) {
        return run.operations().stream()
                .filter(one -> !one.forOneStep())
                .flatMap(one -> Stream.ofNullable(one.effects()))
                .toList();
    }

    /** Returns the steps since a run last began at the top of its rule, without those that compensate. */
    public static List<StepRecord> unreversed(List<StepRecord> steps) {
        int from = steps.stream()
                .filter(StepKind.UNDONE::is)
                .mapToInt(Undo::next)
                .max()
                .orElse(0);
        return steps.stream()
                .filter(step -> step.index() >= from)
                .takeWhile(step -> !StepKind.UNDOING.is(step))
                .toList();
    }

    /** Returns the last step of a compensated run if it has no outcome: it may have had an effect, and its {@code undo} was not reached. */
    public static List<StepRecord> cutOff(List<StepRecord> steps) {
        return steps.reversed().stream()
                .dropWhile(step -> !StepKind.UNDONE.is(step))
                .skip(1)
                .limit(1)
                .filter(step -> step.outcome() == null && StepKind.of(step).callsOutside())
                .toList();
    }

    /** Returns the number of compensations that a run has registered and not finished. */
    public static int pending(List<StepRecord> steps) {
        return (int) unreversed(steps).stream()
                        .filter(step -> StepKind.of(step).registersUndo())
                        .count()
                + (steps.stream().anyMatch(Undo::awaitsStopped) ? 1 : 0);
    }

    /** Whether a step is the marker of a compensation that begins by waiting for stopped branches or rows. */
    @ApiStatus.Internal
    public static boolean awaitsStopped(StepRecord step) {
        return StepKind.UNDOING.is(step) && step.request().has(STOPPED);
    }

    @ApiStatus.Internal
    public static int open(StepRecord begun) {
        return begun.request().path("open").asInt();
    }

    /** Returns the marker of a finished compensation. {@code next} is the first step index of a retry. */
    @ApiStatus.Internal
    public static StepRecord done(StepRecord begun, int undos, int next, Instant at) {
        var request = Json.object().put("undos", undos).put("next", next);
        return new StepRecord(
                begun.index(),
                StepKind.UNDONE.word(),
                "",
                "",
                request,
                error(begun),
                begun.startedAt(),
                at,
                begun.attempts());
    }

    /**
     * Returns the marker of a finished compensation, after which a run's confirmations so far do not count.
     *
     * @param starts the index of the first step of each {@code undo}, in the order of their execution
     */
    @ApiStatus.Internal
    public static StepRecord done(StepRecord begun, List<Integer> starts, int next, Instant at, RunRecord run) {
        var marker = done(begun, starts.size(), next, at);
        var request = (ObjectNode) marker.request();
        starts.forEach(request.putArray(STARTS)::add);
        int confirmations = confirmations(run).size();
        if (confirmations > 0) {
            request.put(CONFIRMATIONS, confirmations);
        }
        return marker;
    }

    /** Returns the first step of each {@code undo}. A marker of version 0.4.0 or earlier has none. */
    @ApiStatus.Internal
    public static List<Integer> starts(StepRecord done) {
        return done.request().path(STARTS).valueStream().map(JsonNode::asInt).toList();
    }

    /** Returns the error that caused the compensation. */
    public static Refused error(StepRecord marker) {
        return marker.outcome() instanceof Refused refused
                ? refused
                : new Refused(Code.RULE_THREW, "the record does not contain the run's error");
    }

    @ApiStatus.Internal
    public static int next(StepRecord done) {
        return done.request().path("next").asInt();
    }
}
