package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why something happened.
 *
 * @param event the id of the message that started the run
 * @param type that message's type
 * @param run the run
 * @param rule its rule
 * @param step the step's index in the run
 * @param by who asked over HTTP, where somebody did
 * @param traceparent the place in a trace from which it comes, as {@link TraceContext} writes it
 * @param tracestate what other tracing systems want to be passed on with that trace
 * @param persons the {@linkplain kontor.kernel.personal.Persons persons} whose values the run has copied into what it caused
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
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> persons) {

    public Cause {
        // Left out of the JSON where there are none.
        persons = persons == null ? List.of() : persons;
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

    /** A cause in a trace with which nothing is to be passed on. */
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

    /** The same cause, at another place in a trace. */
    public Cause within(@Nullable String other) {
        return new Cause(event, type, run, rule, step, by, other, null, persons);
    }

    /** The same cause, at another place in a trace, with what is passed on there. */
    public Cause at(TraceContext place) {
        return new Cause(event, type, run, rule, step, by, place.traceparent(), place.state(), persons);
    }

    /** The same cause, of something with values of these persons. */
    public Cause about(Collection<String> others) {
        return new Cause(event, type, run, rule, step, by, traceparent, tracestate, List.copyOf(others));
    }
}
