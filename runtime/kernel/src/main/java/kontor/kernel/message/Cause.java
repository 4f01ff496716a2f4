package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a message or a change.
 *
 * @param event the id of the message that started the run
 * @param type that message's type
 * @param run the run
 * @param rule its rule
 * @param step the step's index in the run
 * @param by the HTTP caller or the agent, if there was one
 * @param traceparent the trace context that it comes from, as {@link TraceContext} writes it
 * @param tracestate the state of other tracing systems, which is propagated with that trace
 * @param persons the {@linkplain kontor.kernel.personal.Persons persons} whose values the run has copied into the
 *     message or change
 * @param transaction the transaction that a change was part of, if there was one
 * @param decidedBy the caller who answered the last task on the way to it. It grants nothing
 */
public record Cause(
        @Nullable String event,
        @Nullable String type,
        @Nullable String run,
        @Nullable String rule,
        @Nullable Integer step,
        @Nullable String by,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String traceparent,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String tracestate,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> persons,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TransactionLink transaction,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String decidedBy) {
    /** A cause of which nothing is known. */
    public static final Cause UNKNOWN = ofCaller(null);

    public Cause {
        // The JSON omits an empty list.
        persons = persons == null ? List.of() : persons;
    }

    /** A cause of something that follows no decision. */
    public Cause(
            @Nullable String event,
            @Nullable String type,
            @Nullable String run,
            @Nullable String rule,
            @Nullable Integer step,
            @Nullable String by,
            @Nullable String traceparent,
            @Nullable String tracestate,
            List<String> persons,
            @Nullable TransactionLink transaction) {
        this(event, type, run, rule, step, by, traceparent, tracestate, persons, transaction, null);
    }

    /** A cause of something outside a transaction. */
    public Cause(
            @Nullable String event,
            @Nullable String type,
            @Nullable String run,
            @Nullable String rule,
            @Nullable Integer step,
            @Nullable String by,
            @Nullable String traceparent,
            @Nullable String tracestate,
            List<String> persons) {
        this(event, type, run, rule, step, by, traceparent, tracestate, persons, null);
    }

    /** A cause of something without personal data. */
    public Cause(
            @Nullable String event,
            @Nullable String type,
            @Nullable String run,
            @Nullable String rule,
            @Nullable Integer step,
            @Nullable String by,
            @Nullable String traceparent,
            @Nullable String tracestate) {
        this(event, type, run, rule, step, by, traceparent, tracestate, List.of());
    }
    /** A cause that names no trace. */
    public Cause(
            @Nullable String event,
            @Nullable String type,
            @Nullable String run,
            @Nullable String rule,
            @Nullable Integer step,
            @Nullable String by) {
        this(event, type, run, rule, step, by, null, null);
    }

    /** A cause with a trace but no {@code tracestate}. */
    public Cause(
            @Nullable String event,
            @Nullable String type,
            @Nullable String run,
            @Nullable String rule,
            @Nullable Integer step,
            @Nullable String by,
            @Nullable String traceparent) {
        this(event, type, run, rule, step, by, traceparent, null);
    }

    /** Returns the cause of something that a caller has requested; {@code by} is null for an unknown caller. */
    public static Cause ofCaller(@Nullable String by) {
        return new Cause(null, null, null, null, null, by);
    }

    /** Returns the cause that names only a step. */
    public static Cause ofStep(String run, int step) {
        return new Cause(null, null, run, null, step, null);
    }

    /** Returns the cause that names a step, and the message that started its run. That message's caller is passed on. */
    public static Cause ofStep(Message message, String run, String rule, int step) {
        var by = message.cause() == null ? null : message.cause().by();
        return new Cause(message.id(), message.type(), run, rule, step, by);
    }

    /** Returns a copy with another {@code traceparent} and no {@code tracestate}. */
    public Cause within(@Nullable String other) {
        return new Cause(event, type, run, rule, step, by, other, null, persons, transaction, decidedBy);
    }

    /** Returns a copy with the {@code traceparent} and {@code tracestate} of a trace context. */
    public Cause at(TraceContext place) {
        return new Cause(
                event, type, run, rule, step, by, place.traceparent(), place.state(), persons, transaction, decidedBy);
    }

    /** Returns a copy that names another caller. */
    public Cause madeBy(String other) {
        return new Cause(event, type, run, rule, step, other, traceparent, tracestate, persons, transaction, decidedBy);
    }

    /** Returns a copy that names the caller who answered a task; this cause for null. */
    @ApiStatus.Internal
    public Cause afterDecisionOf(@Nullable String decider) {
        return decider == null
                ? this
                : new Cause(event, type, run, rule, step, by, traceparent, tracestate, persons, transaction, decider);
    }

    /** Returns a copy for a message or change that contains values of these persons. */
    public Cause about(Collection<String> others) {
        return new Cause(
                event, type, run, rule, step, by, traceparent, tracestate, List.copyOf(others), transaction, decidedBy);
    }

    /** Returns a copy for a change in a transaction, or with null for anything else. */
    @ApiStatus.Internal
    public Cause partOf(@Nullable TransactionLink link) {
        return new Cause(event, type, run, rule, step, by, traceparent, tracestate, persons, link, decidedBy);
    }
}
