package kontor.node.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.examples.vocabulary.Account;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.provision.Settings;
import kontor.kernel.release.Inventory;
import kontor.node.Businesses;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeFileReader;
import kontor.node.cli.client.NodeInventory;
import kontor.node.cli.client.NodePast;
import kontor.node.libraries.WorkshopExample;
import kontor.node.release.Candidate;
import kontor.sdk.Business;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import kontor.seeds.TakesMinutes;
import kontor.subscriptions.Subscriptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each example plays its story, and then its messages again at once and in any order. The same code must not differ from that. */
@Tag("slow")
class ExamplesBacktestTest {
    private static final long SEED = 38;
    private static final int LOAD = 40;
    private static final Path EXAMPLES = Path.of("../../business-examples");

    @TempDir
    Path folder;

    @Test
    @SuppressWarnings("unchecked") // The array has the classes of businesses.
    @Seeded
    void theSameCodeUnderAnotherReleaseReportsNoDifference() throws IOException, InterruptedException {
        Class<? extends Business>[] classes = ServiceLoader.load(Business.class).stream()
                .map(ServiceLoader.Provider::type)
                .filter(type -> type.getName().startsWith("kontor.examples."))
                .toArray(Class[]::new);
        try (var node = new QuietNode(folder, Businesses.of(List.of(classes)), "");
                var client = new NodeClient(node.url(), null)) {
            var operator = node.operator();
            for (var example : List.of("saas", "shop", "marketplace", "patterns", "newsletter", "apifirst")) {
                story(Files.readString(EXAMPLES.resolve(example).resolve("try.sh")), example, node.url());
            }
            load(operator).parallelStream().forEach(message -> operator.call("POST", "/events", message));
            node.settle();
            var production =
                    new Production(new NodePast(client), new NodeInventory(client), new NodeFileReader(client));
            var model = new Candidate(Businesses.of(List.of(classes))).modelFor(production.inventory());

            var report = backtest(production, renamed(model));

            System.err.println(
                    "seed " + Seeds.one(SEED) + ": " + report.runs() + " runs, " + Json.of(report.notReproduced()));
            assertThat(report.differences()).isEmpty();
            if (Seeds.areFixed()) {
                assertThat(report.runs()).isGreaterThan(500);
                assertThat(report.notReproduced().stream()
                                .mapToLong(BacktestReport.NotReproduced::count)
                                .sum())
                        .isLessThan(report.runs() / 10);
            }
        }
    }

