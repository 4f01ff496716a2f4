package kontor.compatibility;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.connectors.MailConnector;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.release.ChangeReport;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.where.Filter;
import kontor.node.Businesses;
import kontor.node.config.NodeConfig;
import kontor.node.release.Candidate;
import kontor.node.release.Deployments;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.pages.PageRequest;
import kontor.sdk.pages.Pages;
import kontor.sdk.pages.Template;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.personal.PersonalSettings;
import kontor.store.personal.PersonalStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.virtual.DefaultAnswers;
import kontor.virtual.VirtualStripe;

/** The jars of the example businesses on one data folder, in virtual time. A release is deployed as at the start of a node: checked, migrated and kept. */
final class Examples implements AutoCloseable {
    private static final VirtualNode.Shape SHAPE = new VirtualNode.Shape(2, 100, 4, Duration.ofDays(200));

    private final DefaultAnswers answers = new DefaultAnswers();
    private final NodeConfig config;
    private final PersonalStore store;
    private Deployments deployments;
    private VirtualNode node;
    private long epoch = 1;
    private int sent;

    /** A deployment reads the real clock, so the start must be in the future. */
    Examples(Path folder, List<Path> jars, Instant start) throws IOException {
        var file = Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = " + SHAPE.shards());
        config = NodeConfig.load(file, Map.of()).withData(folder.resolve("data"));
        store = PersonalStore.ofNode(
                EmbeddedStore.open(config.data(), List.of(), SHAPE.shards(), Settings.standard()),
                new PersonalSettings(folder.resolve("keys"), List.of()));
        deployments = new Deployments(config, store, new Candidate(Businesses.load(jars)));
        node = new VirtualNode(SHAPE, model(), awaited(store), new World(), Chance.NONE, Witness.NONE, start);
    }

    static List<Path> released(String release) throws IOException {
        try (var jars = Files.list(Path.of("released", release, "examples"))) {
            return jars.sorted().toList();
        }
    }

    /** The jars of this build. They are not on the class path, where their classes would hide those of a release. */
    static List<Path> built() throws IOException {
        var jars = new ArrayList<Path>();
        for (var name : List.of("apifirst", "marketplace", "newsletter", "patterns", "saas", "shop", "vocabulary")) {
            var target = Path.of("../../business-examples", name, "target");
            var pom = new Properties();
            try (var in = Files.newInputStream(target.resolve("maven-archiver/pom.properties"))) {
                pom.load(in);
            }
            jars.add(target.resolve(pom.getProperty("artifactId") + "-" + pom.getProperty("version") + ".jar"));
        }
        return jars;
    }

    /** Stops the node, and starts it with other jars. */
    ChangeReport upgradeTo(List<Path> jars) {
        deployments.close();
        deployments = new Deployments(config, store, new Candidate(Businesses.load(jars)));
        node = node.successor(model(), awaited(store));
        epoch++;
        model().deployment().kept().keySet().forEach(id -> node.keep(id, deployments.load(id, model())));
        return deployments.firstReport();
    }

    private Model model() {
        return deployments.live().get();
    }

    void advanceTo(Instant time) {
        node.advanceTo(time);
    }

    Instant now() {
        return node.now();
    }

    VirtualStripe stripe() {
        return answers.stripeAccount();
    }

    void send(String verb, String json, Object... values) {
        submit(Admission.admit(model(), inbound(verb, json.formatted(values))));
    }

    void create(String noun, String id, String json, Object... values) {
        var asked = new HttpWrite.Asked("m" + sent++, now(), null, null);
        var data = Json.parse(json.formatted(values));
        submit(HttpWrite.create(Objects.requireNonNull(model().noun(noun)), id, data, asked));
    }

    /** Stores many rows that differ only in their ids. They start no rules, because a run for each would take minutes. */
    void given(int count, String noun, String json, Object... values) {
        var writes = IntStream.range(0, count)
                .mapToObj(_ -> store.write(stored(noun, "row-" + sent++, json.formatted(values))))
                .toList();
        writes.forEach(write -> await(write));
    }

