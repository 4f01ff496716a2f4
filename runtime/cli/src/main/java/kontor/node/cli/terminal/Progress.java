package kontor.node.cli.terminal;

import java.io.PrintWriter;
import java.time.Duration;

/** Shows the progress of a long task on stderr, if there is a terminal. */
public final class Progress {
    private static final Duration PERIOD = Duration.ofMillis(250);

    private final PrintWriter err;
    private final boolean shown = Screen.isTerminal();
    private long next = System.nanoTime();
    private int length;

    public Progress(PrintWriter err) {
        this.err = err;
    }

    /** Updates the progress line, at most a few times a second. */
    public void update(String text) {
        if (shown && System.nanoTime() - next >= 0) {
            next = System.nanoTime() + PERIOD.toNanos();
            overwrite(text);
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
