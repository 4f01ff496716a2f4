package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run at a gate, on the gate's shard.
 *
 * @param number rises with each entry of the shard
 * @param round its place in the rotation of lanes
 * @param since when it arrived; after debouncing, when the first message that it replaces arrived
 * @param at when it arrived; while it is cooling, when its run started
 */
public record GateEntry(
        long number,
        GateRequest request,
        State state,
        long round,
        Instant since,
        Instant at,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Superseded supersedes)
        implements FlowRow {
    /** An entry that has superseded none. */
    public GateEntry(long number, GateRequest request, State state, long round, Instant since, Instant at) {
        this(number, request, state, round, since, at, null);
    }

    /** The state of an entry. */
    public enum State {
        /** Its message is being debounced or batched. */
        COLLECTING,
        WAITING,
        HOLDING,
        /** Its run has started, and the throttle's period is not over. */
        COOLING
    }

    @Override
    public String name() {
        return "entry " + number;
    }

    String run() {
        return request.run();
    }

    GateEntry in(State next) {
        return new GateEntry(number, request, next, round, since, at, supersedes);
    }

    GateEntry inRound(long next) {
        return new GateEntry(number, request, State.WAITING, next, since, at, supersedes);
    }

    GateEntry superseding(GateEntry older) {
        var link = new Superseded(request.stage().gate(), older.run(), older.request.shard());
        return new GateEntry(number, request, state, round, since, at, link);
    }

    GateEntry dated(Instant first, Instant last) {
        return new GateEntry(number, request, state, round, first, last, supersedes);
    }
}
