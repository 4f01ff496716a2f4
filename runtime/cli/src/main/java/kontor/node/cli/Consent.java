package kontor.node.cli;

import picocli.CommandLine.Option;

/** The options of a command that only shows its effect until it is told to go ahead. */
final class Consent {
    @Option(names = "--yes", description = "Go ahead. Without it, the effect is only shown.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Only show the effect: a count and a sample.")
    private boolean dryRun;

    boolean isGiven() {
        return yes && !dryRun;
    }

    boolean isDryRun() {
        return dryRun;
    }

    /** Says how to go ahead, and returns the exit code. */
    int withheld(NodeCommand command) {
        command.err()
                .println("Nothing was changed. To go ahead, repeat this with --yes"
                        + (dryRun ? " and without --dry-run." : "."));
        return dryRun ? ExitCode.OK : ExitCode.USAGE;
    }
}
