package kontor.kernel.run;

import java.time.Duration;
import java.util.Set;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.guard.Thrown;
import kontor.kernel.model.Json;
import kontor.kernel.model.UnreadableRows;
import kontor.kernel.run.RunHost.End;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Finds a rule's body that has stalled between two steps. Its host looks at the body's thread once a second, and only
 * the looks that find it in the author's code count: a pause of the whole process is one look.
 */
public final class BodyWatch {
    /** The time between two looks, at least. */
    public static final Duration LOOK = Duration.ofSeconds(1);

    /** The limit of a rule without a timeout. */
    public static final Duration LIMIT = Duration.ofMinutes(5);

    /** The limit in the constructors and accessors of records, whose work takes microseconds. */
    private static final int RECORD_LOOKS = 20;

    private static final String BODY = "kontor.kernel.run.replay.AttemptBody";

    /** The classes that make records of JSON and JSON of records. */
    private static final Set<String> JSON = Set.of(Json.class.getName(), UnreadableRows.class.getName());

    private final @Nullable Duration limit;
    private final String host;
    private int looks;
    private int looksInRecord;

    /**
     * Begins to watch a body that has taken no step since the last look.
     *
     * @param limit null if the rule's timeout ends the attempt
     * @param host the class in which a body waits for its steps
     */
    public BodyWatch(@Nullable Duration limit, Class<?> host) {
        this.limit = limit;
        this.host = host.getName();
    }

    /** The number of looks in a row that have found the thread in the author's code. */
    public int looks() {
        return looks;
    }

    /** Notes a look, and returns how the attempt ends; null if it goes on. */
    public End.@Nullable Stopped after(StackTraceElement[] stack, boolean mayRun) {
        looks = isAuthors(stack, mayRun) ? looks + 1 : 0;
        looksInRecord = looks > 0 && isInRecord(stack) ? looksInRecord + 1 : 0;
        var did = mayRun ? "computed" : "was blocked";
        if (looksInRecord >= RECORD_LOOKS) {
            return new End.Stopped(
                    Code.STALLED.id(),
                    "a record's own code " + did + " for more than " + RECORD_LOOKS + " s" + Thrown.place(stack)
                            + "; its constructor, accessors, equals and hashCode must be quick. Fix it, and retry the run",
                    StackTraces.ofThread(stack));
        }
        if (limit != null && looks >= limit.dividedBy(LOOK)) {
            return new End.Stopped(
                    Code.STALLED.id(),
                    "the rule " + did + " for more than " + limit.toSeconds() + " s without a step"
                            + Thrown.place(stack)
                            + "; look for an endless loop, or give the rule a longer timeout(...). Then retry the run",
                    StackTraces.ofThread(stack));
        }
        return null;
    }

    /** Whether the author's code is executing, and no step. A step that only computes is rendering a template. */
    public boolean isAuthors(StackTraceElement[] stack, boolean mayRun) {
        for (var frame : stack) {
            if (frame.getClassName().equals(BODY)) {
                return true;
            }
            if (frame.getClassName().equals(host)) {
                return mayRun;
            }
        }
        // The end of a very deep stack is cut off.
        return stack.length > 0 && !stack[stack.length - 1].getClassName().startsWith("java.lang.VirtualThread");
    }

    private static boolean isInRecord(StackTraceElement[] stack) {
        var inAuthors = false;
        for (var frame : stack) {
            if (JSON.contains(frame.getClassName())) {
                return inAuthors;
            }
            inAuthors |= Thrown.isAuthors(frame);
        }
        return false;
    }
}
