package kontor.node.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import kontor.examples.vocabulary.Account;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.provision.Settings;
import kontor.kernel.release.Inventory;
import kontor.node.Businesses;
import kontor.node.TestNode;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeInventory;
import kontor.node.cli.client.NodePast;
import kontor.node.release.Candidate;
import kontor.sdk.Business;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each example plays its story, and then its messages again at once and in any order. The same code must not differ from that. */
@Tag("slow")
class ExamplesBacktestTest {
    private static final long SEED = Long.getLong("kontor.seed", 38);
    private static final int LOAD = 40;

    @TempDir
    Path folder;

    @Test
    @SuppressWarnings("unchecked") // The array has the classes of businesses.
    void theSameCodeUnderAnotherReleaseReportsNoDifference() throws IOException, InterruptedException {
        Class<? extends Business>[] classes = ServiceLoader.load(Business.class).stream()
                .map(ServiceLoader.Provider::type)
                .filter(type -> type.getName().startsWith("kontor.examples."))
                .toArray(Class[]::new);
        try (var node = TestNode.start(folder.resolve("data"), Map.of(), classes);
                var client = new NodeClient(node.url(), null)) {
            var operator = new Operator(node.url());
            for (var example : List.of("saas", "shop", "marketplace", "patterns", "newsletter", "apifirst")) {
                story(example, node.url());
            }
            load(operator);
            Hire.settle(operator);
            var production = new Production(new NodePast(client), new NodeInventory(client));
            var model = new Candidate(Businesses.of(List.of(classes))).modelFor(production.inventory());
            // Under the id of the deployed release, no deviation would count as a difference.
            var other = model.in(new Deployment("other", 0, model.lineage(), Map.of(), Set.of()));

            var report = backtest(production, other);

            System.out.println("seed " + SEED + ": " + report.runs() + " runs, " + Json.of(report.notReproduced()));
            assertThat(report.differences()).isEmpty();
            assertThat(report.runs()).isGreaterThan(500);
            assertThat(report.notReproduced().stream()
                            .mapToLong(BacktestReport.NotReproduced::count)
                            .sum())
                    .isLessThan(report.runs() / 10);
        }
    }

    @ParameterizedTest
    @EnabledIfSystemProperty(named = "kontor.chaos", matches = "long")
    @CsvSource({"saas, 99, 109, Invoice, amount", "marketplace, 0.85, 0.70, Payout, amount"})
    void anEditedPriceGivesTheSumThatASecondNodeWithThatPriceHas(
            String example, String price, String edited, String noun, String field)
            throws IOException, InterruptedException {
        var sources = sources(example);
        var other = sources.edit("money(\"" + price + "\")", "money(\"" + edited + "\")")
                .jar(folder, Account.class);
        try (var first = TestNode.start(folder.resolve("first"), Map.of(), sources.jar(folder, Account.class));
                var second = TestNode.start(folder.resolve("second"), Map.of(), other);
                var client = new NodeClient(first.url(), null)) {
            story(example, first.url());
            story(example, second.url());
            var all = Businesses.load(List.of(other));
            var own = all.classes().stream()
                    .filter(type -> type.getName().startsWith("own."))
                    .toList();

            var production = new Production(new NodePast(client), new NodeInventory(client));
            var report = backtest(
                    production, new Candidate(new Businesses(own, all.loader())).modelFor(production.inventory()));

            var real = total(second, noun, field).subtract(total(first, noun, field));
            assertThat(real).isNotZero();
            assertThat(report.sums())
                    .filteredOn(sum -> sum.noun().equals(noun) && sum.field().equals(field))
                    .singleElement()
                    .satisfies(sum -> assertThat(sum.difference()).isEqualByComparingTo(real));
        }
    }

    private static BigDecimal total(TestNode node, String noun, String field) {
        var operator = new Operator(node.url());
        Hire.settle(operator);
        return Hire.total(operator, noun, field);
    }

    /** Returns the sources of an example in another package, so that they do not meet its classes on the class path. */
    private static Sources sources(String example) throws IOException {
        var main = Path.of("../../business-examples", example, "src/main");
        var services = "META-INF/services/kontor.sdk.Business";
        var files = new TreeMap<>(Map.of(services, Files.readString(main.resolve("resources/" + services))));
        try (var classes = Files.list(main.resolve("java/kontor/examples/" + example))) {
            for (var file :
                    classes.filter(one -> !one.endsWith("package-info.java")).toList()) {
                files.put("own/" + file.getFileName(), Files.readString(file));
            }
        }
        return new Sources(files).edit("kontor.examples." + example, "own");
    }

    private static BacktestReport backtest(Production production, Model model) {
        var release = new Release(model, Settings.NONE, _ -> Optional.empty());
        return Fenced.inCommand(
                fence -> new Backtest(production, release, Instant.EPOCH, null, _ -> {}).run(fence, null));
    }

    private void story(String example, String url) throws IOException, InterruptedException {
        var script = Path.of("../../business-examples", example, "try.sh");
        var output = folder.resolve(example + ".log");
        var builder = new ProcessBuilder("bash", script.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("KONTOR_URL", url);
        assertThat(builder.start().waitFor()).as(Files.readString(output)).isZero();
    }

    private static void load(Operator operator) {
        var random = new Random(SEED);
        var sent = Inventory.paged(cursor -> {
                    var page = operator.get("/events?limit=1000" + (cursor == null ? "" : "&cursor=" + cursor));
                    return new Store.Page<>(
                            page.get("items").valueStream().toList(),
                            page.get("cursor").textValue());
                })
                .filter(message -> message.get("source").asText().equals(Message.EVENTS))
                .toList();
        random.ints(LOAD, 0, sent.size()).mapToObj(sent::get).toList().parallelStream()
                .forEach(message -> operator.call(
                        "POST",
                        "/events",
                        Json.text(Json.object()
                                        .put("type", message.get("type").asText())
                                        .set("data", message.get("data")))
                                .replace("'", "\\u0027")));
    }
}
