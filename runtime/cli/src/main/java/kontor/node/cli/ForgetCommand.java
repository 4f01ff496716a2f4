package kontor.node.cli;

import java.time.Duration;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.kernel.personal.PendingErasure;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Destroys the key of a person. */
@Command(
        name = "forget",
        description = {
            "Erase a person's @Personal data permanently by destroying their encryption key (GDPR erasure).",
            "",
            "Rows, histories, messages, runs, deliveries and backups are kept, but the personal values in them can no"
                    + " longer be read without a copy of the key. Erasure cannot be undone. The command is safe to repeat.",
            "",
            "It exits with 1 while a backup or the file storage still has a copy. Repeat it until it exits with 0."
        },
        footer = {"", "Example: ./kontor forget Patient p-17"})
final class ForgetCommand extends NodeCommand {
    private static final Duration WAIT = Duration.ofSeconds(60);

    @Parameters(index = "0", paramLabel = "NOUN", description = "The person's noun, such as Patient.")
    private String noun = "";

    @Parameters(index = "1", paramLabel = "ID", description = "The person's id.")
    private String id = "";

    @Override
    int run(NodeClient client) {
        var answer = client.post(ApiPath.entity(noun, id, "forget"), Json.object(), Map.of(), WAIT);
        var isDone = answer.status() == 204;
        var person = Text.plain(noun) + " " + Text.plain(id);
        var pending = PendingErasure.in(answer.body());
        if (json()) {
            printJson(Json.object()
                    .put("noun", noun)
                    .put("id", id)
                    .put("forgotten", isDone)
                    .set("pending", Json.of(pending)));
        } else if (isDone) {
            out().println(person + " is forgotten");
        }
        if (!pending.isEmpty()) {
            err().println(
                            person
                                    + " is erased in the store, but not everywhere yet; the node keeps trying. Repeat this command to check");
            pending.forEach(one -> err().println(Text.plain(one.code() + " " + one.detail())));
        } else if (!isDone) {
            err().println(person
                    + " is not forgotten yet; the node keeps trying. ./kontor runs --state retrying shows why");
        }
        return isDone ? ExitCode.OK : ExitCode.REFUSED;
    }
}
