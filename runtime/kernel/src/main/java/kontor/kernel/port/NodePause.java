package kontor.kernel.port;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import kontor.kernel.run.RunState;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The pause of all nodes of a store, and the list that a restore has left for it. Internal to the runtime. */
public interface NodePause {
    /** For a node that stores no pause. */
    NodePause NONE = new NodePause() {
        @Override
        public State state() {
            return State.NEVER;
        }

        @Override
        public State resume(@Nullable String by) {
            return State.NEVER;
        }

        @Override
        public Listing abandoned(long after, int limit) {
            return new Listing(null, List.of(), null);
        }
    };

    /** Returns the state as this node knows it, without blocking. */
    State state();

    /** Returns why a call of a connector is switched off, as on a staging system; null if it may be made. */
    default @Nullable String refusalOfCall(String connector, String operation) {
        return null;
    }

    /** Returns the pauses of single rules as this node knows them, without blocking. */
    default RulePauses rules() {
        return known().rules();
    }

    /** The same, and whether runs can rely on it. */
    default KnownPauses known() {
        return KnownPauses.NONE;
    }

    /** Changes them durably, and blocks until no node begins a step of a paused rule. The change may be applied more than once. */
    default RulePauses changeRules(UnaryOperator<RulePauses> change) {
        throw new KontorException(Code.NOT_SUPPORTED, "this node cannot store the pause of a rule");
    }

    /** Ends the pause durably, if there is one. Blocks. */
    State resume(@Nullable String by);

    /** Returns the items of the last restore's list that follow a cursor; 0 is before the first. Blocks. */
    Listing abandoned(long after, int limit);

    /**
     * The last change of the pause.
     *
     * @param cause null unless it is paused
     * @param since null if it has never been paused
     * @param by the caller who resumed, if known
     */
    record State(
            boolean paused,
            @Nullable Cause cause,
            @Nullable Instant since,
            @Nullable String by) {
        public static final State NEVER = new State(false, null, null, null);
    }

    /** The cause of a pause. */
    enum Cause {
        /** A node was started with {@code --paused}. */
        START,
        RESTORE
    }

    /** A page of the list; {@code restore} is null if no restore has left one, and {@code cursor} on the last page. */
    record Listing(
            @Nullable Restore restore,
            List<Item> items,
            @Nullable String cursor) {}

    /**
     * A restore.
     *
     * @param restoredTo the moment that the restored store had
     * @param calls the number of items that went outside
     * @param repeating the number of those that may be repeated
     * @param withdrawn the number of the other items
     */
    record Restore(Instant at, Instant restoredTo, long calls, long repeating, long withdrawn) {}

    /**
     * One thing that the abandoned timeline did.
     *
     * @param time null if it is not recorded
     * @param target a connector's operation, a step's name, or the name of the thing that was withdrawn
     * @param details the members of the request and its answer that identify it; null if they are not readable
     * @param origin the run from which it descends: the one that the restored store has, or else the first
     */
    record Item(
            Kind kind,
            @Nullable Instant time,
            String target,
            Result outcome,
            @Nullable String run,
            @Nullable String rule,
            @Nullable JsonNode details,
            Repeats repeats,
            @Nullable Origin origin) {
        /** Returns a copy with another reason for a repetition. */
        public Item repeating(Repeats other) {
            return new Item(kind, time, target, outcome, run, rule, details, other, origin);
        }
    }

    /** A run; {@code state} is its present one, and null if this store does not have it. */
    record Origin(
            String run,
            String rule,
            String subject,
            @Nullable RunState state) {}

    /** The kind of an item. */
    enum Kind {
        MAIL,
        SLACK,
        CHARGE,
        REFUND,
        TRANSFER,
        LABEL,
        FETCH,
        WEBHOOK,
        /** Any other call of a connector. */
        CALL,
        STEP,
        SQL,
        KEY,
        SESSION,
        API_KEY,
        SUBSCRIPTION,
        SCHEDULE,
        RUN
    }

    /** The outcome of a call, or the way in which something was withdrawn. */
    enum Result {
        /** The connector has returned; the details have the answer. */
        DONE,
        REFUSED,
        /** An attempt began, and may have had its effect. */
        UNKNOWN,
        REVOKED,
        ROTATED,
        DELETED,
        PAUSED,
        CANCELLED
    }

    /** The reason why a call may be repeated, or a withdrawal is undone, when the node resumes. */
    enum Repeats {
        /** Its origin is open in the restored store. */
        RUN,
        /** Its message was under way at the restored moment. */
        MESSAGE,
        /** It came from a tick, which may count as missed. */
        SCHEDULE,
        /** The thing that was withdrawn is in force again. */
        BACK,
        /** Its chain of causes is too long, or a part of it has been pruned. */
        UNKNOWN,
        NO
    }
}
