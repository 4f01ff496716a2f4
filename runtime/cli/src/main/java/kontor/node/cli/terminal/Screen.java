package kontor.node.cli.terminal;

import picocli.CommandLine.Model.UsageMessageSpec;

/** Properties of the terminal, if there is one. */
public final class Screen {
    /** The width of piped output, which is never truncated. */
    public static final int UNLIMITED = 1 << 20;

    private Screen() {}

    /** Returns whether the process is attached to a terminal. */
    // Since JDK 25, System.console() again returns null without a terminal.
    @SuppressWarnings("SystemConsoleNull")
    public static boolean isTerminal() {
        var console = System.console();
        return console != null && console.isTerminal();
    }

    /** Returns the line width in characters, which is unlimited without a terminal. */
    public static int width() {
        return isTerminal() ? new UsageMessageSpec().autoWidth(true).width() : UNLIMITED;
    }
}
