package kontor.harness;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import kontor.harness.contender.Sources;
import kontor.harness.report.Report;
import kontor.harness.system.BenchException;
import kontor.harness.workload.Options;
import kontor.harness.workload.Session;
import kontor.harness.workload.Workload;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The command line of {@code ./kontor bench}. */
@Command(
        name = "./kontor bench",
        description = "Benchmarks a node, alone or alternating with other systems, and checks its results. See"
                + " docs/internals/bench.md.",
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 120,
        footer = {
            "",
            "Examples:",
            "  ./kontor bench track --peer postgres,restate",
            "  ./kontor bench track --against /tmp/before.jar --load saturation",
            "  ./kontor bench query each-1m --size 100k",
            "  ./kontor bench jmh --filter Shard"
        })
public final class Bench implements Callable<Integer> {
    private final Sources sources;

    @Parameters(arity = "1..*", paramLabel = "WORKLOAD", description = "${COMPLETION-CANDIDATES}")
    private List<Workload> workloads = List.of();

    @Mixin
    private Options options = new Options();

    @Option(names = "--json", description = "Print one JSON object per line instead of tables.")
    private boolean json;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // Read by picocli.
    private boolean help;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private Bench(Sources sources) {
        this.sources = sources;
    }

    /** Runs the command; the launcher names the sources and their version in system properties. */
    public static void main(String[] arguments) {
        var sources = new Sources(
                Path.of(System.getProperty("kontor.sources", "")).toAbsolutePath(),
                System.getProperty("kontor.version", ""));
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        var err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        System.exit(run(sources, out, err, arguments));
    }

    /** Returns the exit code: 0 done, 1 a check or a process has failed, 2 wrong usage. */
    static int run(Sources sources, PrintWriter out, PrintWriter err, String... arguments) {
        var command = new CommandLine(new Bench(sources));
        Choice.registerAll(command);
        return command.registerConverter(Integer.class, Bench::wholeNumber)
                .setOut(out)
                .setErr(err)
                .setParameterExceptionHandler((wrong, _) -> {
                    err.println(
                            "kontor: " + wrong.getMessage() + "\n./kontor bench --help lists workloads and options");
                    return CommandLine.ExitCode.USAGE;
                })
                .execute(arguments);
    }

    private static Integer wholeNumber(String text) {
        try {
            return Integer.valueOf(text.strip());
        } catch (NumberFormatException _) {
            throw new TypeConversionException("'" + text + "' is not a whole number");
        }
    }

    @Override
    public Integer call() {
        var command = spec.commandLine();
        options.problem(workloads).ifPresent(problem -> {
            throw new ParameterException(command, problem);
        });
        var report = new Report(command.getOut(), command.getErr(), json);
        try (var session = new Session(sources, options, report)) {
            workloads.forEach(session::run);
            report.printSettings();
            return report.passed() ? 0 : 1;
        } catch (BenchException e) {
            command.getErr().println("kontor: " + e.getMessage());
            return 1;
        }
    }
}
