package kontor.testkit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kontor.sdk.spi.Code;

/**
 * The places from which rehearsals have not been played. A test that lacks its assertion passes, and only the end of the
 * process shows that none will follow.
 */
final class UnplayedStories {
    /** Counts by place, so that no rehearsal is kept in memory. */
    private static final Map<String, Integer> OPEN = new ConcurrentHashMap<>();

    static {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(UnplayedStories::print));
    }

    private UnplayedStories() {}

    /** Notes the line that is adding to a rehearsal, and returns it. */
    static String begin() {
        var place = StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(frame -> frame.getClassName().equals(UnplayedStories.class.getName())
                                || frame.getClassName().equals(Rehearsal.class.getName()))
                        .findFirst())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")")
                .orElse("an unknown place");
        OPEN.merge(place, 1, Integer::sum);
        return place;
    }

    static void played(String place) {
        OPEN.computeIfPresent(place, (_, count) -> count == 1 ? null : count - 1);
    }

    static List<String> warnings() {
        return OPEN.keySet().stream()
                .sorted()
                .map(place -> "warning: " + Code.UNPLAYED_REHEARSAL + " a rehearsal was never played from " + place
                        + " on, so it has tested nothing there; end it with an assertion, such as thenNothingFails()")
                .toList();
    }

    // A test runner has stopped forwarding System.err by now.
    private static void print() {
        var err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset());
        warnings().forEach(err::println);
    }
}