    /** The last two columns adapt the story's expectation to the edit. */
    @ParameterizedTest
    @TakesMinutes
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            saas        | eur("99")                  | eur("109")                                | *99'      | *109'
            marketplace | money("0.85")              | money("0.70")                             | *8\\.49   | *6\\.99
            shop        | order.id(), back.amount()) | order.id(), back.amount().subtract(money("2"))) | "succeeded"' '"amount" *: *29 | "succeeded"' '"amount" *: *27
            patterns    | credits.plus(5)            | credits.plus(7)                           | *5\\b     | *7\\b
            apifirst    | 1_000, money("0.002")      | 0, money("0.25")                          | *0(\\.0+)? | *0\\.50
            newsletter  | Math.min(500               | Math.min(400                              | text:0:500 | text:0:400
            """)
    @Seeded
    void anEditedFigureGivesTheDifferenceThatASecondNodeWithThatFigureHas(
            String example, String figure, String edited, String expected, String expectedThen)
            throws IOException, InterruptedException {
        var sources = sources(example);
        var text = Files.readString(EXAMPLES.resolve(example).resolve("try.sh"));
        assertThat(text).contains(expected);
        compare(
                sources.jar(folder, Account.class, Subscriptions.class),
                sources.edit(figure, edited).jar(folder, Account.class, Subscriptions.class),
                node -> play(text, node),
                node -> play(text.replace(expected, expectedThen), node));
    }

    @Test
    @TakesMinutes
    @Seeded
    void soDoesAnotherTaxInTheWorkshopWhoseStepPrintsAFile() throws IOException, InterruptedException {
        Story story = node -> {
            for (var id : List.of("r-1", "r-2")) {
                var photo = node.operator()
                        .write("POST", "/files?name=photo.json", "{}")
                        .get("id");
                node.operator()
                        .write(
                                "POST",
                                "/db/Repair",
                                "{'id':'%s','email':'%<s@example.com','photo':%s}".formatted(id, photo));
                node.operator().send("Repair.quoted", "{'repair':'" + id + "','price':100}");
                node.happens("Repair.finished", "{'repair':'" + id + "','labour':1200,'parts':39.90}");
            }
        };
        compare(
                WorkshopExample.jar(folder),
                WorkshopExample.jar(folder, sources -> sources.edit("\"8.1\"", "\"7.7\"")),
                story,
                story);
    }

    private interface Story {
        void play(QuietNode node) throws IOException, InterruptedException;
    }

    private void play(String story, QuietNode node) throws IOException, InterruptedException {
        // The speed of a node decides how many calls of a burst pass a rate limit.
        story(story.replaceAll("(?s)step \"\\d. Too many calls\".*?(?=\\nstep )", ""), "1", node.url());
        // One at a time, so that both nodes take the same course.
        for (var message : load(node.operator()).subList(0, LOAD / 4)) {
            node.settle();
            node.operator().call("POST", "/events", message);
        }
    }

    /** Plays a story on a node with each jar. The backtest of the first with the second jar must find how they differ. */
    private void compare(Path jar, Path edited, Story story, Story storyThen) throws IOException, InterruptedException {
        try (var first = new QuietNode(folder.resolve("first"), Businesses.load(List.of(jar)), "");
                var second = new QuietNode(folder.resolve("second"), Businesses.load(List.of(edited)), "");
                var client = new NodeClient(first.url(), null)) {
            var was = new Operator(first.url());
            var wouldBe = new Operator(second.url());
            story.play(first);
            storyThen.play(second);
            List.of(first, second).forEach(QuietNode::settle);
            var production =
                    new Production(new NodePast(client), new NodeInventory(client), new NodeFileReader(client));
            var model = model(edited, production);

            var same = backtest(production, renamed(model(jar, production)));
            var report = backtest(production, model);

            System.err.println("seed " + Seeds.one(SEED) + ": " + Json.of(report));
            assertThat(same.differences()).isEmpty();
            assertThat(report.differences()).isNotEmpty();
            assertThat(report.sums().stream().filter(sum -> sum.difference().signum() != 0))
                    .map(sum -> sum.noun() + "." + sum.field() + " "
                            + sum.difference().stripTrailingZeros())
                    .containsExactlyInAnyOrderElementsOf(sums(model, was, wouldBe));
            assertThat(report.differences().stream().filter(one -> one.kind() == BacktestReport.Kind.MAIL))
                    .flatMap(BacktestReport.Difference::examples)
                    .hasSize(mails(was, wouldBe).size());
        }
    }

    private static Model model(Path jar, Production production) {
        return new Candidate(Businesses.load(List.of(jar))).modelFor(production.inventory());
    }

    // Under the id of the deployed release, no deviation would count as a difference.
    private static Model renamed(Model model) {
        return model.in(new Deployment("other", 0, model.lineage(), Map.of(), Set.of()));
    }

    /** Returns each numeric field whose total differs between two nodes, with the difference. */
    private static List<String> sums(Model model, Operator was, Operator wouldBe) {
        var sums = new ArrayList<String>();
        for (var noun : model.nouns()) {
            var before = Hire.rows(was, noun.name());
            var after = Hire.rows(wouldBe, noun.name());
            for (var field : noun.fields()) {
                var difference = Hire.total(after, field.name()).subtract(Hire.total(before, field.name()));
                if (difference.signum() != 0) {
                    sums.add(noun.name() + "." + field.name() + " " + difference.stripTrailingZeros());
                }
            }
        }
        return sums;
    }

    /** Returns the mails that only the second node has. Its generated ids and its times do not count. */
    private static List<String> mails(Operator was, Operator wouldBe) {
        var mails = new ArrayList<>(mails(wouldBe));
        mails(was).forEach(mails::remove);
        return mails;
    }

    private static List<String> mails(Operator node) {
        return Hire.rows(node, "Delivery").stream()
                .filter(row -> row.get("channel").asText().equals("email"))
                .map(row -> row.get("to") + " " + row.get("subject") + " " + row.get("body"))
                .map(mail -> mail.replaceAll("\\b(?=[\\w-]*\\d)[\\w-]{12,}|\\d\\d:\\d\\d\\S*|https?://\\S+", ""))
                .toList();
    }

    /** Returns the sources of an example in another package, so that they do not meet its classes on the class path. */
    private static Sources sources(String example) throws IOException {
        var main = EXAMPLES.resolve(example).resolve("src/main");
        var services = "META-INF/services/kontor.sdk.Business";
        var files = new TreeMap<>(Map.of(services, Files.readString(main.resolve("resources/" + services))));
        // A release finds no vocabulary of the examples on the tests' class path, unless its jar lists it.
        var index = "META-INF/services/kontor.sdk.words.Index";
        files.put(index, Files.readString(EXAMPLES.resolve("vocabulary/target/classes/" + index)));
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

    /** Runs the text of a {@code try.sh}, whose ids end in a tag. */
    private void story(String text, String tag, String url) throws IOException, InterruptedException {
        var own = Files.createTempDirectory(folder, "story");
        Files.writeString(
                folder.resolve("try-lib.sh"), Files.readString(EXAMPLES.resolve("try-lib.sh")) + "tag=$STORY\n");
        var output = own.resolve("log");
        var builder = new ProcessBuilder(
                        "bash", Files.writeString(own.resolve("try.sh"), text).toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(Map.of("KONTOR_URL", url, "STORY", tag));
        assertThat(builder.start().waitFor()).as(Files.readString(output)).isZero();
    }

    /** Returns requests that repeat a node's messages at random, each type about as often. */
    private static List<String> load(Operator operator) {
        var random = new Random(Seeds.one(SEED));
        var byType = Inventory.paged(cursor -> {
                    var page = operator.get("/events?limit=1000" + (cursor == null ? "" : "&cursor=" + cursor));
                    return new Store.Page<>(
                            page.get("items").valueStream().toList(),
                            page.get("cursor").textValue());
                })
                .filter(message -> message.get("source").asText().equals(Message.EVENTS))
                .collect(Collectors.groupingBy(
                        message -> message.get("type").asText(), TreeMap::new, Collectors.toList()));
        var types = List.copyOf(byType.values());
        return random.ints(LOAD, 0, types.size())
                .mapToObj(types::get)
                .map(some -> (ObjectNode) some.get(random.nextInt(some.size())).deepCopy())
                .map(message -> Json.text(message.retain("type", "data")).replace("'", "\\u0027"))
                .toList();
    }
}
