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
import java.util.stream.Collectors;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.cli.Commands;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.config.NodeConfig;
import kontor.node.restore.Copies;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** An installation that was upgraded to this build, and has kept the configuration file, the business jars and the data of its release. */
final class Upgrade {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("kontor.patience", 180));

    /** The releases erased this person's data while a run about the person was asleep. That run must be refused. */
    private static final String FORGOTTEN_MEMBER = "m5";

    /** This rule sleeps after a transaction, and then refuses, so that the transaction is undone. */
    private static final String LOAN = "Treasury.lend";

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

    /** Asserts that an unpacked folder or dump is recognized as a copy, and declares it. The data of early releases needs neither. */
    void useCopyAsProduction() throws IOException {
        if (!store.knowsItsPlace()) {
            return;
        }
        var config = NodeConfig.load(conf, Map.of());
        try (var _ = new ShiftedClock(store.taken())) {
            try (var copy = config.store().asItIs(config.site())) {
                assertThat(new Copies(copy, config.data(), _ -> {}).evidence())
                        .as("the evidence that %s is a copy", store)
                        .isNotNull();
            }
            kontor("use-as", "production", "--conf", conf.toString());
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

    /**
     * Asserts that a node gives all recorded answers, serves the stored files, and finishes the runs that the release left asleep. The node
     * runs at the time of those answers. On a later day, sleeping runs and schedules would change the data.
     */
    void assertNothingIsLost() throws IOException, InterruptedException {
        var recorded = store.answers();
        var config = NodeConfig.load(conf, Map.of()).withPort(0);
        try (var _ = new ShiftedClock(store.taken());
                var node = KontorNode.start(config, Businesses.load(store.businesses()));
                var client = new NodeClient(node.url(), null, PATIENCE)) {
            assertStoredKeyWorks(node.url(), recorded);
            assertThat(recorded.lostIn(Answers.of(client))).isEmpty();
            assertFiles(client, recorded.json().get("entities").path("Card/c1").path("state"));
            finishSleepingRuns(client, recorded);
            if (Lockers.areIn(recorded)) {
                new Lockers(client, recorded).assertTheyContinue();
            }
        }
    }

    private void assertStoredKeyWorks(String url, Answers recorded) throws IOException {
        if (store.key() == null) {
            return;
        }
        try (var desk = new NodeClient(url, store.key(), PATIENCE)) {
            assertThat(desk.get(ApiPath.of("auth", "me")).toString()).contains("desk", "read:Member");
            if (hasPurses(recorded)) {
                assertThat(purses(desk))
                        .as("what the policy shows to the key's claim")
                        .isEqualTo(Map.of("p1", 35));
            }
        }
    }

    private static void finishSleepingRuns(NodeClient node, Answers recorded) {
        assertThat(recorded.sleepingRuns()).isNotEmpty();
        recorded.sleepingRuns().forEach(run -> node.post(ApiPath.of("runs", run, "wake")));
        recorded.sleepingRuns().forEach(run -> awaitEnd(node, run));
        if (hasPurses(recorded)) {
            assertThat(purses(node))
                    .as("the cents after the loan of 30 was undone")
                    .isEqualTo(Map.of("p0", 100, "p1", 5));
        }
    }

    // Only releases with policies and transactions have purses.
    private static boolean hasPurses(Answers recorded) {
        return recorded.json().get("entities").has("Purse/p0");
    }

    private static Map<String, Integer> purses(NodeClient caller) {
        var rows = caller.get(ApiPath.of("db", "Purse")).get("items").valueStream();
        return rows.collect(Collectors.toMap(
                row -> row.get("id").asText(), row -> row.at("/state/cents").asInt()));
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

    /** Returns a run once it has ended, or as it is when the patience is over. */
    static JsonNode ended(NodeClient node, String id) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        var run = node.get(ApiPath.of("runs", id));
        while (!run.hasNonNull("endedAt") && System.nanoTime() < deadline) {
            NodeClient.pause(Duration.ofMillis(20));
            run = node.get(ApiPath.of("runs", id));
        }
        return run;
    }

    private static void awaitEnd(NodeClient node, String id) {
        var run = ended(node, id);
        if (run.get("rule").asText().equals(LOAN)) {
            assertThat(run.path("error").toString()).as("the error of %s", run).contains("the loan is due");
            return;
        }
        var outcome = run.hasNonNull("error") ? run.at("/error/code") : run.get("state");
        boolean isForgotten = run.get("subject").asText().equals(FORGOTTEN_MEMBER);
        assertThat(outcome.asText()).as("the outcome of %s", run).isEqualTo(isForgotten ? "KON-3601" : "completed");
    }
}
