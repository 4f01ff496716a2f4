package kontor.kernel.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Erased;
import kontor.kernel.model.Json;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WaitKey;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the personal values that a run has seen, to find out whose data a copy contains. The run uses it for its
 * messages and deliveries, and the store for the run's steps, result and error. Both feed it the same message and
 * steps.
 */
public final class RunPersons {
    /** A shorter word or value would match by accident. */
    private static final int MIN_LENGTH = 3;

    /** A value with more words is prose, whose single words identify no one. A name or an address has fewer. */
    private static final int MAX_WORDS = 6;

    /** A value that more persons share identifies none of them. */
    private static final int MAX_SHARING = 16;

    private static final String QUOTATIONS = "personal";

    private final PersonalData data;

    // A group is the persons of one value: one person, or several if the value is itself a copy.
    private final Set<Set<String>> groups = new HashSet<>();
    private final Set<Set<String>> ofMessage = new HashSet<>();
    private final Phrases<Set<String>> values = new Phrases<>();
    private final Phrases<Set<String>> parts = new Phrases<>();
    private final Map<String, Set<String>> links = new HashMap<>();
    private boolean hasDeclared;

    /** The persons of the conversation that the run has last continued. All that follows is theirs, whatever its words. */
    private Set<String> conversing = Set.of();

    public RunPersons(PersonalData data) {
        this.data = data;
    }

    /** Observes the message that started the run. */
    public void see(Message message) {
        data.map(message, (person, value) -> {
            declared(person, value);
            return value;
        });
        var copied = PersonalData.copiedInto(message);
        if (!copied.isEmpty()) {
            var subject = data.subjectOf(message.type());
            message.data().properties().stream()
                    .filter(member -> !member.getKey().equals(subject))
                    .forEach(member -> see(copied, member.getValue()));
        }
        ofMessage.addAll(groups);
    }

    /** Observes a step. */
    public void see(StepRecord step) {
        var kind = StepKind.of(step);
        var layout = layoutOfEntities(step);
        if (layout != null && kind.request() == StepKind.Request.ENTITY) {
            layout.forEach(step.request(), null, this::identified);
        }
        if (kind.request() == StepKind.Request.TRANSACTION) {
            TransactionPart.in(step.request()).forEach(this::seePart);
        }
        if (kind == StepKind.CALL
                && step.target().equals(Names.AGENT_TURN)
                && step.request().has("persons")) {
            conversing = step.request()
                    .get("persons")
                    .valueStream()
                    .map(JsonNode::asText)
                    .collect(Collectors.toSet());
        }
        if (!(step.outcome() instanceof Outcome.Done(var value))) {
            return;
        }
        // With its null, the compiler checks that this switch names every answer.
        switch (kind.answer()) {
            case ENTITIES, SCORED_ENTITIES -> seeEntities(layout, entities(step, value));
            case TRANSACTION ->
                CommittedEntity.in(value).forEach(one -> seeEntities(data.ofNoun(one.noun()), List.of(one.state())));
            case PAYLOADS -> seePayloads(step.target(), value);
            case REPLY -> seeAnswer(step.target(), value);
            case BRANCH -> seeQuotations(value);
            case MESSAGE -> seeMatch(WaitKey.typeOf(step.target(), step.request(), value), value);
            case OWN, VALUE -> {}
            case null -> {}
        }
    }

    private void seePart(TransactionPart part) {
        var layout = data.ofNoun(part.noun());
        if (layout != null) {
            layout.forEach(PersonalData.values(layout, part.id(), part.command()), null, this::identified);
        }
    }

    private void seeEntities(@Nullable Layout layout, List<JsonNode> entities) {
        if (layout != null) {
            entities.forEach(
                    one -> layout.forEach(one, null, entities.size() == 1 ? this::identified : this::declared));
        }
    }

    private void seePayloads(String type, JsonNode members) {
        members.forEach(member -> {
            forEachInMember(type, member, this::declared);
            see(copiedInto(member), member.path("data"));
        });
    }

