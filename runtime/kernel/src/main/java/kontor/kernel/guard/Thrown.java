package kontor.kernel.guard;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kontor.sdk.spi.Causes;
import org.jspecify.annotations.Nullable;

/** Describes what a business's code has thrown, and where. Any method of its exception may throw in turn. */
public final class Thrown {
    private static final int MAX_LENGTH = 2_000;

    private static final List<String> NOT_AUTHORS = List.of(
            "java.",
            "jdk.",
            "sun.",
            "com.fasterxml.jackson.",
            "kontor.kernel.",
            "kontor.sdk.Do",
            "kontor.pekko.rule.BodyThread");

    private Thrown() {}

    /** Returns an exception's class, its message, and the place in the author's code where it was thrown. */
    public static String describe(Throwable thrown) {
        return describe(thrown, UnaryOperator.identity());
    }

    /** Describes an exception; the text passes a filter before it is shortened. */
    public static String describe(Throwable thrown, UnaryOperator<String> filter) {
        // The error of a static initialiser says nothing without its cause.
        return describe(thrown, filter, () -> thrown instanceof LinkageError ? thrown.getCause() : null);
    }

    /** Describes an exception with its innermost cause: a library wraps what has gone wrong. */
    public static String describeWithCause(Throwable thrown, UnaryOperator<String> filter) {
        return describe(
                thrown,
                filter,
                () -> Causes.of(thrown).skip(1).reduce((_, inner) -> inner).orElse(null));
    }

    private static String describe(
            Throwable thrown, UnaryOperator<String> filter, Supplier<@Nullable Throwable> reason) {
        try {
            var cause = reason.get();
            var text = filter.apply(cause == null ? line(thrown) : line(thrown) + ", caused by " + line(cause));
            return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH);
        } catch (Throwable unreadable) {
            return thrown.getClass().getSimpleName();
        }
    }

    private static String line(Throwable thrown) {
        var message = thrown.getMessage();
        return thrown.getClass().getSimpleName()
                + (message == null ? "" : ": " + message)
                + place(thrown.getStackTrace());
    }

    /** Returns the innermost place in the author's code, in brackets after a space; empty if the stack has none. */
    public static String place(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(Thrown::isAuthors)
                .findFirst()
                .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                .orElse("");
    }

    public static boolean isAuthors(StackTraceElement frame) {
        return NOT_AUTHORS.stream().noneMatch(frame.getClassName()::startsWith);
    }
}
