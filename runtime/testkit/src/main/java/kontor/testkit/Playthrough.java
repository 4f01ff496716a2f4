package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.FieldMigration;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.WebhookWords;
import kontor.kernel.policy.GrantedSends;
import kontor.kernel.policy.Grants;
import kontor.kernel.port.Store;
import kontor.kernel.release.Catalog;
import kontor.kernel.release.RowFill;
import kontor.kernel.run.Retention;
import kontor.kernel.shard.Effect.Result;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.pages.PageRequest;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Submission;
import kontor.testkit.virtual.VirtualNode;

/** One execution of a story, on its own virtual node. */
final class Playthrough {
    private final Model model;
    private final MemoryStore store;
    private final OutsideWorld outside;
    private final Transcript transcript = new Transcript();
    private final Disturbances disturbances;
    private final VirtualNode node;
    private final List<Submission> submissions = new ArrayList<>();
    private int given;
    private int outages;

    /** Whether messages have been submitted whose work may not be done. */
    private boolean isPending;

    /** The run that a given entity's event names. */
    static final String GIVEN = "given";

    /** The beginning of the ids of the story's messages, which are numbered. */
    static final String MESSAGE = "story-";

    Playthrough(Model model, OutsideWorld outside, Chance chance, Instant start) {
        this(model, outside, chance, Disturbances.none(), start);
    }

    Playthrough(Model model, OutsideWorld outside, Chance chance, Disturbances disturbances, Instant start) {
        this.disturbances = disturbances;
        this.model = model;
        this.store = new MemoryStore(model, VirtualNode.Shape.STANDARD.shards());
        this.outside = outside;
        this.node = new VirtualNode(
                VirtualNode.Shape.STANDARD,
                model,
                store,
                disturbances.around(outside, model, this::now),
                chance,
                transcript,
                start);
        node.retain(Retention.DEFAULT);
        outside.time(node::now);
    }

    Model model() {
        return model;
    }

    MemoryStore store() {
        return store;
    }

    OutsideWorld outside() {
        return outside;
    }

    Transcript transcript() {
        return transcript;
    }

    /** Returns the ids of deleted entities. */
    List<String> deleted(String noun) {
        return transcript.deleted(noun);
    }

    Instant now() {
        return node.now();
    }

    void play(List<StoryEvent> events) {
        var customers = new TestCustomers(this);
        events.forEach(event -> play(event, customers));
        settle();
        submissions.forEach(Playthrough::check);
        if (events.stream().anyMatch(StoryEvent.Write.class::isInstance)) {
            store.everyRun().stream().filter(ClientWrites::isOfStory).forEach(ClientWrites::requireWritten);
        }
    }

    private void play(StoryEvent event, TestCustomers customers) {
        if (isPending && !isEarly(event)) {
            settle();
        }
        switch (event) {
            case StoryEvent.Given(var noun, var entity) -> given(noun.name(), Json.of(entity), List.of());
            case StoryEvent.Unmigrated(var noun, var entity) -> unmigrated(noun.name(), Json.of(entity));
            case StoryEvent.When(var verb, var payload) -> arrive(verb.name(), List.of(payload));
            case StoryEvent.WhenAs(var caller, var verb, var payload) -> whenAs(caller, verb.name(), payload);
            case StoryEvent.WhenAll(var verb, var payloads) -> arrive(verb.name(), payloads);
            case StoryEvent.WhenSeeing(var verb, var payload) -> {
                settle();
                arrive(verb.name(), List.of(payload.apply(new Rehearsed(this))));
            }
            case StoryEvent.Write write -> {
                submissions.add(node.submit(ClientWrites.message(model, write, nextMessage(), now())));
                isPending = true;
            }
            case StoryEvent.Outage(var duration) -> outage(duration);
            case StoryEvent.Paying(var action) -> action.accept(customers);
            case StoryEvent.After(var duration) -> passUntil(now().plus(duration), disturbances.lateness());
            case StoryEvent.Until(var time) -> passUntil(time, Duration.ZERO);
        }
    }

    private boolean isEarly(StoryEvent event) {
        return switch (event) {
            case StoryEvent.When when ->
                disturbances.isEarly(submissions.size() + 1, when.verb().name());
            case StoryEvent.WhenAll all ->
                disturbances.isEarly(submissions.size() + 1, all.verb().name());
            case StoryEvent.Write write -> isEarly(write);
            default -> false;
        };
    }

    // A client would not change an entity that an earlier message has yet to create.
    private boolean isEarly(StoryEvent.Write write) {
        awaitAnswers();
        var noun = write.noun().name();
        boolean exists =
                join(store.entity(noun, write.id())).filter(EntityState::exists).isPresent();
        return isPending
                && exists != (write instanceof StoryEvent.Create)
                && disturbances.isEarly(submissions.size() + 1, "a write of " + noun);
    }

    /** Works until a client would have its answers: messages are accepted, and a write is done. */
    private void awaitAnswers() {
        while (isPending
                && !node.isIdle()
                && (submissions.stream().anyMatch(one -> one.result() == null) || isWriting())) {
            node.work(1);
        }
        if (isPending && isWriting()) {
            settle();
        }
    }

    private boolean isWriting() {
        return !submissions.isEmpty()
                && submissions.getLast().message().type().equals(HttpWrite.TYPE)
                && store.everyRun().stream()
                        .anyMatch(run ->
                                ClientWrites.isOfStory(run) && !run.state().ended());
    }

