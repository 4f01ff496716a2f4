package kontor.node.cli.terminal;

import java.io.PrintWriter;
import java.time.Duration;

/** Shows the progress of a long task on stderr, if there is a terminal. */
public final class Progress {
    private static final Duration PERIOD = Duration.ofMillis(250);

    private static final Duration LOG_PERIOD = Duration.ofSeconds(5);

    private final PrintWriter err;
    private final boolean logs;
    private final boolean shown = Screen.isTerminal();
    private long next = System.nanoTime();
    private int length;

    public Progress(PrintWriter err) {
        this(err, false);
    }

    private Progress(PrintWriter err, boolean logs) {
        this.err = err;
        this.logs = logs;
    }

    /** Returns a progress that writes a line every few seconds if there is no terminal, as in a build's log. */
    public static Progress logged(PrintWriter err) {
        return new Progress(err, true);
    }

    /** Updates the progress line, at most a few times a second. */
    public void update(String text) {
        if ((!shown && !logs) || System.nanoTime() - next < 0) {
            return;
        }
        next = System.nanoTime() + (shown ? PERIOD : LOG_PERIOD).toNanos();
        if (shown) {
            overwrite(text);
        } else {
            done(text);
        }
    }

    /** Prints the final result, with or without a terminal. */
    public void done(String text) {
        clear();
        err.println(text);
        err.flush();
    }

    /** Erases the progress line. */
    public void clear() {
        if (length > 0) {
            overwrite("");
            err.print('\r');
            err.flush();
        }
    }

    // Trailing spaces erase the rest of a longer previous line.
    private void overwrite(String text) {
        err.print('\r' + text + " ".repeat(Math.max(0, length - text.length())));
        err.flush();
        length = text.length();
    }
}
