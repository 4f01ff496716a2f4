package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;

/** The data of the business {@code Lockers}, which the releases have from 0.4.0 on, in a node of this build. */
record Lockers(NodeClient node, Answers recorded) {
    private static final String PAUSED = "Lockers.clean";

    static boolean areIn(Answers recorded) {
        return recorded.json().get("entities").has("Locker/a");
    }

    void assertTheyContinue() {
        assertThat(node.get(ApiPath.of("retention")).at("/items/0/name").asText())
                .as("the noun with a retention period")
                .isEqualTo("Locker");
        assertThat(node.get(ApiPath.of("db", "Locker").with("where", "{\"room\":\"a\",\"uses\":30}"))
                        .get("items")
                        .findValuesAsText("label"))
                .as("the migrated locker, by its composite index")
                .containsExactly("a/a");
        assertThat(node.get(ApiPath.of("db", "Locker")).get("items"))
                .as("the lockers, of which one was purged")
                .hasSize(1);
        resumeThePausedRule();
        failTheSaga();
    }

    private void resumeThePausedRule() {
        assertThat(uses()).as("the uses while %s is paused", PAUSED).isEqualTo(30);

        node.post(ApiPath.of("rules", PAUSED, "resume"));

        assertThat(recorded.runsOf(PAUSED))
                .hasSize(2)
                .allSatisfy(run -> assertThat(ended(run).get("state").asText()).isEqualTo("completed"));
        assertThat(uses()).isEqualTo(32);
    }

    // The rule adds 100 only if it still has its token, and its two branches then take back their 30.
    private void failTheSaga() {
        var cancel = Json.object().put("id", "rent");
        node.post(ApiPath.of("verbs", "CheckoutLink.cancel"), cancel, Map.of(), Duration.ZERO);

        var runs = recorded.runsOf("Lockers.rent").stream().map(this::ended).toList();

        assertThat(runs).hasSize(3).allMatch(run -> run.hasNonNull("endedAt"));
        assertThat(runs).anyMatch(run -> run.path("error").toString().contains("the rent was not paid"));
        assertThat(uses()).isEqualTo(102);
    }

    private JsonNode ended(JsonNode run) {
        return Upgrade.ended(node, run.get("id").asText());
    }

    private long uses() {
        return node.get(ApiPath.of("db", "Locker", "a")).at("/state/uses").asLong();
    }
}