    /** Submits messages once the earlier ones are accepted, and leaves their work to the next event. */
    private void arrive(String type, List<?> payloads) {
        awaitAnswers();
        payloads.forEach(payload -> submit(type, payload));
        isPending = true;
    }

    /** Finishes the work that an undisturbed play does without time passing. */
    private void settle() {
        isPending = false;
        node.awaitIdle();
        while (disturbances.busyUntil(now(), store::everyRun) instanceof Instant until) {
            node.advanceTo(until);
        }
    }

    /** Lets time pass, and in addition as much as the disturbances beyond {@code late} have cost, so that the same timers fire as without them. */
    private void passUntil(Instant time, Duration late) {
        // The rounds are limited, because a frequent schedule is disturbed in the additional time too.
        for (int round = 0; round < 3; round++) {
            node.advanceTo(time.plus(disturbances.lateness().minus(late)));
        }
        settle();
    }

    private void outage(Duration duration) {
        // Schedules count their ticks from the node's first start.
        settle();
        int number = ++outages;
        node.crashUntil(now().plus(duration), shard -> disturbances.startOf(shard, number, now()));
        passUntil(now(), disturbances.lateness());
    }

    private void unmigrated(String name, JsonNode entity) {
        var fields = FieldMigration.all(
                        java.util.Objects.requireNonNull(model.noun(name)).shape())
                .stream()
                .map(FieldMigration::field)
                .toList();
        if (fields.isEmpty()) {
            throw new AssertionError("no business of this rehearsal has a migration of " + name + "; use given(...)");
        }
        given(name, entity, fields);
    }

    private EntityState migrate(NounModel noun, String id, EntityState before) {
        try {
            new RowFill(
                            model,
                            store,
                            VirtualNode.Shape.STANDARD.shards(),
                            _ -> CompletableFuture.completedStage(1L),
                            Catalog.EMPTY,
                            node::now)
                    .begin()
                    .fill(noun, List.of(new Store.EntityRow(id, before)));
        } catch (KontorException e) {
            throw new AssertionError(e.getMessage(), e);
        }
        return join(store.entity(noun.name(), id)).orElseThrow();
    }

    // Written directly to the store: the entity existed before the story, so no rule is triggered.
    private void given(String name, JsonNode entity, List<String> unfilled) {
        var noun = java.util.Objects.requireNonNull(model.noun(name));
        var fields = noun.shape().fields().stream()
                .filter(field -> !unfilled.contains(field.name()))
                .toList();
        var fit = Fit.whole(
                entity,
                new Shape.Struct(noun.shape().type(), fields, noun.shape().open() || !unfilled.isEmpty()),
                "/" + name);
        if (!fit.fits()) {
            throw new AssertionError("the given " + name + " does not fit: " + fit.problems());
        }
        var state = (ObjectNode) fit.value();
        var id = state.path("id").asText();
        var asked = new Entities.Asked(new StepKey(GIVEN, given++, ""), null, node.now());
        var decision = Entities.decide(noun, id, EntityState.NONE, new EntityCommand.Put(state), asked);
        if (decision instanceof Decision.Happens(var event, var after)) {
            var shard = Ids.shard(id, VirtualNode.Shape.STANDARD.shards());
            UniqueValues.held(noun, after)
                    .forEach(value -> join(store.claim(UniqueValues.claim(noun, id, value, after.version()))));
            join(store.write(new Stored(name, id, shard, 1, event, EntityState.NONE, after, List.of())));
            var filled = unfilled.isEmpty() ? after : migrate(noun, id, after);
            var text = Meaning.text(noun, filled.state());
            if (!text.isEmpty()) {
                join(store.embed(name, id, filled.version(), outside.embedding(text)));
            }
        }
    }

    void when(String type, Object payload) {
        submit(type, payload);
        settle();
    }

    private void whenAs(Caller caller, String type, Object payload) {
        try {
            submissions.add(node.submit(admit(caller.grantsIn(model).at(node::now), type, payload)));
        } catch (KontorException e) {
            throw new AssertionError(caller + " cannot send " + type + ": " + e.code() + " " + e.getMessage(), e);
        }
        isPending = true;
    }

    /** Returns the message that a caller with these grants would send, or refuses it as a node would. */
    Message admit(Grants grants, String type, Object payload) {
        return new GrantedSends(model, grants, store).admit(inbound(type, payload));
    }

    private String nextMessage() {
        return MESSAGE + (submissions.size() + 1);
    }

    private Admission.Inbound inbound(String type, Object payload) {
        return new Admission.Inbound(
                nextMessage(), Message.EVENTS, type, null, node.now(), Json.of(payload), "/" + type, null);
    }

    private void submit(String type, Object payload) {
        ClientWrites.refuseEventOfEntity(model, type);
        var inbound = inbound(type, payload);
        // A story may play a provider's webhook or a visit to a page, which no client can post to a node.
        var internal = WebhookWords.isInternal(payload.getClass())
                || payload instanceof CheckoutLink.Advance
                || payload instanceof PageRequest;
        submissions.add(
                node.submit(internal ? Admission.admitInternal(model, inbound) : Admission.admit(model, inbound)));
    }

    private static void check(Submission submission) {
        switch (submission.result()) {
            case Result.Taken _, Result.Duplicate _ -> {
                // Accepted, as expected.
            }
            case null, default ->
                throw new AssertionError(
                        "the message " + submission.message().id() + " was not accepted: " + submission.result());
        }
    }

    static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
