package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.cli.client.NodeUnreachableException;
import kontor.node.cli.client.ProblemException;
import kontor.node.cli.terminal.Text;
import kontor.sdk.KontorException;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints failures to stderr and maps them to exit codes. */
final class FailureHandler implements IExecutionExceptionHandler, IParameterExceptionHandler {
    @Override
    public int handleExecutionException(Exception failure, CommandLine line, ParseResult result) throws Exception {
        var err = line.getErr();
        return switch (failure) {
            case ProblemException refused -> {
                problem(refused, err, line.getCommand() instanceof NodeCommand command && command.json());
                yield ExitCode.REFUSED;
            }
            case NodeUnreachableException unreachable -> {
                err.println("kontor: " + Text.plain(String.valueOf(unreachable.getMessage())));
                yield ExitCode.UNREACHABLE;
            }
            case KontorException refused -> {
                err.println(Text.plain(refused.toString()));
                yield ExitCode.REFUSED;
            }
            default -> throw failure;
        };
    }

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        var line = failure.getCommandLine();
        var err = line.getErr();
        // A message goes on in indented lines; any other line break is part of a value.
        var lines = Stream.of(String.valueOf(failure.getMessage()).split("\n  ", -1));
        err.println("kontor: " + lines.map(Text::plain).collect(Collectors.joining("\n  ")));
        UnmatchedArgumentException.printSuggestions(failure, err);
        err.println("'" + line.getCommandSpec().qualifiedName(" ") + " --help' shows the usage");
        return ExitCode.USAGE;
    }

    private static void problem(ProblemException refused, PrintWriter err, boolean json) {
        if (json) {
            err.println(Json.text(refused.problem()));
            return;
        }
        err.println(Text.of(refused.problem(), "code") + " " + Text.plain(String.valueOf(refused.getMessage())));
        for (var error : refused.problem().path("errors")) {
            var detail = Text.of(error, "detail");
            // The detail of a single error is often the whole message.
            var repeatsMessage = detail.equals(refused.getMessage());
            err.println(repeatsMessage ? "  at " + pointer(error) : "  " + pointer(error) + ": " + detail);
        }
        if (refused.status() == 401) {
            err.println("  give the key with KONTOR_KEY or --key");
        } else if (refused.isTemporary()) {
            err.println("  this may be temporary: retry a little later");
        }
    }

    private static String pointer(JsonNode error) {
        var pointer = error.path("pointer").asText();
        return pointer.isEmpty() ? "(the whole body)" : Text.plain(pointer);
    }
}
