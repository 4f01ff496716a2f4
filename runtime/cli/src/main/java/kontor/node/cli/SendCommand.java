package kontor.node.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a message. */
@Command(
        name = "send",
        description = {
            "Send a message (an event or a command).",
            "",
            "The message is on disk before this command returns. With --wait, it blocks until the runs that the"
                    + " message started have ended, prints the answer of a command, and exits with 1 if a run was refused or has failed."
                    + " If the time runs out first, it says so and exits with 0, because the message is accepted."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor send Customer.signup '{\"id\":\"c-1\",\"email\":\"ada@example.com\"}' --wait 5",
            "  ./kontor send Customer.signup @ada.json --id signup-1   (safe to repeat)",
            "  jq .signup all.json | ./kontor send Customer.signup -"
        })
final class SendCommand extends NodeCommand {
    private static final int MAX_WAIT_SECONDS = 60;

    @Parameters(index = "0", paramLabel = "TYPE", description = "The type, such as Customer.signup.")
    private String type = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            defaultValue = "{}",
            paramLabel = "JSON|@file|-",
            description = "The data: JSON, @file, or - for stdin. The default is an empty object.")
    private String data = "{}";

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "The message id, which acts as an idempotency key: sending it again has no further effect.")
    private @Nullable String id;

    @Option(names = "--subject", paramLabel = "SUBJECT", description = "The id that the message is about.")
    private @Nullable String subject;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "Wait up to this many seconds (0 to 60) for the message's runs to end.")
    private @Nullable Integer wait;

    @Override
    int run(NodeClient client) {
        if (wait != null && (wait < 0 || wait > MAX_WAIT_SECONDS)) {
            throw usage("--wait is " + wait + "; expected 0 to " + MAX_WAIT_SECONDS + " seconds");
        }
        var headers = wait == null ? Map.<String, String>of() : Map.of("Prefer", "wait=" + wait);
        var answer = client.post(ApiPath.of("events"), event(), headers, Duration.ofSeconds(wait == null ? 0 : wait));
        if (json()) {
            printJson(answer.body());
        } else {
            show(answer);
        }
        return failed(answer.body()) ? ExitCode.REFUSED : ExitCode.OK;
    }

    private JsonNode event() {
        var event = Json.object().put("type", type);
        try {
            event.set("data", Payload.read(data, System.in));
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
        if (id != null) {
            event.put("id", id);
        }
        return subject == null ? event : event.put("subject", subject);
    }

    private void show(NodeClient.Response answer) {
        var body = answer.body();
        var again = body.path("duplicate").asBoolean() ? ", as it was before: nothing was started again" : "";
        out().println("accepted " + Text.of(body, "id") + again);
        if (body.hasNonNull("result")) {
            out().println(pretty(body.get("result")));
        }
        if (!body.path("runs").isEmpty()) {
            print(RunsCommand.brief(body.path("runs")));
        }
        out().flush();
        error(body, "the command was refused: ");
        body.path("runs")
                .valueStream()
                .filter(run -> !run.path("error")
                        .path("detail")
                        .equals(body.path("error").path("detail")))
                .forEach(run -> error(run, "run " + Text.of(run, "id") + ending(run)));
        if (wait != null && wait > 0 && answer.status() == 202) {
            err().println("not done within " + wait + " s; ./kontor runs RUN shows its progress");
        }
    }

    private static String ending(JsonNode run) {
        return run.path("state").asText().equals("refused") ? " was refused: " : " failed: ";
    }

    private void error(JsonNode of, String what) {
        var error = of.path("error");
        if (error.isObject()) {
            err().println(what + Text.of(error, "code") + " " + Text.of(error, "detail"));
        }
    }

    private static boolean failed(JsonNode body) {
        if (body.path("error").isObject()) {
            return true;
        }
        for (var run : body.path("runs")) {
            var state = run.path("state").asText();
            if (Set.of("failed", "refused", "cancelled").contains(state)) {
                return true;
            }
        }
        return false;
    }

    private static String pretty(JsonNode json) {
        try {
            return Json.ownMapper().writerWithDefaultPrettyPrinter().writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
