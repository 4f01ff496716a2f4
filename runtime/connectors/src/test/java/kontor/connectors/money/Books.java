package kontor.connectors.money;

import static kontor.kernel.port.Futures.await;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.user;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Migrations;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Connector;
import kontor.kernel.purge.Expiry;
import kontor.kernel.purge.MatchingRows;
import kontor.kernel.purge.RetentionPeriods;
import kontor.kernel.purge.RowPurge;
import kontor.kernel.purge.UnfinishedRuns;
import kontor.kernel.run.RunRecord;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.Business;
import kontor.sdk.Question;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.testkit.Rehearsal;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.VirtualPurges;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.virtual.DefaultAnswers;

/** A virtual node with the built-in billing and all its schedules, as its rules, staff and operators use it. */
final class Books {
    private static final Model MODEL = ModelBuilder.buildNaming(
            ServiceLoader.load(Index.class).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList(),
            List.of(BuiltIn.class, Editor.class),
            (rule, _) -> rule,
            _ -> {},
            _ -> new Migrations.Scanned(null, ""),
            Set.of("Payment.disputed", "Payment.unmatched"));

    /** Asks a person about each tracked event. */
    static final class Editor implements Business {
        final Rule review = on($.Event.created, _ -> user.decide(Question.approval("review", "Publish?")));
    }

    final VirtualNode node;

    private final MemoryStore store = new MemoryStore(MODEL, VirtualNode.Shape.STANDARD.shards());
    private int sent;

    Books(Connector stripe, Chance chance) {
        var others = new DefaultAnswers();
        node = new VirtualNode(
                VirtualNode.Shape.STANDARD,
                MODEL,
                store,
                call -> call.connector().equals("stripe")
                        ? stripe.call(call.operation(), call.request(), call.key())
                        : others.to(call, Rehearsal.START),
                chance,
                Witness.NONE,
                Rehearsal.START);
    }

    private static NounModel model(Noun<?> noun) {
        return Objects.requireNonNull(MODEL.noun(noun.name()));
    }

    <P> void send(Verb<P> verb, P payload) {
        var inbound = new Admission.Inbound(
                "m" + sent++, Message.EVENTS, verb.name(), null, node.now(), Json.of(payload), "", null);
        node.submit(Admission.admitInternal(MODEL, inbound));
    }

    private HttpWrite.Asked asked() {
        return new HttpWrite.Asked("w" + sent++, node.now(), null, null);
    }

    <E> void imported(Noun<E> noun, E row) {
        var json = Json.of(row);
        node.submit(HttpWrite.withoutRules(
                HttpWrite.create(model(noun), json.path("id").asText(), json, asked())));
    }

    void edit(Noun<?> noun, String id, JsonNode changes) {
        node.submit(HttpWrite.update(model(noun), id, changes, asked()));
    }

    /** Returns the reasons for which rows have stayed. */
    List<String> purge(Noun<?> noun, JsonNode where) {
        var rows = new MatchingRows(store, model(noun), Filters.parse(where, model(noun)));
        var purge = new RowPurge(
                new VirtualPurges(node, MODEL, store, RetentionPeriods.NONE),
                rows,
                new UnfinishedRuns(store, node::now));
        return rows.page(null).items().stream()
                .flatMap(id -> Stream.ofNullable(purge.onRequest(id, node.now(), null, _ -> {})))
                .toList();
    }

    /** Returns the runs that a purge would cancel. */
    List<RunRecord> runsAbout(Noun<?> noun, String id) {
        return RowPurge.runsAbout(
                new MatchingRows(store, model(noun), Filter.EVERY),
                new UnfinishedRuns(store, node::now),
                id,
                _ -> true);
    }

    void expire(Noun<?> noun, Duration period) {
        var periods = RetentionPeriods.NONE.with(noun.name(), new RetentionPeriods.Setting(period, null, node.now()));
        new Expiry(new VirtualPurges(node, MODEL, store, periods)).run(model(noun));
    }

    <E> Optional<E> find(Noun<E> noun, String id) {
        return await(store.entity(noun.name(), id))
                .filter(entity -> entity.exists())
                .map(entity -> Json.as(entity.state(), noun.type()));
    }

    <E> List<E> all(Noun<E> noun) {
        return await(store.ids(noun.name(), Filter.EVERY, null, 100)).stream()
                .flatMap(id -> find(noun, id).stream())
                .toList();
    }

    List<RunRecord> runs() {
        return store.everyRun();
    }

    List<Message> messages() {
        return store.everyMessage();
    }
}
