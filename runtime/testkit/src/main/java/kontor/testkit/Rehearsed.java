package kontor.testkit;

import static kontor.testkit.Playthrough.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityEvent.Kind;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.UnreadableRows;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.words.Command;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.sdk.words.Where;
import kontor.testkit.virtual.Witness.Call;

/** The state of the world after a story, for assertions. */
public final class Rehearsed {
    private static final int ALL = 1_000_000;
    private final Playthrough playthrough;

    Rehearsed(Playthrough playthrough) {
        this.playthrough = playthrough;
    }

    /** The virtual time at the end. */
    public Instant now() {
        return playthrough.now();
    }

    /** Returns what a caller may read, write and send under the policies at this point. */
    public CallerView as(Caller caller) {
        return new CallerView(playthrough, caller);
    }

    // --- entities

    /** An entity; fails when there is none. */
    public <E> E entity(Noun<E> noun, String id) {
        return find(noun, id)
                .orElseThrow(() -> new AssertionError(
                        "expected " + noun.name() + " '" + id + "', there is none; there are " + list(noun)));
    }

    /** An entity, if there is one. */
    public <E> Optional<E> find(Noun<E> noun, String id) {
        return join(playthrough.store().entity(noun.name(), id))
                .filter(EntityState::exists)
                .map(state -> value(state, noun.type()));
    }

    private static <E> E value(EntityState state, Class<E> type) {
        return Objects.requireNonNull(UnreadableRows.read(Json.of(state.state()), type));
    }

    /** All entities of a noun, by id. */
    public <E> List<E> list(Noun<E> noun) {
        return list(noun, new Where<>(List.of()));
    }

    /** All entities that match, by id. */
    public <E> List<E> list(Noun<E> noun, Where<E> where) {
        var filter = Filters.of(model(noun.name()), where);
        return join(playthrough.store().rows(noun.name(), filter, List.of(), ALL, null)).items().stream()
                .map(row -> value(row.entity(), noun.type()))
                .toList();
    }

    private NounModel model(String noun) {
        return Objects.requireNonNull(
                playthrough.model().noun(noun), () -> noun + " is not a noun of a loaded vocabulary");
    }

    /** Returns an entity's events, oldest first. */
    public List<EntityEvent> history(Noun<?> noun, String id) {
        return join(playthrough.store().history(noun.name(), id, 0, ALL));
    }

    /** Ids of a noun's entities, deleted ones included. */
    List<String> ids(String noun) {
        var there = join(playthrough.store().ids(noun, Filter.EVERY, null, ALL));
        var all = new ArrayList<>(there);
        playthrough.deleted(noun).stream().filter(id -> !there.contains(id)).forEach(all::add);
        return all;
    }

    /** The entities after each event of a kind, in the order of their ids. */
    <E> List<E> after(Noun<E> noun, Kind kind) {
        var found = new ArrayList<E>();
        for (var id : ids(noun.name())) {
            var state = EntityState.NONE;
            for (var event : history(noun, id)) {
                state = Entities.evolve(model(noun.name()), state, event);
                if (event.kind() == kind && !event.key().run().equals(Playthrough.GIVEN)) {
                    found.add(value(state, noun.type()));
                }
            }
        }
        return found;
    }

    // --- files

    /** The name, type and size of a file. */
    public StoredFile.About about(StoredFile file) {
        return playthrough.outside().provisions().files().about(file.id());
    }

    /** The content of a file. */
    public byte[] bytes(StoredFile file) {
        try (var content = playthrough.outside().provisions().files().open(file.id())) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // --- messages

    /** All messages, oldest first, including those that retention has deleted. */
    public List<Message> messages() {
        return playthrough.store().everyMessage();
    }

    /** The payloads of all messages of a verb, oldest first. */
    public <P> List<P> messages(Verb<P> verb) {
        return messages().stream()
                .filter(message -> message.type().equals(verb.name()))
                .map(message -> Objects.requireNonNull(Json.as(message.data(), verb.payload())))
                .toList();
    }

    /** The payloads of the messages of a verb that rules sent, oldest first. */
    public <P> List<P> sent(Verb<P> verb) {
        return messages().stream()
                .filter(message ->
                        message.type().equals(verb.name()) && message.source().equals(Message.RUNS))
                .map(message -> Objects.requireNonNull(Json.as(message.data(), verb.payload())))
                .toList();
    }

    /** The answers to a command, oldest first. */
    public <P, R> List<R> answers(Command<P, R> command) {
        return runs().stream()
                .filter(run -> run.type().equals(command.name()) && run.state() == RunState.COMPLETED)
                .filter(run -> Objects.requireNonNull(playthrough.model().rule(run.rule()))
                        .answers())
                .map(run -> Objects.requireNonNull(Json.as(Json.of(run.result()), command.reply())))
                .toList();
    }

    // --- runs, deliveries, calls

    /** All runs, in the order in which they began, including those that retention has deleted. */
    public List<RunRecord> runs() {
        return playthrough.store().everyRun();
    }

    /** The runs of a rule, by the end of its name: {@code churn} is {@code AcmeAnalytics.Lifecycle.churn}. */
    public List<RunRecord> runs(String rule) {
        return runs().stream()
                .filter(run -> run.rule().equals(rule) || run.rule().endsWith("." + rule))
                .toList();
    }

    /** The mails and Slack messages, with their states. */
    public List<Delivery> deliveries() {
        return list($.Delivery);
    }

    /** Calls of the outside world, in order; a crash may repeat one, with the same key. */
    public List<Call> calls() {
        return playthrough.outside().calls();
    }

    /** Returns the money that the simulated Stripe has collected by now, oldest first. It does not know the payments of stubs. */
    public List<TestCharge> charges() {
        return playthrough.outside().stripe().intents().stream()
                .filter(intent -> intent.state(playthrough.now()) == StripeCheckout.State.SUCCEEDED)
                .map(intent -> new TestCharge(
                        intent.id(),
                        intent.customer(),
                        intent.purpose(),
                        intent.amount(),
                        intent.currency(),
                        intent.refunds().values().stream().reduce(BigDecimal.ZERO, BigDecimal::add)))
                .toList();
    }

    /** Everything that happened, in order. */
    public Transcript transcript() {
        return playthrough.transcript();
    }
}
