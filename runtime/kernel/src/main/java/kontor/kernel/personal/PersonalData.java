package kontor.kernel.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Lexicon;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Layout.Replacement;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The personal data that a model declares: its locations in entities and messages, and its owners. */
public final class PersonalData {
    /** Verbs with text that a rule has composed. */
    private static final Set<String> PROSE = Set.of("Email.send", "Slack.post");

    private final Lexicon words;
    private final Map<String, Layout> nouns = new HashMap<>();
    private final Map<String, Layout> payloads = new HashMap<>();
    private final Map<String, Layout> answers = new HashMap<>();

    /** The first names of the nouns whose entities are persons. */
    private final Set<String> persons = new HashSet<>();

    private final boolean isEmpty;

    /** Reads the annotations of a model. Refused with KON-1720 or KON-1721. */
    public PersonalData(Model model) {
        this(model.lexicon());
    }

    /** Reads them while the model is being built. Internal. */
    public PersonalData(Lexicon words) {
        this.words = words;
        this.isEmpty = Stream.concat(
                        words.nouns().stream().map(NounModel::shape),
                        words.verbs().stream()
                                .filter(verb -> verb.external())
                                .flatMap(verb ->
                                        Stream.concat(Stream.of(verb.shape()), Stream.ofNullable(verb.reply()))))
                .noneMatch(LayoutReader::hasPersonal);
        if (isEmpty) {
            return;
        }
        var reader = new LayoutReader(words);
        words.nouns().forEach(noun -> add(nouns, noun.name(), reader.of(noun.shape())));
        for (var verb : words.verbs()) {
            add(payloads, verb.name(), reader.of(verb));
            add(answers, verb.name(), verb.reply() == null ? null : reader.of(verb.reply()));
        }
    }

    private void add(Map<String, Layout> layouts, String name, @Nullable Layout layout) {
        if (layout != null) {
            layouts.put(name, layout);
            addPersons(layout);
        }
    }

    private void addPersons(Layout layout) {
        addPerson(LayoutReader.usesOwner(layout) ? layout.owner() : null);
        for (var member : layout.members()) {
            addPerson(member.owner());
            if (member.parts() != null) {
                addPersons(member.parts());
            }
        }
    }

    private void addPerson(Layout.@Nullable Owner owner) {
        if (owner != null && !owner.isReference()) {
            persons.add(owner.noun());
        }
    }

    /** Whether no record has a {@code @Personal} component. Then nothing is personal, not even a delivery. */
    public boolean isEmpty() {
        return isEmpty;
    }

    /** Returns the layout of a noun's entities, or null if they have nothing personal. */
    public @Nullable Layout ofNoun(String name) {
        var noun = isEmpty ? null : words.noun(name);
        return noun == null ? null : nouns.get(noun.name());
    }

    @Nullable
    Layout ofPayload(String type) {
        var verb = words.verb(type);
        return verb == null ? null : payloads.get(verb.name());
    }

    @Nullable
    Layout ofAnswer(String type) {
        var verb = words.verb(type);
        return verb == null ? null : answers.get(verb.name());
    }

    /** Returns the names under which a message from any source may have a key of its own. */
    @ApiStatus.Internal
    public List<String> ownKeysOf(String type, String id, Instant accepted) {
        return words.verb(type) != null && ofPayload(type) == null
                ? List.of()
                : List.of(Persons.key(Persons.anonymous(id)), Persons.key(Persons.anonymous(id, accepted)));
    }

    /** Whether an entity of this noun is a person, who can be forgotten. */
    public boolean isPerson(NounModel noun) {
        return persons.contains(noun.firstName());
    }

    /** Returns the names of the nouns whose entities are persons. */
    public List<String> persons() {
        return words.nouns().stream()
                .filter(this::isPerson)
                .map(NounModel::name)
                .toList();
    }

    /** Whether a noun is built in and holds copies: each of its entities belongs to the persons of the run that wrote it. */
    public static boolean holdsCopies(NounModel noun) {
        return LayoutReader.COPIES.containsKey(noun.shape().type());
    }

    /**
     * Whether a verb's payload is text that a rule has composed, in which a personal value may be truncated or
     * reworded.
     */
    static boolean isProse(String type) {
        return PROSE.contains(type);
    }

