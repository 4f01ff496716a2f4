package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import org.jetbrains.annotations.ApiStatus;

/**
 * The part of a step that its shard needs in order to start the branches.
 *
 * @param count the number of items
 * @param atOnce how many branches are under way at most
 * @param first whether the first result ends the step
 * @param bytes the size of the outcomes so far
 */
public record BranchPlan(int count, int atOnce, boolean first, long bytes) {
    @ApiStatus.Internal
    public static final String ITEMS = "items";

    @ApiStatus.Internal
    public static final String AT_ONCE = "atOnce";

    /** The time limit of a call in a compensation. That call outlasts a cancellation, which replaces the run's timer. */
    @ApiStatus.Internal
    public static final String UNTIL = "until";

    /** Returns the plan of a recorded step. */
    public static BranchPlan of(StepRecord step) {
        return of(StepKind.of(step), step.request());
    }

    @ApiStatus.Internal
    public static BranchPlan of(StepKind kind, JsonNode request) {
        return new BranchPlan(request.path(ITEMS).size(), request.path(AT_ONCE).asInt(), kind == StepKind.FIRST, 0);
    }

    /** Returns a copy after an outcome of this size. */
    public BranchPlan plus(long more) {
        return new BranchPlan(count, atOnce, first, bytes + more);
    }
}
