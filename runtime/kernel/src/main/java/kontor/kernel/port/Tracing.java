package kontor.kernel.port;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import kontor.kernel.message.TraceContext;

/** The trace context in which a connector is called, and which it propagates. */
public final class Tracing {
    /** The header that carries the trace context. */
    public static final String HEADER = "traceparent";
    /** The header that carries the state of other tracing systems. */
    public static final String STATE = "tracestate";

    /** Bound while a connector carries out an operation, on the thread that called it. */
    public static final ScopedValue<TraceContext> CURRENT = ScopedValue.newInstance();

    private Tracing() {}

    /** Wraps a call so that it runs in the current trace context on another thread. */
    public static <T> Callable<T> here(Callable<T> call) {
        if (!CURRENT.isBound()) {
            return call;
        }
        var place = CURRENT.get();
        return () -> ScopedValue.where(CURRENT, place).call(call::call);
    }

    /** Returns the value of {@link #HEADER}, which is empty outside a trace. */
    public static Optional<String> traceparent() {
        return Optional.ofNullable(headers().get(HEADER));
    }

    /** Returns the headers to propagate, which are empty outside a trace. */
    public static Map<String, String> headers() {
        if (!CURRENT.isBound()) {
            return Map.of();
        }
        var place = CURRENT.get();
        return place.state() == null
                ? Map.of(HEADER, place.traceparent())
                : Map.of(HEADER, place.traceparent(), STATE, place.state());
    }
}
