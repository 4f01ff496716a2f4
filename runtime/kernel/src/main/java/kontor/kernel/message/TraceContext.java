package kontor.kernel.message;

import java.util.HexFormat;
import java.util.function.Predicate;
import kontor.kernel.text.InstantText;
import org.jspecify.annotations.Nullable;

/**
 * A position in a trace, as defined by W3C Trace Context (level 1). Span ids are hashes of the things that they
 * describe, so they need not be stored: a replay, another node and a later reader compute the same ones.
 *
 * @param id the trace: 32 hexadecimal digits
 * @param span the span: 16 hexadecimal digits, all zeros if the trace begins here
 * @param sampled whether the trace is to be recorded
 * @param state the {@code tracestate} of other tracing systems, which is propagated with the trace
 */
public record TraceContext(
        String id, String span, boolean sampled, @Nullable String state) {
    private static final String NO_SPAN = "0".repeat(16);
    private static final String NO_TRACE = "0".repeat(32);
    private static final int LENGTH = 55;

    /** Creates a context without a {@code tracestate}. */
    public TraceContext(String id, String span, boolean sampled) {
        this(id, span, sampled, null);
    }

    /** Joins a caller's two headers into one string for {@link #parse}. */
    public static String said(String traceparent, @Nullable String tracestate) {
        return tracestate == null ? traceparent : traceparent.strip() + " " + tracestate;
    }

    /**
     * Parses an incoming {@code traceparent}, optionally followed by its {@code tracestate}. Returns null if it is
     * missing or invalid, which W3C says to ignore. The additional parts of a later version are dropped.
     */
    public static @Nullable TraceContext parse(@Nullable String header) {
        var text = header == null ? "" : header.strip();
        var space = text.indexOf(' ');
        var traceparent = space < 0 ? text : text.substring(0, space);
        if (!isWellFormed(traceparent)) {
            return null;
        }
        var context = read(traceparent, space < 0 ? null : TraceState.valid(text.substring(space)));
        return context.id.equals(NO_TRACE) || context.span.equals(NO_SPAN) ? null : context;
    }

    private static boolean isWellFormed(String text) {
        if (text.length() < LENGTH || text.startsWith("ff") || !isHex(text, 0, 2)) {
            return false;
        }
        var whole = text.length() == LENGTH || (!text.startsWith("00") && text.charAt(LENGTH) == '-');
        return whole
                && text.charAt(2) == '-'
                && text.charAt(35) == '-'
                && text.charAt(52) == '-'
                && isHex(text, 3, 35)
                && isHex(text, 36, 52)
                && isHex(text, 53, LENGTH);
    }

    private static boolean isHex(String text, int from, int until) {
        for (int i = from; i < until; i++) {
            char c = text.charAt(i);
            if (!(c >= '0' && c <= '9' || c >= 'a' && c <= 'f')) {
                return false;
            }
        }
        return true;
    }

    private static TraceContext read(String text, @Nullable String state) {
        return new TraceContext(
                text.substring(3, 35), text.substring(36, 52), (Character.digit(text.charAt(54), 16) & 1) == 1, state);
    }

    /** Starts a trace whose id is a hash of the parts. Sampling is decided later, where the trace continues. */
    public static TraceContext root(String... parts) {
        return new TraceContext(HexFormat.of().formatHex(Ids.digest(parts), 0, 16), NO_SPAN, false);
    }

    /**
     * Returns a message's parent context: the one in its cause, or else the root of a new trace.
     *
     * @param samples decides by a trace's id whether a trace that begins with this message is recorded
     */
    public static TraceContext above(Message message, Predicate<String> samples) {
        var cause = message.cause();
        // The time is included because the same ids recur elsewhere: in tests, on other nodes, in other businesses.
        var from = cause != null && cause.traceparent() != null
                ? read(cause.traceparent(), cause.tracestate())
                : root("trace", message.source(), message.id(), InstantText.of(message.accepted()));
        return from.isRoot() ? new TraceContext(from.id, from.span, samples.test(from.id), from.state) : from;
    }

    /** The trace of a message. */
    public static String idOf(Message message) {
        return above(message, _ -> false).id;
    }

    /** The span of a message. */
    public static String spanOf(Message message) {
        return spanOf("message", message.source(), message.id());
    }

    /** The span of a run. */
    public static String spanOfRun(String run) {
        return spanOf("run", run);
    }

    /** The span of a step of a run. */
    public static String spanOfStep(String run, int step) {
        return spanOf("step", run, Integer.toString(step));
    }

    /** The id of a span: a hash of the parts. */
    public static String spanOf(String... parts) {
        return HexFormat.of().formatHex(Ids.digest(parts), 0, 8);
    }

    /** Returns the context of another span in the same trace. */
    public TraceContext at(String other) {
        return new TraceContext(id, other, sampled, state);
    }

    /** Whether the trace begins here. */
    public boolean isRoot() {
        return span.equals(NO_SPAN);
    }

    /** Returns the value of the {@code traceparent} header. */
    public String traceparent() {
        return "00-" + id + "-" + span + (sampled ? "-01" : "-00");
    }
}