    private Stored stored(String noun, String id, String json) {
        var decision = (Decision.Happens) Entities.decide(
                Objects.requireNonNull(model().noun(noun)),
                id,
                EntityState.NONE,
                new EntityCommand.Put(((ObjectNode) Json.parse(json)).put("id", id)),
                new Entities.Asked(new StepKey("given", sent, ""), null, now()));
        int shard = Ids.shard(id, SHAPE.shards());
        return new Stored(noun, id, shard, epoch, decision.event(), EntityState.NONE, decision.after(), List.of());
    }

    /** A customer opens a checkout link, enters a good card, and returns. */
    void pay(String link) {
        visit(link, CheckoutLink.Reason.VISIT);
        var session = row("CheckoutLink", link).at("/progress/session").asText();
        assertThat(stripe().submit(session, new VirtualStripe.Method(null, false), now()))
                .as("whether Stripe accepts the page of %s", link)
                .isTrue();
        visit(link, CheckoutLink.Reason.LOOK);
    }

    private void visit(String link, CheckoutLink.Reason reason) {
        var data = Json.text(Json.of(CheckoutLink.Advance.of(link, reason)));
        submit(Admission.admitInternal(model(), inbound("CheckoutLink.advance", data)));
    }

    /** A customer of Acme Analytics submits a form on their page. */
    void submitPage(String account, Map<String, String> form) {
        var token = row("SubscriptionAccount", "subscription:" + account)
                .get("token")
                .asText();
        var data = Json.text(Json.of(new PageRequest(token, true, form, null)));
        submit(Admission.admitInternal(
                model(), inbound(Pages.verb("subscription").name(), data)));
    }

    private Admission.Inbound inbound(String verb, String json) {
        return new Admission.Inbound("m" + sent++, Message.EVENTS, verb, null, now(), Json.parse(json), "", null);
    }

    private void submit(Message message) {
        var submission = node.submit(message);
        node.awaitIdle();
        assertThat(submission.result()).isInstanceOf(Result.Taken.class);
    }

    JsonNode row(String noun, String id) {
        return Json.of(await(store.entity(noun, id)).orElseThrow().state());
    }

    List<JsonNode> rows(String noun) {
        return Store.Page.all(cursor -> await(store.rows(noun, Filter.EVERY, List.of(), Store.MOST_READ, cursor)))
                .map(row -> Json.of(row.entity().state()))
                .toList();
    }

    List<RunRecord> runs() {
        return Store.Page.all(cursor -> await(store.runs(null, null, Store.MOST_READ, cursor)))
                .toList();
    }

    // Each call has ended when it returns, so that the store's threads decide nothing about the order of events.
    private static Store awaited(Store store) {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, arguments) -> {
                    try {
                        var result = method.invoke(store, arguments);
                        if (result instanceof CompletionStage<?> stage) {
                            stage.toCompletableFuture().handle((_, _) -> true).join();
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Renders mails and texts from the templates of the releases. The shop's supplier offers nothing, and the SQL ledger is left out. */
    private final class World implements Outside {
        @Override
        public JsonNode call(Witness.Call call) throws InterruptedException {
            return switch (call.connector() + "." + call.operation()) {
                case "email.compose" ->
                    ((ObjectNode) new MailConnector(deployments, null).call("compose", call.request(), call.key()))
                            .put("state", "queued");
                case "templates.render" -> {
                    var template = Objects.requireNonNull(Json.as(call.request(), Template.class));
                    yield Json.of(deployments.text(template.file(), template.data()));
                }
                case "fetch.fetch" -> Json.parse("{\"status\": 200, \"body\": []}");
                default -> answers.to(call, now());
            };
        }

        @Override
        public OwnCode.Ending execute(Witness.Call call, OwnCode code) {
            return code.kind() == StepKind.STEP ? code.execute() : code.executeInstead(() -> null);
        }

        @Override
        public Provisions provisions() {
            return deployments.provisions();
        }
    }

    @Override
    public void close() {
        deployments.close();
        store.close();
    }
}
