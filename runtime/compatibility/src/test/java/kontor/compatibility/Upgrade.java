package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.cli.Commands;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.config.NodeConfig;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** An installation that was upgraded to this build, and has kept the configuration file, the business jars and the data of its release. */
final class Upgrade {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("kontor.patience", 180));

    /** The releases erased this person's data while a run about the person was asleep. That run must be refused. */
    private static final String FORGOTTEN_MEMBER = "m5";

    // Pruning follows the system's clock, for which the released messages grow older every day.
    private static final String SETTINGS = """
            kontor.data = "%s"
            kontor.retention = 36500 days
            kontor.webhooks.bank { scheme = github, secret-file = "%s" }
            """;

    private final ReleasedStore store;
    private final Path folder;
    private final Path conf;

    /** Writes the release's configuration file into a folder, followed by the settings that locate the store. */
    Upgrade(ReleasedStore store, Path folder, String location) throws IOException {
        this.store = store;
        this.folder = folder;
        var secret = Files.writeString(folder.resolve("bank-secret"), "only-for-these-test-data");
        var settings = store.configuration() + SETTINGS.formatted(folder.resolve("data"), secret) + location;
        this.conf = Files.writeString(folder.resolve("kontor.conf"), settings);
    }

    /** Fills the empty store from the release's backup, and ends the pause that follows a restore. */
    void restore() throws IOException {
        try (var _ = new ShiftedClock(store.taken())) {
            kontor(
                    "restore",
                    "--conf",
                    conf.toString(),
                    "--from",
                    store.unpackBackup(folder).toString());
            kontor("resume", "--conf", conf.toString());
        }
    }

    private static void kontor(String... arguments) {
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        int exit = Commands.addTo(new CommandLine(CommandSpec.create()), arguments)
                .setOut(out)
                .setErr(out)
                .execute(arguments);
        assertThat(exit).as(printed::toString).isZero();
    }

    /** Runs a node at the time of the recorded answers. On a later day, sleeping runs and schedules would change the data. */
    void withNode(Consumer<NodeClient> test) throws IOException, InterruptedException {
        var config = NodeConfig.load(conf, Map.of()).withPort(0);
        try (var _ = new ShiftedClock(store.taken());
                var node = KontorNode.start(config, Businesses.load(store.businesses()));
                var client = new NodeClient(node.url(), null, PATIENCE)) {
            assertStoredKeyWorks(node.url());
            test.accept(client);
        }
    }

    private void assertStoredKeyWorks(String url) throws IOException {
        if (store.key() != null) {
            try (var desk = new NodeClient(url, store.key(), PATIENCE)) {
                assertThat(desk.get(ApiPath.of("auth", "me")).toString()).contains("desk", "read:Member");
            }
        }
    }

    /** Asserts that a node gives all recorded answers, serves the stored files, and finishes the runs that the release left asleep. */
    void assertNothingIsLost() throws IOException, InterruptedException {
        var recorded = store.answers();
        withNode(node -> {
            assertThat(recorded.lostIn(Answers.of(node))).isEmpty();
            assertFiles(node, recorded.json().get("entities").path("Card/c1").path("state"));
            assertThat(recorded.sleepingRuns()).isNotEmpty();
            recorded.sleepingRuns().forEach(run -> node.post(ApiPath.of("runs", run, "wake")));
            recorded.sleepingRuns().forEach(run -> awaitEnd(node, run));
        });
    }

    // Only releases that could store files have the card. Its photo is personal data, and so is encrypted.
    private static void assertFiles(NodeClient node, JsonNode card) {
        if (!card.isMissingNode()) {
            assertThat(node.stream(ApiPath.of("files", card.get("terms").asText()), Map.of()))
                    .hasContent("Terms");
            assertThat(node.stream(ApiPath.of("files", card.get("photo").asText()), Map.of()))
                    .hasContent("Photo");
        }
    }

    private static void awaitEnd(NodeClient node, String id) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        var run = node.get(ApiPath.of("runs", id));
        while (!run.hasNonNull("endedAt") && System.nanoTime() < deadline) {
            NodeClient.pause(Duration.ofMillis(20));
            run = node.get(ApiPath.of("runs", id));
        }
        var outcome = run.hasNonNull("error") ? run.at("/error/code") : run.get("state");
        boolean isForgotten = run.get("subject").asText().equals(FORGOTTEN_MEMBER);
        assertThat(outcome.asText()).as("the outcome of %s", run).isEqualTo(isForgotten ? "KON-3601" : "completed");
    }
}
