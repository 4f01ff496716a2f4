package kontor.node.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * All commands except {@code run}: those that call a running node, and those that work on its data folder.
 *
 * <p>Exit codes: 0 done, 1 refused or a check failed, 2 wrong usage, 3 the node is unreachable.
 */
public final class Commands {
    /** The commands that describe the others. */
    private static final Set<String> ABOUT_ALL = Set.of("help", "completion");

    private Commands() {}

    /** Returns a new instance of every command. */
    public static List<Object> all() {
        return List.of(
                new SendCommand(),
                new GetCommand(),
                new ListCommand(),
                new HistoryCommand(),
                new ReplayCommand(),
                new VerifyCommand(),
                new ForgetCommand(),
                new RunsCommand(),
                new RunOperation.Retry(),
                new RunOperation.Cancel(),
                new RunOperation.Wake(),
                new JobsCommand(),
                new PauseCommand(),
                new PurgeCommand(),
                new RetentionCommand(),
                new SchedulesCommand(),
                new EventsCommand(),
                new ExportCommand(),
                new ImportCommand(),
                new UploadCommand(),
                new DownloadCommand(),
                new KeysCommand(),
                new BackupCommand(),
                new RestoreCommand(),
                new AfterRestoreCommand(),
                new UseAsCommand(),
                new AbandonedCommand(),
                new ResumeCommand(),
                new MoveCommand(),
                new RebuildCommand(),
                new SchemaCommand(),
                new DoctorCommand(),
                new CheckCommand(),
                new BacktestCommand(),
                new ForecastCommand(),
                new ClientCommand(),
                new NewCommand(),
                new DevCommand(),
                new DocsCommand(),
                new CompletionCommand());
    }

    /**
     * Adds every command to a command line, together with the error handling and the exit codes. Output is always
     * UTF-8.
     */
    public static CommandLine addTo(CommandLine line) {
        return add(line, all());
    }

    /** Adds only the commands that these arguments need, because reading the options of the others delays the start. */
    public static CommandLine addTo(CommandLine line, String[] arguments) {
        var name = arguments.length == 0 ? "help" : arguments[0];
        var named = all().stream()
                .filter(command ->
                        command.getClass().getAnnotation(Command.class).name().equals(name))
                .toList();
        var isKnown = !named.isEmpty() || line.getSubcommands().containsKey(name);
        return add(line, isKnown && !ABOUT_ALL.contains(name) ? named : all());
    }

    private static CommandLine add(CommandLine line, List<Object> commands) {
        commands.forEach(line::addSubcommand);
        NumberConverters.addTo(line);
        line.getSubcommands()
                .values()
                .forEach(command -> command.getCommandSpec()
                        .usageMessage()
                        .parameterListHeading("%n")
                        .optionListHeading("%n"));
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
        var failures = new FailureHandler();
        return line.setExecutionExceptionHandler(failures)
                .setParameterExceptionHandler(failures)
                // "@file" names a payload, not an argument file.
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpWidth(100)
                .setUsageHelpAutoWidth(true)
                .setOut(writer(FileDescriptor.out, false))
                .setErr(writer(FileDescriptor.err, true));
    }

    private static PrintWriter writer(FileDescriptor descriptor, boolean flushing) {
        OutputStream out = new FileOutputStream(descriptor);
        return new PrintWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), flushing);
    }
}
