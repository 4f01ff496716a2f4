package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.RunRecord;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A run's progress through its gates, on the run's shard.
 *
 * @param route the gates in the order in which it passes them
 * @param held the number of gates whose permits it has
 * @param end how the run ends without executing
 * @param supersedes the run that waits for its end
 */
public record Pass(
        String run,
        String rule,
        List<Stage> route,
        int held,
        Status status,
        Terms terms,
        @Nullable Outcome end,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Superseded supersedes)
        implements FlowRow {
    /** The pass of a run that has superseded none. */
    public Pass(
            String run, String rule, List<Stage> route, int held, Status status, Terms terms, @Nullable Outcome end) {
        this(run, rule, route, held, status, terms, end, null);
    }

    /** The status of a run at its gates. */
    public enum Status {
        /** It waits at the first gate whose permit it lacks. */
        QUEUED,
        /** It has all permits, and is to be read from the store. */
        ADMITTED,
        EXECUTING,
        /** It sleeps or waits, and has kept its turn. */
        SUSPENDED,
        /** It pauses before its next attempt, and has kept its turn. */
        RETRYING,
        /** It is to end without executing. */
        ENDING,
        /** It waits for the answer to a command, and has kept its turn. */
        ASKING,
        /** A newer message has taken its place, and that run has not ended. */
        SUPERSEDED,
        /** It is to end as cancelled, because the run in its place did not complete. */
        DROPPED
    }

    /**
     * The data that the gates need, so that the run can stay out of memory.
     *
     * @param item its message, until that has been debounced or batched
     * @param start how its previous attempt ended
     * @param throttled whether an attempt starts, rather than continues after a sleep or wait
     * @param exclusive the rule's option, which is used only if the rule is gone
     * @param entry how a new run comes to its exclusive turn; null if it simply queues. Internal to the runtime
     */
    public record Terms(
            String lane,
            int priority,
            GateRequest.@Nullable Item item,
            String start,
            boolean throttled,
            boolean exclusive,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Entry entry) {
        /** Creates the terms of a run that simply queues. */
        public Terms(
                String lane,
                int priority,
                GateRequest.@Nullable Item item,
                String start,
                boolean throttled,
                boolean exclusive) {
            this(lane, priority, item, start, throttled, exclusive, null);
        }
    }

    /** A special way to an exclusive turn. */
    @ApiStatus.Internal
    public enum Entry {
        /** It waits until it has the turn, or until the run that has it receives its message. */
        JOINS,
        /** It continues the run that has the turn, and goes before all others. */
        CONTINUES
    }

    /** Returns the pass of a run that has the first {@code held} permits of its route, and needs the others. */
    public static Pass queued(RunRecord run, List<Stage> route, int held, Terms terms) {
        return new Pass(run.id(), run.rule(), route, held, Status.QUEUED, terms, null);
    }

    /** The name of a run's row. */
    public static String nameOf(String run) {
        return "pass " + run;
    }

    @Override
    public String name() {
        return nameOf(run);
    }

    /** Whether the run has begun, and is out of memory until its time or its answer comes. */
    public boolean rests() {
        return status == Status.SUSPENDED || status == Status.RETRYING || status == Status.ASKING;
    }

    /** Whether the run is to be read from the store, in order to end. */
    public boolean ends() {
        return status == Status.ENDING || status == Status.DROPPED;
    }

    public boolean holdsTurn() {
        return held > 0 && route.getFirst().gate().isTurn();
    }

    /** The gates that know of the run: those whose permits it has, and the one at which it waits. */
    public List<Stage> entered() {
        return route.subList(0, status == Status.QUEUED ? held + 1 : held);
    }

    /** The request for the next gate. */
    public GateRequest request(int shard) {
        var stage = route.get(held);
        // Turns go strictly by arrival, except that a continuation takes the place of its predecessor.
        return stage.gate().isTurn()
                ? new GateRequest(
                        stage,
                        run,
                        shard,
                        rule,
                        "",
                        terms.entry() == Entry.CONTINUES ? 1 : 0,
                        terms.entry() == null ? terms.item() : null)
                : new GateRequest(stage, run, shard, rule, terms.lane(), terms.priority(), null);
    }

    public Pass in(Status next) {
        return new Pass(run, rule, route, held, next, terms, end, supersedes);
    }

    /** Returns a copy with the permit of the next gate. */
    public Pass advanced() {
        return new Pass(run, rule, route, held + 1, status, terms, end, supersedes);
    }

    /** Returns a copy with these permits only, and no gate ahead. */
    public Pass holding(List<Stage> stages, Status next) {
        return new Pass(run, rule, stages, stages.size(), next, terms, end, supersedes);
    }

    public Pass superseding(@Nullable Superseded older) {
        return new Pass(run, rule, route, held, status, terms, end, older);
    }

    /** Returns the pass of a queued run whose place a newer message has taken. */
    public Pass supersededBy(String newer) {
        var result = new Outcome.Done(MergedRun.supersededBy(newer));
        return new Pass(run, rule, route, held, Status.SUPERSEDED, terms, result, supersedes);
    }

    /** Returns the pass of a superseded run that executes after all. It is not debounced again, and starts as {@code start}. */
    public Pass reinstated(String start) {
        var alone = new Terms(terms.lane(), terms.priority(), null, start, terms.throttled(), terms.exclusive());
        return new Pass(run, rule, route, held, Status.QUEUED, alone, null, supersedes);
    }

    /** Returns the pass of a run that continues an attempt which began as {@code start}. */
    @ApiStatus.Internal
    public Pass continuing(String start) {
        var rest = new Terms(terms.lane(), terms.priority(), null, start, false, terms.exclusive());
        return new Pass(run, rule, route, held, status, rest, end, supersedes);
    }

    /** Returns a copy without the turn that it holds. */
    public Pass withoutTurn() {
        return new Pass(run, rule, route.subList(1, route.size()), held - 1, status, terms, end, supersedes);
    }

    /** Returns the pass of a run that holds no permit, and is to end with this outcome. */
    public Pass ending(Outcome outcome) {
        return new Pass(run, rule, List.of(), 0, Status.ENDING, terms, outcome, supersedes);
    }
}
