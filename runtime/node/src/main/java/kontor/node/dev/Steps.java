package kontor.node.dev;

import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Tells what happens, a line for each edit, with how long each step took. */
final class Steps {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final PrintWriter out;
    private final List<String> done = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private String title = "";
    private long since;

    Steps(PrintWriter out) {
        this.out = out;
    }

    /** Begins a line; it is written when it ends. */
    void begin(String subject) {
        title = subject;
        done.clear();
        problems.clear();
        since = System.nanoTime();
    }

    /** Adds a step that has just been done. */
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

    /** Writes what is wrong at once, without the time in front, so that terminals and editors find the place. */
    void problem(String text) {
        problems.add(text);
        out.println(text);
        out.flush();
    }

    /** The problems since the line was begun. */
    List<String> problems() {
        return problems;
    }

    void say(String text) {
        out.println(LocalTime.now(ZoneId.systemDefault()).format(TIME) + " " + text);
        out.flush();
    }
}