    private void seeQuotations(JsonNode result) {
        for (var quotation : result.path(QUOTATIONS)) {
            hasDeclared = true;
            see(copiedInto(quotation), quotation.path("data"));
        }
    }

    /** Adds to the result of a branch a list of its texts that quote a person, each with its persons. */
    public JsonNode withQuotations(ObjectNode result) {
        var texts = new LinkedHashSet<JsonNode>();
        Phrases.leaves(result, texts::add);
        for (var text : texts) {
            var quoted = quotedIn(text);
            if (!quoted.isEmpty()) {
                result.withArrayProperty(QUOTATIONS)
                        .addObject()
                        .<ObjectNode>set("data", text)
                        .set("copied", Json.of(quoted));
            }
        }
        return result;
    }

    private void seeMatch(String type, JsonNode match) {
        var payload = match.has("data") ? data.ofPayload(type) : null;
        if (payload != null) {
            var accepted = Instant.parse(match.get("accepted").asText());
            payload.forEach(match.get("data"), Persons.anonymous(match.get("id").asText(), accepted), this::declared);
        }
    }

    /**
     * Returns a message as a batch's step records it: its data, and the information that identifies the data's owners.
     */
    public static JsonNode member(Message message) {
        var member = Json.object().<ObjectNode>set("data", message.data());
        var copied = PersonalData.copiedInto(message);
        return copied.isEmpty()
                ? member.put("anonymous", Persons.anonymous(message))
                : member.set("copied", Json.of(copied));
    }

    /** The persons whose values a rule has copied into a batch's member. */
    public static List<String> copiedInto(JsonNode member) {
        return member.path("copied").valueStream().map(JsonNode::asText).toList();
    }

    /** Visits the declared personal values of a batch's member, each with its person. */
    public void forEachInMember(String type, JsonNode member, BiConsumer<String, JsonNode> visitor) {
        var layout = data.ofPayload(type);
        if (layout != null && member.has("data")) {
            layout.forEach(member.get("data"), member.path("anonymous").textValue(), visitor::accept);
        }
    }

    /** Observes the answer to a command. */
    public void seeAnswer(String type, JsonNode answer) {
        var layout = data.ofAnswer(type);
        if (layout != null) {
            layout.forEach(answer, null, this::declared);
        }
    }

    /**
     * Whether a step returns entities. Their annotations identify the owners; the other fields are not encrypted in
     * their rows either.
     */
    public boolean returnsEntities(StepRecord step) {
        return switch (StepKind.of(step).answer()) {
            case ENTITIES, SCORED_ENTITIES -> true;
            case OWN, PAYLOADS, REPLY, BRANCH, MESSAGE, VALUE, TRANSACTION -> false;
        };
    }

    /** Returns the layout of the entities that a step returns, or null if it returns none with personal data. */
    public @Nullable Layout layoutOfEntities(StepRecord step) {
        return returnsEntities(step) ? data.ofNoun(step.target().split("/", 2)[0]) : null;
    }

    /** Returns the layout of one of the entities that a step returns, or null if it has no personal data. */
    @ApiStatus.Internal
    public @Nullable Layout layoutOf(StepRecord step, JsonNode element) {
        return StepKind.TRANSACTION.is(step)
                ? data.ofNoun(CommittedEntity.of(element).noun())
                : layoutOfEntities(step);
    }

    private static List<JsonNode> entities(StepRecord step, JsonNode outcome) {
        return outcome.isArray()
                ? outcome.valueStream().map(one -> entity(step, one)).toList()
                : List.of(outcome);
    }

    /** The entity in one element of a step's list. */
    public static JsonNode entity(StepRecord step, JsonNode element) {
        var answer = StepKind.of(step).answer();
        return answer == StepKind.Answer.SCORED_ENTITIES || answer == StepKind.Answer.TRANSACTION
                ? element.path("state")
                : element;
    }

