package kontor.kernel.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The part of a step that its shard needs in order to start the branches.
 *
 * @param count the number of items
 * @param atOnce how many branches are under way at most
 * @param first whether the first result ends the step
 * @param bytes the size of the outcomes so far
 * @param join when the step ends early for another reason; null if it does not. Internal to the runtime
 */
public record BranchPlan(
        int count,
        int atOnce,
        boolean first,
        long bytes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable EarlyEnd join) {
    @ApiStatus.Internal
    public static final String ITEMS = "items";

    @ApiStatus.Internal
    public static final String AT_ONCE = "atOnce";

    /** The time limit of a call in a compensation. That call outlasts a cancellation, which replaces the run's timer. */
    @ApiStatus.Internal
    public static final String UNTIL = "until";

    /** The member of a step's request with its {@link EarlyEnd}. */
    @ApiStatus.Internal
    public static final String JOIN = "join";

    /**
     * When a step ends before all its branches have, and what becomes of these.
     *
     * @param enough the number of results that end it; zero for all
     */
    @ApiStatus.Internal
    public record EarlyEnd(int enough, boolean failsFast, Others others) {}

    /** What becomes of the branches that are under way when their step ends. */
    @ApiStatus.Internal
    public enum Others {
        STOPPED,
        STOPPED_WITH_COMMANDS,
        LEFT
    }

    /** Creates the plan of a step that waits for all results, or for the first. */
    public BranchPlan(int count, int atOnce, boolean first, long bytes) {
        this(count, atOnce, first, bytes, null);
    }

    /** Returns the plan of a recorded step. */
    public static BranchPlan of(StepRecord step) {
        return of(StepKind.of(step), step.request());
    }

    @ApiStatus.Internal
    public static BranchPlan of(StepKind kind, JsonNode request) {
        return new BranchPlan(
                request.path(ITEMS).size(),
                request.path(AT_ONCE).asInt(),
                kind == StepKind.FIRST,
                0,
                request.has(JOIN) ? Json.as(request.get(JOIN), EarlyEnd.class) : null);
    }

    /** Returns a copy after an outcome of this size. */
    public BranchPlan plus(long more) {
        return new BranchPlan(count, atOnce, first, bytes + more, join);
    }

    /** Returns the number of results that the step needs. */
    @ApiStatus.Internal
    public int needed() {
        return first ? 1 : join != null && join.enough() > 0 ? join.enough() : count;
    }

    /** Whether the step ends with the result that has brought it to this number. */
    @ApiStatus.Internal
    public boolean endsWithResult(long completed) {
        return (first || needed() < count) && completed >= needed();
    }

    /** Whether the step ends with the failure that has brought it to this number. */
    @ApiStatus.Internal
    public boolean endsWithFailure(long failed) {
        return join != null && (join.failsFast() || (join.enough() > 0 && count - failed < join.enough()));
    }

    @ApiStatus.Internal
    public Others others() {
        return join == null ? Others.STOPPED : join.others();
    }
}
