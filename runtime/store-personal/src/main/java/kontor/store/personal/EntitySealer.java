package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.file.FileIds;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.Layout;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.personal.Persons;
import kontor.kernel.port.Queries;
import kontor.kernel.rows.WriteConflicts;
import org.jspecify.annotations.Nullable;

/** Encrypts the entities of one write, and finds the persons that an entity belongs to, including the write's changes so far. */
final class EntitySealer {
    private final Seals seals;
    private final Model model;
    private final Queries store;

    /** Rows as they are stored, or as this write will store them. */
    private final Map<List<String>, EntityState> rows;

    /** By reference, the persons that a transaction gives to an entity which it may not have written yet. */
    private final Map<String, List<String>> expected = new HashMap<>();

    /** The references that are being resolved, from the outermost. */
    private final List<String> followed = new ArrayList<>();

    EntitySealer(Seals seals, Model model, Queries store) {
        this(seals, model, store, new HashMap<>());
    }

    private EntitySealer(Seals seals, Model model, Queries store, Map<List<String>, EntityState> rows) {
        this.rows = rows;
        this.seals = seals;
        this.model = model;
        this.store = store;
    }

    /** Returns the sealer for the next segment of a joint write, which sees the rows as if this one had been stored. */
    EntitySealer next() {
        return new EntitySealer(seals, model, store, rows);
    }

    private EntityState row(NounModel noun, String id) {
        return rows.computeIfAbsent(
                List.of(noun.name(), id),
                _ -> await(store.entity(noun.name(), id)).orElse(EntityState.NONE));
    }

    /** Returns the names of these persons' keys. */
    Set<String> keysOf(Collection<String> persons) {
        var names = new TreeSet<String>();
        for (var person : persons) {
            if (Persons.isReference(person)) {
                names.addAll(keysBehind(person));
            } else {
                names.add(
                        Persons.isAnonymous(person)
                                ? Persons.key(person)
                                : seals.keys().spent().currentKey(person));
            }
        }
        return names;
    }

    private Set<String> keysBehind(String reference) {
        var cycle = Persons.inCycle(followed, reference);
        if (!cycle.isEmpty()) {
            return keysOf(cycle);
        }
        followed.add(reference);
        try {
            var owners = expected.get(reference);
            var parts = reference.split("/", 2);
            return owners == null ? keysOf(model.noun(parts[0]), parts[1]) : keysOf(owners);
        } finally {
            followed.removeLast();
        }
    }

    /** Returns the keys of the persons that a stored message has values of, or is about. */
    Set<String> keysOf(Message stored) {
        var names = new TreeSet<>(seals.namesIn(stored.data()));
        var verb = model.verb(stored.type());
        if (verb != null && verb.subject() != null) {
            names.addAll(keysOf(model.noun(verb.name().split("\\.", 2)[0]), stored.subject()));
        }
        return names;
    }

    private Set<String> keysOf(@Nullable NounModel noun, String id) {
        var layout = noun == null ? null : model.personal().ofNoun(noun.name());
        if (noun == null || layout == null) {
            return Set.of();
        }
        var state = row(noun, id).state();
        if (PersonalData.holdsCopies(noun)) {
            return seals.namesIn(state);
        }
        var linked = state == null ? List.<String>of() : layout.linked(state);
        return keysOf(linked.isEmpty() ? List.of(Persons.of(noun, id)) : linked);
    }

    /**
     * Returns the keys for a declared value. The placeholder of an erased value belongs to no person, so that it does not end the runs
     * that see it.
     */
    Set<String> keysFor(String person, JsonNode value) {
        return unlessBlank(keysOf(List.of(person)), value);
    }

    /** Encrypts a declared value. Those of its record's files that it holds are forgotten with it. */
    JsonNode sealDeclared(String person, JsonNode value, Supplier<Collection<String>> files) {
        var names = keysFor(person, value);
        linkFiles(person, names, value, files);
        return seals.seal(names, value);
    }

    private void linkFiles(String person, Set<String> names, JsonNode value, Supplier<Collection<String>> files) {
        for (var file : FileIds.heldIn(value, files)) {
            if (Persons.isAnonymous(person)) {
                PersonalFiles.linkToMessage(seals.keys(), Persons.key(person), file);
            } else {
                PersonalFiles.link(seals.keys(), names, file);
            }
        }
    }

    private Set<String> unlessBlank(Set<String> names, JsonNode value) {
        return Erasure.isBlank(value) && areErased(names) ? Set.of() : names;
    }

    private boolean areErased(Set<String> names) {
        return names.stream().anyMatch(seals.keys()::isForgotten);
    }

