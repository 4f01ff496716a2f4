package kontor.kernel.port;

import java.time.Instant;
import java.util.Map;
import kontor.kernel.message.TraceContext;
import org.jspecify.annotations.Nullable;

/**
 * The sink for the spans that trace a node's handling of each message. It is called on hot paths and from any thread,
 * so an implementation must drop a span rather than block or throw.
 */
public interface Spans extends AutoCloseable {
    /** Records nothing. */
    Spans NONE = new Spans() {};

    /** Returns whether a trace that begins on this node is sampled. The result is always the same for one trace. */
    default boolean samples(String trace) {
        return false;
    }

    /** Returns whether the spans of this trace are recorded. If they are not, callers need not create them. */
    default boolean records(TraceContext place) {
        return false;
    }

    /** Records a finished span. */
    default void over(Span span) {}

    /** Flushes the remaining spans, for at most a few seconds. */
    @Override
    default void close() {}

    /**
     * A finished unit of work.
     *
     * @param place its trace context
     * @param above its parent span; null if the trace begins with it
     * @param name the operation, from a small set of names
     * @param kind its role
     * @param from its start
     * @param until its end
     * @param attributes ids and names, never payloads
     * @param error the error code; null if it succeeded
     */
    record Span(
            TraceContext place,
            @Nullable String above,
            String name,
            Kind kind,
            Instant from,
            Instant until,
            Map<String, String> attributes,
            @Nullable String error) {}

    /** The role of a span, as in OpenTelemetry. */
    enum Kind {
        /** Handles an incoming request. */
        SERVER,
        /** Makes an outgoing request. */
        CLIENT,
        /** Sends a message. */
        PRODUCER,
        /** Receives a message. */
        CONSUMER,
        /** Anything else. */
        INTERNAL
    }
}
