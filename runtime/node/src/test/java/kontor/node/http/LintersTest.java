package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import kontor.node.Patience;
import kontor.testkit.tools.TestTools;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus' and Redocly's own linters pass what a node serves. */
@UsesSharedNode
@Tag("slow")
class LintersTest {
    private static final String REDOCLY = "@redocly/cli@2.83.0";
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private final Client node;

    @TempDir
    private Path folder;

    LintersTest(Client node) {
        this.node = node;
    }

    private void passes(String tool, String command) throws Exception {
        var output = folder.resolve("output");
        var builder = new ProcessBuilder("bash", "-ec", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        var variables = builder.environment();
        variables.put("PATH", TestTools.installed().pathWith(tool));
        variables.put("RULES", ROOT.resolve("docker/prometheus").toString());
        variables.put("REDOCLY_TELEMETRY", "off");
        variables.put("REDOCLY_SUPPRESS_UPDATE_NOTICE", "true");
        var process = builder.start();
        try {
            assertThat(process.waitFor(Patience.LONG.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(process.exitValue())
                    .as("%s%n%s", command, Files.readString(output))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void theMetricsFollowPrometheusConventions() throws Exception {
        node.signedUp();
        var metrics = Client.eventually(
                () -> node.get("/metrics", "Accept: */*"),
                answer -> answer.text().contains("kontor_connector_calls"));
        Files.writeString(folder.resolve("metrics"), metrics.text());

        passes("promtool", "promtool check metrics < metrics");
        assertThat(metrics.text()).contains("kontor_http_errors_total{route=\"/events\"}");
    }

    @Test
    void aScraperStillGetsTheNamesThatAreAgainstThem() {
        assertThat(node.get("/metrics", "Accept: text/plain;version=0.0.4;q=0.5,*/*;q=0.1")
                        .text())
                .contains("\nprocess_cpu_time_ns_total ", "\nprocess_cpu_seconds_total ", "\nsystem_cpu_count ");
    }

    @Test
    void theAlertsAreValidAndSeeTheFirstFailure() throws Exception {
        passes(
                "promtool",
                "promtool check rules \"$RULES/alerts.yaml\"; promtool test rules \"$RULES/alerts.test.yaml\"");
    }

    @Test
    void theDescriptionOfTheApiFollowsTheRecommendedRules() throws Exception {
        Files.writeString(
                folder.resolve("openapi.json"), node.get("/openapi.json").text());

        passes("npm", """
                npm install --prefix . --prefer-offline --ignore-scripts --no-audit --no-fund --no-save --silent %s
                node_modules/.bin/redocly lint openapi.json --format summary""".formatted(REDOCLY));
    }
}
