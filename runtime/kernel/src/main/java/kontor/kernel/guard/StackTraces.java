package kontor.kernel.guard;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.Limits;
import kontor.kernel.message.RecordedFailure;
import kontor.kernel.model.Sizes;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Writes the stack trace that is stored with a failure. It has Java's format, so an IDE links its frames. If the exception comes from a
 * library, the business's own frames are listed first. Every message is on one line, and only the lines of frames begin with a tab.
 */
@ApiStatus.Internal
public final class StackTraces {
    private static final String OWN_FRAMES = "In the business's code:";
    private static final String CAUSE = "Caused by: ";
    private static final String SUPPRESSED = "Suppressed: ";
    private static final int MAX_MESSAGE = 400;

    private static final int OUTER_CAUSES = 4;
    private static final int INNER_CAUSES = 3;
    private static final int MAX_CHAIN = 1_000;

    /** The numbers of frames for each exception that are tried, until the text fits. */
    private static final List<Integer> DEPTHS = List.of(40, 12, 3, 1);

    /** The classes that call a business's code. The frames below theirs are the runtime's. */
    private static final Pattern CALLER =
            Pattern.compile("kontor\\.kernel\\..*\\.(AttemptBody|OwnCode|ResourceOpening|SqlSteps|GuardedCall)");

    private record Link(String heading, List<StackTraceElement> frames) {}

    private StackTraces() {}

    /** Returns the stack trace of an exception and its causes, or null if they cannot be read. The filter gets each whole message. */
    public static @Nullable String of(Throwable thrown, UnaryOperator<String> filter) {
        try {
            if (thrown instanceof RecordedFailure failure) {
                return failure.stackTrace();
            }
            var links = links(thrown, filter);
            var own = ownFrames(links);
            return DEPTHS.stream()
                    .map(depth -> filter.apply(text(own, links, depth)))
                    .filter(text -> Sizes.ofText(text) <= Limits.STACK_TRACE)
                    .findFirst()
                    .orElse(null);
        } catch (Throwable unreadable) {
            return null;
        }
    }

    /** Returns the business's frames on the calling thread, for a failure that no exception of its code describes. */
    public static @Nullable String here() {
        return ofThread(new Throwable().getStackTrace());
    }

    /** Returns the business's frames among those of a thread; null if there are none. */
    public static @Nullable String ofThread(StackTraceElement[] stack) {
        if (Stream.of(stack).noneMatch(StackTraces::isCaller)) {
            return null;
        }
        var own = ownFrames(List.of(new Link("", aboveRuntime(stack))));
        return own.isEmpty() ? null : OWN_FRAMES + lines(own, DEPTHS.get(1), 0);
    }

    /** Returns a stack trace without the messages of its exceptions, which may quote business data. */
    public static String withoutMessages(String stackTrace) {
        return stackTrace
                .lines()
                .map(line -> line.startsWith("\t")
                        ? line
                        : line.replaceFirst("^((?:" + CAUSE + "|" + SUPPRESSED + ")?+[^ ]+?): .*", "$1"))
                .collect(Collectors.joining("\n"));
    }

