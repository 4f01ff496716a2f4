package kontor.node.dev;

import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints a session's progress: one line per edit, with the duration of each step. */
final class SessionLog {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final PrintWriter out;
    private final List<String> done = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private String title = "";
    private long since;

    SessionLog(PrintWriter out) {
        this.out = out;
    }

    /** Begins a line, which {@link #end} prints. */
    void begin(String subject) {
        title = subject;
        done.clear();
        problems.clear();
        since = System.nanoTime();
    }

    /** Adds a step that has just finished. */
    void done(String step) {
        var now = System.nanoTime();
        done.add(String.format(Locale.ROOT, "%s in %.1f s", step, (now - since) / 1e9));
        since = now;
    }

    void end() {
        if (!done.isEmpty()) {
            say(title + " " + String.join(", ", done));
        }
    }

    /** Prints a problem immediately and without a timestamp, so that terminals and editors recognize its location. */
    void problem(String text) {
        problems.add(text);
        out.println(text);
        out.flush();
    }

    /** Returns the problems since {@link #begin}. */
    List<String> problems() {
        return problems;
    }

    void say(String text) {
        out.println(LocalTime.now(ZoneId.systemDefault()).format(TIME) + " " + text);
        out.flush();
    }
}
