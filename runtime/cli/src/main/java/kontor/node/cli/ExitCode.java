package kontor.node.cli;

/** The exit codes of commands. */
final class ExitCode {
    static final int OK = 0;
    /** The request was refused or a check failed; the message says why. */
    static final int REFUSED = 1;
    /** The command line is invalid. */
    static final int USAGE = 2;

    static final int UNREACHABLE = 3;

    private ExitCode() {}
}
