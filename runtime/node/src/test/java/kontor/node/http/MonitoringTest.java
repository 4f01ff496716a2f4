package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.examples.saas.AcmeAnalytics;
import kontor.kernel.model.Json;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The dashboard, the alerts and the documentation refer only to metrics that a node exports. */
@UsesSharedNode
@Tag("slow")
class MonitoringTest {
    private static final Pattern SAMPLE = Pattern.compile("([a-z_][a-z0-9_]*)(?:\\{(.*)})? \\S+");
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\S+)");
    private static final Pattern METRIC = Pattern.compile("\\b(?:kontor|jvm|process|system)_[a-z0-9_]+");
    private static final Pattern SELECTOR = Pattern.compile("\\b((?:kontor|jvm|process|system)_[a-z0-9_]+)\\{([^}]*)}");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)(?:=~|!~|!=|=)\"");
    private static final Pattern GROUPING = Pattern.compile("\\bby ?\\(([^)]*)\\)");
    private static final Pattern IN_LEGEND = Pattern.compile("\\{\\{ ?(?:\\$labels\\.)?([a-z]+) ?}}");
    /** Labels that Prometheus adds. */
    private static final Set<String> OF_PROMETHEUS = Set.of("instance", "job");

    private static final String DOUBLED = "kontor_store_store_";

    private static List<String> ofOtherNodes = List.of();

    private final Client node;
    private final Map<String, Set<String>> labels = new HashMap<>();
    private final Map<String, String> families = new HashMap<>();

    MonitoringTest(Client node) {
        this.node = node;
    }

    @BeforeAll
    static void scrapeANodeWithABackupAndOneOnPostgres(@TempDir Path place) throws SQLException {
        var postgres = PostgresServer.shared();
        ofOtherNodes = Stream.concat(
                        scrape("KONTOR_BACKUP_TO", place.toString())
                                .filter(line -> line.contains("kontor_store_backup_")),
                        scrape(
                                        "KONTOR_POSTGRES_URL",
                                        postgres.url(postgres.newDatabase()) + "?user=" + PostgresServer.USER
                                                + "&password=" + postgres.password())
                                .filter(line -> line.contains("kontor_store_")))
                .toList();
    }

    private static Stream<String> scrape(String variable, String value) {
        try (var node = TestNode.start(null, Map.of(variable, value), AcmeAnalytics.class)) {
            return new Caller(node.url(), "").get("/metrics").text().lines();
        }
    }

    @BeforeEach
    void scrape() {
        node.signedUp();
        // Garbage collection pauses are exported only after the first one.
        System.gc();
        var metrics = Client.eventually(
                () -> node.get("/metrics"), answer -> answer.text().contains("jvm_gc_pause_seconds_sum"));
        Stream.concat(metrics.text().lines(), ofOtherNodes.stream()).forEach(line -> {
            var type = TYPE.matcher(line);
            var sample = SAMPLE.matcher(line);
            if (type.matches()) {
                families.put(type.group(1), type.group(2));
            } else if (sample.matches()) {
                labels.computeIfAbsent(sample.group(1), _ -> new TreeSet<>()).addAll(names(sample.group(2)));
            }
        });
    }

    private static Set<String> names(@org.jspecify.annotations.Nullable String selector) {
        var names = new TreeSet<String>();
        if (selector != null) {
            LABEL.matcher(selector).results().forEach(label -> names.add(label.group(1)));
        }
        return names;
    }

    private static Path root() {
        var folder = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(folder.resolve("docker/grafana"))) {
            folder = folder.getParent();
            if (folder == null) {
                throw new IllegalStateException("no docker/grafana above here");
            }
        }
        return folder;
    }

    private static String read(String file) {
        try {
            return Files.readString(root().resolve(file));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Every metric of an expression is exported, with the labels by which it is chosen and grouped. */
    private void isExported(String where, String expression) {
        var named = METRIC.matcher(expression)
                .results()
                .map(found -> found.group())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(named)
                .as("metrics of %s: %s", where, expression)
                .isNotEmpty()
                .isSubsetOf(labels.keySet());
        SELECTOR.matcher(expression)
                .results()
                .forEach(found -> assertThat(names(found.group(2)))
                        .as("labels of %s in %s", found.group(1), where)
                        .isSubsetOf(known(Set.of(found.group(1)))));
        GROUPING.matcher(expression)
                .results()
                .forEach(found -> assertThat(found.group(1).split(", ?"))
                        .as("labels by which %s groups", where)
                        .isSubsetOf(known(named)));
    }

    private Set<String> known(Set<String> metrics) {
        var known = new TreeSet<>(OF_PROMETHEUS);
        metrics.forEach(metric -> known.addAll(labels.getOrDefault(metric, Set.of())));
        return known;
    }

    // --- Grafana

    private static List<JsonNode> panels() {
        var panels = new ArrayList<JsonNode>();
        Json.parse(read("docker/grafana/kontor.json")).path("panels").forEach(panels::add);
        return panels;
    }

    @Test
    void everyPanelShowsWhatANodeExports() {
        var shown = panels().stream()
                .filter(panel -> !panel.path("type").asText().equals("row"))
                .toList();
        assertThat(shown).hasSizeGreaterThan(20);
        for (var panel : shown) {
            var title = panel.path("title").asText();
            assertThat(title).isNotEmpty();
            assertThat(panel.path("targets")).as(title).isNotEmpty();
            for (var target : panel.path("targets")) {
                var expression = target.path("expr").asText();
                isExported(title, expression);
                var metrics = METRIC.matcher(expression)
                        .results()
                        .map(found -> found.group())
                        .collect(Collectors.toSet());
                IN_LEGEND
                        .matcher(target.path("legendFormat").asText())
                        .results()
                        .forEach(label -> assertThat(known(metrics)).as(title).contains(label.group(1)));
            }
        }
    }

    @Test
    void panelsHaveTheirOwnIdsAndDoNotCoverEachOther() {
        var ids = panels().stream().map(panel -> panel.path("id").asInt()).toList();
        assertThat(ids).doesNotHaveDuplicates();
        var cells = new TreeSet<String>();
        for (var panel : panels()) {
            var at = panel.path("gridPos");
            for (int x = at.path("x").asInt();
                    x < at.path("x").asInt() + at.path("w").asInt();
                    x++) {
                for (int y = at.path("y").asInt();
                        y < at.path("y").asInt() + at.path("h").asInt();
                        y++) {
                    assertThat(x).isLessThan(24);
                    assertThat(cells.add(x + "," + y))
                            .as("%s covers another panel", panel.path("title"))
                            .isTrue();
                }
            }
        }
    }

    // --- Prometheus

    private static List<JsonNode> alerts() {
        var yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        var alerts = new ArrayList<JsonNode>();
        var file = Json.of(yaml.<Object>load(read("docker/prometheus/alerts.yaml")));
        file.path("groups").forEach(group -> group.path("rules").forEach(alerts::add));
        return alerts;
    }

    @Test
    void everyAlertWatchesWhatANodeExports() {
        assertThat(alerts()).hasSizeGreaterThan(10);
        for (var alert : alerts()) {
            var name = alert.path("alert").asText();
            var expression = alert.path("expr").asText();
            assertThat(alert.at("/labels/severity").asText()).as(name).isIn("warning", "critical");
            assertThat(alert.at("/annotations/summary").asText()).as(name).isNotEmpty();
            assertThat(alert.at("/annotations/description").asText()).as(name).isNotEmpty();
            // Whether a scrape succeeded is Prometheus' own metric, and only Kubernetes knows its Jobs.
            if (!expression.startsWith("up{") && !expression.contains("kube_cronjob_")) {
                isExported(name, expression);
            }
            assertThat(expression.chars().filter(c -> c == '(').count())
                    .as("parentheses of %s", name)
                    .isEqualTo(expression.chars().filter(c -> c == ')').count());
        }
        assertThat(alerts().stream().map(alert -> alert.path("alert").asText())).doesNotHaveDuplicates();
    }

    // --- documentation

    @Test
    void everyMetricIsDocumentedAndEveryDocumentedMetricIsExported() {
        var page = read("docs/reference/metrics.md");
        var section = page.substring(page.indexOf("\n## Metrics\n"));
        section = section.substring(0, section.indexOf("\n## ", 1));
        var documented = Pattern.compile("`(kontor_[a-z_]+)`")
                .matcher(section)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        var exported = families.keySet().stream()
                .filter(name -> name.startsWith("kontor_"))
                .filter(name -> !name.startsWith(DOUBLED))
                // A histogram comes with its highest value as a metric of its own.
                .filter(name -> !families.containsKey(name.replaceFirst("_max$", "")) || !name.endsWith("_max"))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(documented).isEqualTo(exported);
    }

    @Test
    void everyMetricThatSaysStoreTwiceHasAPlainName() {
        assertThat(families.keySet())
                .filteredOn(name -> name.startsWith(DOUBLED))
                .isNotEmpty()
                .map(name -> name.replace(DOUBLED, "kontor_store_"))
                .allSatisfy(plain -> assertThat(families.keySet()).containsAnyOf(plain, plain + "_total"));
    }
}
