package kontor.node.cli;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.NounModel;
import kontor.node.Businesses;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeUnreachableException;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.node.release.DeployedModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.personal.StoredNouns;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Verifies the hash chains of the histories. */
@Command(
        name = "verify",
        description = {
            "Check that no entity history has been altered, and that the rows match the histories.",
            "",
            "Queries a running node, or reads the store with --data or --conf, even while a node is running. Nothing"
                    + " is changed, and no encryption keys are needed. If data was altered, reports the first"
                    + " alteration of each entity and exits with 1."
        },
        footer = {"", "Examples:", "  ./kontor verify", "  ./kontor verify Patient --data /var/lib/kontor"})
final class VerifyCommand extends NodeCommand {
    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Parameters(index = "0", arity = "0..1", paramLabel = "NOUN", description = "The noun; all by default.")
    private @Nullable String noun;

    @Override
    int run(NodeClient client) {
        var direct = usesStore(folder);
        var problems = direct ? ofStore(folder.config()) : ofNode(client);
        if (json()) {
            printJson(Json.object().put("intact", problems.isEmpty()).set("problems", Json.of(problems)));
        } else if (problems.isEmpty()) {
            out().println((noun == null ? "all histories" : "the histories of " + Text.plain(noun)) + " are intact");
        } else {
            problems.forEach(problem -> out().println(Text.plain(problem)));
        }
        return problems.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    // Streamed, so that there is no timeout: a large store takes minutes.
    private List<String> ofNode(NodeClient client) {
        try (var body = client.stream(ApiPath.of("verify").with("noun", noun), Map.of())) {
            return Json.parseOwn(body.readAllBytes())
                    .path("problems")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
        } catch (IOException e) {
            throw new NodeUnreachableException("the connection to the node broke: " + e.getMessage(), e);
        } catch (NodeUnreachableException e) {
            // The node of a damaged store often does not start, so fall back to the data folder.
            var isNamed =
                    hasUrl() || !System.getenv().getOrDefault("KONTOR_URL", "").isBlank();
            if (isNamed) {
                throw e;
            }
            var config = folder.config();
            if (config.store().shared() || !config.store().exists(config.site())) {
                throw e;
            }
            err().println("no node answers; reading " + config.data().toAbsolutePath());
            return ofStore(config);
        }
    }

    private List<String> ofStore(NodeConfig config) {
        return ScratchFolder.use(config, scratch -> {
            try (var store = config.store().forReading(config.site(), scratch)) {
                store.adopt(nouns(store, config, scratch));
                return problems(store);
            }
        });
    }

    private List<NounModel> nouns(JournalStore store, NodeConfig config, Path scratch) {
        var model = DeployedModel.of(store, scratch, () -> Businesses.load(config.businesses()));
        var unknown = await(store.storedNouns()).stream()
                .filter(name -> model.noun(name) == null)
                .toList();
        if (noun == null && !unknown.isEmpty()) {
            err().println("not checked, because no vocabulary has them: " + Text.plain(String.join(", ", unknown)));
        }
        var wanted = noun == null ? null : known(model, noun);
        return StoredNouns.of(model).stream()
                .filter(one -> wanted == null || one.name().equals(wanted))
                .toList();
    }

    private static String known(Model model, String name) {
        return Stream.ofNullable(model.noun(name))
                .map(NounModel::name)
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.NOT_FOUND,
                        "there is no noun '" + name + "'; "
                                + Nearest.hint(
                                        name,
                                        model.nouns().stream()
                                                .map(NounModel::name)
                                                .toList(),
                                        "load its vocabulary with --business")));
    }

    private List<String> problems(JournalStore store) {
        var progress = new Progress(err());
        var problems = await(store.verify(entities -> progress.update("checked: " + entities)));
        progress.clear();
        return problems;
    }
}