    private void declared(String person, JsonNode value) {
        hasDeclared |= !Erased.isBlank(value);
        see(Set.of(person), value);
    }

    // An anonymous message belongs to this person if it contained one of the entity's values.
    private void identified(String person, JsonNode value) {
        declared(person, value);
        if (!Persons.isAnonymous(person)) {
            values.among(Phrases.words(value)).stream()
                    .flatMap(Set::stream)
                    .flatMap(Set::stream)
                    .filter(Persons::isAnonymous)
                    .forEach(message ->
                            links.computeIfAbsent(person, _ -> new TreeSet<>()).add(Persons.key(message)));
        }
    }

    /** Observes a value that belongs to these persons jointly. */
    public void see(Collection<String> persons, JsonNode value) {
        if (persons.isEmpty() || value.isNull() || Erased.isBlank(value)) {
            return;
        }
        var group = Set.copyOf(persons);
        groups.add(group);
        Phrases.leaves(value, leaf -> {
            var words = Phrases.words(leaf.asText());
            if (leaf.isTextual() && words.stream().mapToInt(String::length).sum() >= MIN_LENGTH) {
                values.add(words, group);
            }
            if (words.size() <= MAX_WORDS) {
                words.stream()
                        .filter(word -> word.length() >= MIN_LENGTH)
                        .forEach(word -> parts.add(Set.of(word), group));
            }
        });
    }

    /** Whether the run has seen a value that is marked as personal, and is not forgotten. */
    public boolean hasDeclared() {
        return hasDeclared;
    }

    /** Returns and clears the keys of messages that have turned out to belong to a person, by person. */
    public Map<String, Set<String>> takeLinks() {
        var taken = Map.copyOf(links);
        links.clear();
        return taken;
    }

    /** Returns the persons of whom a value contains a complete personal string. */
    public Set<String> quotedIn(JsonNode value) {
        return groups.isEmpty() ? Set.of() : persons(distinctive(values.among(Phrases.words(value))));
    }

    /**
     * Returns the persons from whom a value may be derived: those with whose data it shares a word. A value without
     * such a word may still be about them, so it belongs to all persons that the run has seen or, if there are many, to
     * those of the run's message.
     */
    public Set<String> behind(JsonNode value) {
        if (groups.size() <= 1) {
            return withConversing(persons(groups));
        }
        var words = Phrases.words(value);
        var found = distinctive(Stream.concat(values.among(words).stream(), parts.among(words).stream())
                .toList());
        return found.isEmpty() ? behindAnything() : withConversing(persons(found));
    }

    /** Returns the persons of a value whose origin is unknown: all that the run has seen or, if there are many, those of its message. */
    public Set<String> behindAnything() {
        return withConversing(persons(areMany() ? ofMessage : groups));
    }

    /** Whether the run has seen more persons than {@link #behindAnything} returns. */
    @ApiStatus.Internal
    public boolean areMany() {
        return groups.size() > MAX_SHARING;
    }

    private Set<String> withConversing(Set<String> persons) {
        persons.addAll(conversing);
        return persons;
    }

    /** The persons of a message that the run sends. */
    public Set<String> ofPayload(String type, JsonNode payload) {
        return PersonalData.isProse(type) ? behind(payload) : quotedIn(payload);
    }

    // If two patients live in Berlin, a mail with that city and the name of one does not belong to the other.
    private static Set<Set<String>> distinctive(List<Set<Set<String>>> matches) {
        var certain = new HashSet<Set<String>>();
        matches.stream().filter(owners -> owners.size() == 1).forEach(certain::addAll);
        var found = new HashSet<>(certain);
        matches.stream()
                .filter(owners -> owners.size() <= MAX_SHARING && Collections.disjoint(owners, certain))
                .forEach(found::addAll);
        return found;
    }

    private static Set<String> persons(Set<Set<String>> groups) {
        var persons = new TreeSet<String>();
        groups.forEach(persons::addAll);
        return persons;
    }
}