    /**
     * Encrypts the personal values of a write, and chains its hash over the encrypted form. The chain thus reveals nothing, and can be
     * checked without any key.
     */
    Stored seal(Stored plain, UnaryOperator<Message> messages) {
        var noun = model.noun(plain.noun());
        var layout = model.personal().ofNoun(plain.noun());
        if (noun == null || layout == null) {
            return with(plain, plain.event(), plain.before(), plain.after(), messages);
        }
        var event = plain.event();
        expect(event.cause());
        expected.remove(Persons.reference(noun, plain.id()));
        var before = event.version() == 1 ? EntityState.NONE : row(noun, plain.id());
        if (before.version() != event.version() - 1) {
            throw WriteConflicts.version(noun.name(), plain.id(), before.version(), event.version());
        }
        var change = event.kind() == EntityEvent.Kind.DELETED ? event.change() : change(noun, layout, plain, before);
        var names = new TreeSet<>(seals.namesIn(change));
        names.addAll(seals.namesIn(before.state()));
        var key = new StepKey(
                event.key().run(),
                event.key().step(),
                seals.seal(names, event.key().hash()));
        var sealed = Entities.rechained(before.hash(), event, change, key);
        var after = Entities.evolve(StoredNouns.of(model, noun), before, sealed);
        rows.put(List.of(noun.name(), plain.id()), after);
        return with(plain, sealed, before, after, message -> messages.apply(message.identifiedBy(sealed.hash())));
    }

    /** Encrypts the personal values of a planned change with the keys that its event will have. */
    TransactionRow.Reservation seal(TransactionRow.Reservation plain) {
        var noun = model.noun(plain.entity().noun());
        var layout = model.personal().ofNoun(plain.entity().noun());
        if (noun == null || layout == null) {
            return plain;
        }
        expect(plain.cause());
        return plain.withState(state -> (ObjectNode) layout.map(
                state,
                (person, value) -> seals.seal(plannedKeys(noun, plain, layout.linked(state), person, value), value)));
    }

    private Set<String> plannedKeys(
            NounModel noun, TransactionRow.Reservation plain, List<String> linked, String person, JsonNode value) {
        var id = plain.entity().id();
        if (PersonalData.holdsCopies(noun)) {
            var copied = new TreeSet<>(keysOf(noun, id));
            copied.addAll(keysOf(plain.cause().persons()));
            return unlessBlank(copied, value);
        }
        boolean isSelf = person.equals(Persons.reference(noun, id)) && !linked.isEmpty();
        return unlessBlank(keysOf(isSelf ? linked : List.of(person)), value);
    }

    private void expect(@Nullable Cause cause) {
        if (cause != null && cause.transaction() != null) {
            expected.putAll(cause.transaction().owners());
        }
    }

    /**
     * Takes the entities of a transaction at its decision. Their files are linked now, because a reservation that is read after
     * an erasure no longer names them.
     */
    void committed(List<CommittedEntity> entities) {
        entities.forEach(this::expect);
        entities.stream().filter(CommittedEntity::changed).forEach(this::linkFiles);
    }

    private void linkFiles(CommittedEntity entity) {
        var noun = model.noun(entity.noun());
        var layout = model.personal().ofNoun(entity.noun());
        if (noun != null && layout != null && !PersonalData.holdsCopies(noun) && FileForm.isWithin(noun.shape())) {
            layout.forEach(
                    entity.state(),
                    null,
                    (person, value) -> linkFiles(
                            person,
                            keysFor(person, value),
                            value,
                            () -> FileIds.declared(noun.shape(), entity.state()).values()));
        }
    }

    /** Notes to whom an entity belongs once its transaction has been applied. */
    private void expect(CommittedEntity entity) {
        var noun = model.noun(entity.noun());
        var layout = model.personal().ofNoun(entity.noun());
        var linked = layout == null ? List.<String>of() : layout.linked(entity.state());
        if (noun != null && !linked.isEmpty() && !PersonalData.holdsCopies(noun)) {
            expected.put(Persons.reference(noun, entity.id()), linked);
        }
    }

    private ObjectNode change(NounModel noun, Layout layout, Stored plain, EntityState before) {
        var state = Objects.requireNonNull(plain.stateIn(noun), "an event leaves a state");
        var copied = new TreeSet<String>();
        if (PersonalData.holdsCopies(noun)) {
            copied.addAll(before.exists() ? seals.namesIn(before.state()) : Set.of());
            var cause = plain.event().cause();
            copied.addAll(keysOf(cause == null ? List.of() : cause.persons()));
        } else {
            // A reference to this same entity resolves to the persons that it names after this write.
            rows.put(List.of(noun.name(), plain.id()), plain.afterIn(noun));
        }
        var sealed = layout.map(
                state,
                (person, value) -> PersonalData.holdsCopies(noun)
                        ? seals.seal(unlessBlank(copied, value), value)
                        : sealDeclared(
                                person,
                                value,
                                () -> FileIds.declared(noun.shape(), state).values()));
        ObjectNode change = Json.object()
                .setAll(Translation.members(noun.shape(), plain.event().change()));
        var stored = before.exists() && before.state() != null ? before.state() : Json.object();
        for (var field : sealed.properties()) {
            var names = seals.namesIn(field.getValue());
            // A value is stored again when it now belongs to another person.
            if (!names.isEmpty()
                    && (change.has(field.getKey()) || !names.equals(seals.namesIn(stored.get(field.getKey()))))) {
                change.set(field.getKey(), field.getValue());
            }
        }
        if (areErased(seals.namesIn(change))) {
            seals.keys().countErasure();
        }
        return change;
    }

    private static Stored with(
            Stored plain, EntityEvent event, EntityState before, EntityState after, UnaryOperator<Message> messages) {
        var caused = plain.caused().stream()
                .map(one -> new Stored.Caused(messages.apply(one.message()), one.pending()))
                .toList();
        return new Stored(plain.noun(), plain.id(), plain.shard(), plain.epoch(), event, before, after, caused);
    }
}
