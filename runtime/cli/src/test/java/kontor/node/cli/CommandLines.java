package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.access.Caller;
import kontor.node.access.Caller.Answer;
import kontor.node.change.Operator;
import kontor.node.config.NodeConfig;
import kontor.node.restore.Restoration;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Executes command lines in this process, for the node's operators and callers. */
public final class CommandLines {
    private CommandLines() {}

    /** The exit code and the output of a command. */
    public record Printed(int exit, String out, String err) {
        public JsonNode json() {
            return Json.parse(out);
        }
    }

    public static Printed kontor(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = Commands.addTo(new CommandLine(CommandSpec.create()), arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
        return new Printed(exit, out.toString(), err.toString());
    }

    /** Backs a cluster up, as the command does with this configuration, and returns whether the backup is complete. */
    public static boolean backUp(NodeConfig cluster, Path destination) {
        var place = Restoration.place(destination.toString(), cluster).orElseThrow();
        return new ArchiveBackup(cluster, place, false, new PrintWriter(Writer.nullWriter()))
                .make(true)
                .parts()
                .isComplete();
    }

    /** Checks a jar against the operator's node. */
    public static Printed checkJar(Operator operator, Path jar) {
        return kontor("check", "--business", jar.toString(), "--json", "--url", operator.url());
    }

    /** Runs a command; the text is its output, or its errors if it fails. */
    public static Answer answer(String... arguments) {
        var printed = kontor(arguments);
        return new Answer(printed.exit(), (printed.exit() == 0 ? printed.out() : printed.err()).strip());
    }

    /** Runs a command that calls the node, with the caller's key. */
    public static Answer command(Caller caller, String... arguments) {
        return answer(Stream.concat(Stream.of(arguments), Stream.of("--url", caller.url(), "--key", caller.key()))
                .toArray(String[]::new));
    }
}