    /**
     * Returns the persons whose values a rule has copied into a message. The whole payload, except the subject, belongs
     * to them.
     */
    public static List<String> copiedInto(Message message) {
        return message.cause() == null || !message.source().equals(Message.RUNS)
                ? List.of()
                : message.cause().persons();
    }

    /** Returns the payload's member that holds the subject, or null if there is none. */
    public @Nullable String subjectOf(String type) {
        var verb = words.verb(type);
        return verb == null ? null : verb.subject();
    }

    /**
     * Whether a text that was computed from a message may reveal a personal value: the message has one, and the text has
     * a word that the rest of the message lacks.
     */
    public boolean mayReveal(Message message, String text) {
        if (isEmpty || text.isEmpty() || text.equals(message.subject())) {
            return false;
        }
        var rest = impersonal(message);
        return !rest.equals(message.data()) && !Phrases.words(rest).containsAll(Phrases.words(text));
    }

    /** Returns the part of a message's data that forgetting leaves as it is. */
    public JsonNode impersonal(Message message) {
        return copiedInto(message).isEmpty() ? map(message, (_, _) -> Json.of(null)) : Json.of(message.subject());
    }

    /** Returns the persons whose own values a command writes. It is refused if one of them is forgotten. */
    public Set<String> personsWritten(NounModel noun, String id, EntityCommand command) {
        var layout = ofNoun(noun.name());
        return layout == null || holdsCopies(noun) ? Set.of() : layout.persons(values(layout, id, command));
    }

    /** Returns the persons that a command makes an entity belong to, as far as it names them. */
    @ApiStatus.Internal
    public List<String> ownersWritten(NounModel noun, String id, EntityCommand command) {
        var layout = ofNoun(noun.name());
        return layout == null || holdsCopies(noun) ? List.of() : layout.linked(values(layout, id, command));
    }

    static JsonNode values(Layout layout, String id, EntityCommand command) {
        return switch (command) {
            case EntityCommand.Create(var state) -> state;
            case EntityCommand.Put(var state) -> state;
            case EntityCommand.Update(var changes, var _) -> layout.fields(id, changes);
            case EntityCommand.IfVersion(var then, var _) -> values(layout, id, then);
            case EntityCommand.WithoutRules(var then) -> values(layout, id, then);
            case EntityCommand.Prepare prepare -> values(layout, id, prepare.command());
            case EntityCommand.Sequence(var commands) -> {
                var all = Json.object();
                commands.forEach(one -> all.setAll((ObjectNode) values(layout, id, one)));
                yield all;
            }
            case EntityCommand.Delete _, EntityCommand.Purge _, EntityCommand.Require _, EntityCommand.Expect _ ->
                Json.object();
        };
    }

    /** Returns a message's data with its declared personal values replaced. */
    public JsonNode map(Message message, Replacement replacement) {
        var data = message.data();
        if (message.type().equals(Names.WRITE)) {
            return write(data, replacement);
        }
        var layout = ofPayload(message.type());
        if (layout == null) {
            return data;
        }
        var result = layout.map(data, copiedInto(message).isEmpty() ? Persons.anonymous(message) : null, replacement);
        if (data.has(Names.BEFORE)) {
            var field = message.type().split("\\.", -1)[1];
            var before = Json.object().<ObjectNode>setAll((ObjectNode) data).set(field, data.get(Names.BEFORE));
            ((ObjectNode) result)
                    .set(Names.BEFORE, layout.map(before, replacement).get(field));
        }
        return result;
    }

    private JsonNode write(JsonNode data, Replacement replacement) {
        var layout = ofNoun(data.path("noun").asText());
        if (layout == null) {
            return data;
        }
        ObjectNode result = data.deepCopy();
        if (data.has("entity")) {
            result.set("entity", layout.map(data.get("entity"), replacement));
        }
        if (data.has("changes")) {
            var changes = EntityCommand.FieldChange.in(data.get("changes"));
            var fields = layout.map(layout.fields(data.get("id").asText(), changes), replacement);
            for (int i = 0; i < changes.size(); i++) {
                var value = fields.get(changes.get(i).field());
                ((ObjectNode) result.get("changes").get(i))
                        .set("value", layout.isElement(changes.get(i)) ? value.get(0) : value);
            }
        }
        return result;
    }
}
