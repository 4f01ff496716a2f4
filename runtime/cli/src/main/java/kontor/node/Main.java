package kontor.node;

import kontor.node.cli.Commands;
import kontor.node.cli.GarbledArguments;
import kontor.node.cli.RunCommand;
import kontor.node.cli.UnsafeWarning;
import kontor.node.cli.Version;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** The command line of Kontor. */
@Command(
        name = "kontor",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Runs business rules, written in Java, as durable workflows.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:the request was refused, or a check failed",
            "2:invalid command or options",
            "3:the node is unreachable",
            "4:the node was removed from its cluster and must be restarted",
        },
        footerHeading = "%nGetting started:%n",
        footer = {
            "  ./kontor docs tutorial             read how to write a first business",
            "  ./kontor run                       start a node, and leave it running",
            "  ./kontor list                      in another terminal: list the nouns (entity types)",
            "  ./kontor events --follow           watch messages as they arrive",
            "  ./kontor send --help               show the options and examples of a command",
            "  source <(./kontor completion bash) complete commands with the tab key",
            "",
            "Commands that call a node read its address from KONTOR_URL (http://127.0.0.1:8080) and the API key",
            "from KONTOR_KEY. With --json they print JSON instead of tables.",
            "",
            "In a source checkout, ./kontor also has the commands test, setup, lint, format and bench,",
            "and ./kontor docs without a topic builds the manual as a website."
        },
        subcommands = {RunCommand.class, HelpCommand.class},
        synopsisSubcommandLabel = "COMMAND")
public final class Main {
    private Main() {}

    /**
     * Runs a command and exits with 0 (done), 1 (refused), 2 (wrong usage), 3 (the node is unreachable) or 4 (the
     * cluster has continued without this node).
     */
    public static void main(String[] args) {
        // The JVM reads this when the first virtual thread starts. It is set here for users who run the jar without the
        // launcher's flags.
        System.getProperties().putIfAbsent("jdk.trackAllThreads", "false");
        GarbledArguments.exitIfAny(args);
        UnsafeWarning.silence();
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        System.exit(commandLine(args).execute(args));
    }

    /** The command line, ready to execute these arguments. */
    static CommandLine commandLine(String... arguments) {
        return Commands.addTo(new CommandLine(new Main()), arguments);
    }
}
