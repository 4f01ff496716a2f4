package kontor.node.cli;

import picocli.CommandLine.Model.UsageMessageSpec;

/** Properties of the terminal, if there is one. */
final class Screen {
    /** The width of piped output, which is never truncated. */
    static final int UNLIMITED = 1 << 20;

    private Screen() {}

    /** Returns whether the process is attached to a terminal. */
    // Since JDK 25, System.console() again returns null without a terminal.
    @SuppressWarnings("SystemConsoleNull")
    static boolean isTerminal() {
        var console = System.console();
        return console != null && console.isTerminal();
    }

    /** Returns the line width in characters, which is unlimited without a terminal. */
    static int width() {
        return isTerminal() ? new UsageMessageSpec().autoWidth(true).width() : UNLIMITED;
    }
}
