package kontor.store.packed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.TransactionLink;
import org.jspecify.annotations.Nullable;

/** A {@link Cause} in bytes. Its ids are written relative to an id in the same row, which mostly is its run's or begins with it. */
public final class PackedCause {
    /** Where the dashes of a trace context are, which has 55 characters. */
    private static final int[] DASHES = {2, 35, 52};

    private static final int TRACE_LENGTH = 55;

    private PackedCause() {}

    public static byte[] of(Cause cause, String known) {
        var out = new Packer(128);
        write(cause, known, out);
        var next = cause.transaction() == null ? null : cause.transaction().next();
        if (next != null) {
            out.text(next.noun()).text(next.id()).number(next.version());
        } else if (cause.decidedBy() != null) {
            out.text("").text("").number(0);
        }
        writeDecider(cause, out);
        return out.bytes();
    }

    /** Reads the result of {@link #of}. The link of a transaction, which may be blank, and the decider are optional. */
    public static Cause read(byte[] packed, String known) {
        var in = new Unpacker(packed);
        var cause = read(in, known);
        var next = in.hasMore() ? new EntityVersion(in.text(), in.text(), in.number()) : null;
        return withDecider(
                next == null || next.noun().isEmpty() ? cause : cause.partOf(new TransactionLink(next, Map.of())), in);
    }

    /** Appends who decided. It must be the last part of a packed value, where earlier releases ignore it. */
    public static void writeDecider(@Nullable Cause cause, Packer out) {
        if (cause != null && cause.decidedBy() != null) {
            out.text(cause.decidedBy());
        }
    }

    public static Cause withDecider(Cause cause, Unpacker in) {
        return in.hasMore() ? cause.afterDecisionOf(in.text()) : cause;
    }

    public static void write(Cause cause, String known, Packer out) {
        out.text(cause.event(), known).text(cause.type()).text(cause.run(), known);
        out.text(cause.rule()).flag(cause.step() != null);
        if (cause.step() != null) {
            out.number(cause.step());
        }
        // Without its dashes a trace context is hexadecimal.
        var trace = cause.traceparent();
        var digits = trace == null ? null : withoutDashes(trace);
        out.text(cause.by()).flag(digits != null).text(digits == null ? trace : digits);
        out.text(cause.tracestate()).number(cause.persons().size());
        cause.persons().forEach(out::text);
    }

    /** Returns null if the dashes could not be put back. */
    private static @Nullable String withoutDashes(String trace) {
        for (int dash : DASHES) {
            if (trace.length() != TRACE_LENGTH || trace.charAt(dash) != '-') {
                return null;
            }
        }
        var digits = trace.replace("-", "");
        return digits.length() == TRACE_LENGTH - DASHES.length ? digits : null;
    }

    public static Cause read(Unpacker in, String known) {
        return new Cause(
                in.optionalText(known),
                in.optionalText(),
                in.optionalText(known),
                in.optionalText(),
                in.flag() ? Integer.valueOf(in.integer()) : null,
                in.optionalText(),
                traceparent(in),
                in.optionalText(),
                persons(in));
    }

    private static @Nullable String traceparent(Unpacker in) {
        return in.flag()
                ? new StringBuilder(in.text())
                        .insert(50, '-')
                        .insert(34, '-')
                        .insert(2, '-')
                        .toString()
                : in.optionalText();
    }

    private static List<String> persons(Unpacker in) {
        var persons = new ArrayList<String>();
        for (int left = in.integer(); left > 0; left--) {
            persons.add(in.text());
        }
        return List.copyOf(persons);
    }
}