    private static List<Link> links(Throwable thrown, UnaryOperator<String> filter) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        var links = new ArrayList<Link>();
        var chain = Stream.iterate(thrown, one -> one != null && seen.add(one), Throwable::getCause)
                .limit(MAX_CHAIN)
                .toList();
        int omitted = Math.max(0, chain.size() - OUTER_CAUSES - INNER_CAUSES);
        for (int i = 0; i < chain.size(); i++) {
            if (i < OUTER_CAUSES || i >= OUTER_CAUSES + omitted) {
                var one = chain.get(i);
                links.add(new Link((i == 0 ? "" : CAUSE) + heading(one, filter), aboveRuntime(one.getStackTrace())));
            } else if (i == OUTER_CAUSES) {
                links.add(new Link("... " + omitted + " more causes", List.of()));
            }
        }
        Stream.of(thrown.getSuppressed())
                .limit(1)
                .forEach(one -> links.add(1, new Link(SUPPRESSED + heading(one, filter), List.of())));
        return links;
    }

    private static String heading(Throwable thrown, UnaryOperator<String> filter) {
        var name = thrown.getClass().getName();
        var message = messageOf(thrown);
        if (message == null) {
            return name;
        }
        var line = new StringBuilder();
        filter.apply(message)
                .codePoints()
                .limit(MAX_MESSAGE + 1)
                .forEach(point -> line.appendCodePoint(breaksLine(point) ? ' ' : point));
        boolean isCut = line.codePointCount(0, line.length()) > MAX_MESSAGE;
        return name + ": " + line + (isCut ? "..." : "");
    }

    private static @Nullable String messageOf(Throwable thrown) {
        try {
            return thrown.getMessage();
        } catch (RuntimeException | StackOverflowError unreadable) {
            return null;
        }
    }

    private static boolean breaksLine(int point) {
        int type = Character.getType(point);
        return type == Character.CONTROL
                || type == Character.SURROGATE
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    private static List<StackTraceElement> aboveRuntime(StackTraceElement[] stack) {
        var frames = Stream.of(stack).takeWhile(frame -> !isCaller(frame)).toList();
        var fromAuthors =
                frames.reversed().stream().dropWhile(frame -> !isAuthors(frame)).toList();
        return fromAuthors.isEmpty() ? frames : fromAuthors.reversed();
    }

    private static List<StackTraceElement> ownFrames(List<Link> links) {
        var outermost = links.getFirst().frames();
        if (outermost.isEmpty() || !isAuthors(outermost.getLast())) {
            return List.of();
        }
        var home = home(links);
        return links.reversed().stream()
                .map(link -> link.frames().stream()
                        .filter(frame -> isIn(home, frame))
                        .toList())
                .filter(own -> !own.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The runtime has called the outermost frame, so the beginning of its package tells the business from the libraries. */
    private static String home(List<Link> links) {
        return links.getFirst().frames().getLast().getClassName().replaceFirst("^((?:[^.]+\\.){0,2}).*", "$1");
    }

    private static boolean isCaller(StackTraceElement frame) {
        return CALLER.matcher(frame.getClassName()).matches();
    }

    private static boolean isAuthors(StackTraceElement frame) {
        return Thrown.isAuthors(frame) && !frame.getClassName().startsWith("kontor.sdk.");
    }

    private static boolean isIn(String home, StackTraceElement frame) {
        var name = frame.getClassName();
        return home.isEmpty() ? name.indexOf('.') < 0 : name.startsWith(home);
    }

    private static String text(List<StackTraceElement> own, List<Link> links, int depth) {
        var parts = new ArrayList<String>();
        var outer = List.<StackTraceElement>of();
        if (!own.isEmpty() && !isIn(home(links), links.getFirst().frames().getFirst())) {
            parts.add(OWN_FRAMES + lines(own, Math.max(depth, DEPTHS.get(1)), 0));
        }
        for (var link : links) {
            parts.add(link.heading() + lines(link.frames(), depth, shared(link.frames(), outer)));
            outer = link.frames();
        }
        return String.join("\n", parts);
    }

    private static int shared(List<StackTraceElement> inner, List<StackTraceElement> outer) {
        int count = 0;
        while (count < Math.min(inner.size(), outer.size())
                && inner.reversed().get(count).equals(outer.reversed().get(count))) {
            count++;
        }
        return count;
    }

    private static String lines(List<StackTraceElement> frames, int depth, int shared) {
        int shown = Math.min(depth, frames.size() - shared);
        var text = frames.stream().limit(shown).map(StackTraces::line).collect(Collectors.joining());
        return shown == frames.size() ? text : text + "\n\t... " + (frames.size() - shown) + " more";
    }

    // Without the names of the class loader and the module.
    private static String line(StackTraceElement frame) {
        return "\n\tat "
                + new StackTraceElement(
                        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
    }
}
