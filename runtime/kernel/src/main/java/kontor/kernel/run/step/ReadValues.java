package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.Expect;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.DataUse;
import kontor.kernel.model.DerivedFields;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/** The state in which a run has last read each entity. A replay collects it again, so nothing is stored. All names are those of the running code. */
final class ReadValues {
    private final RuleModel rule;
    private final Steps steps;
    private final Map<EntityKey, Read> byEntity = new HashMap<>();
    private final EarlierValues earlier;
    private boolean hasQueried;

    /** The step that has last written each noun. */
    private final Map<String, Integer> written = HashMap.newHashMap(0);

    /** The step that has last listed each noun. */
    private final Map<String, Integer> listed = HashMap.newHashMap(0);

    /**
     * A state, which is null if the entity did not exist, and the step that has read it.
     *
     * @param isAsked whether the rule has asked for it; otherwise it is the answer to a write, which has the stored names because few are needed again
     * @param others the other values that reads have seen since the last effect; null if there were no such reads
     */
    private record Read(
            @Nullable ObjectNode state,
            int step,
            boolean isAsked,
            @Nullable ObjectNode others) {}

    ReadValues(RuleModel rule, Steps steps, EarlierValues earlier) {
        this.earlier = earlier;
        this.rule = rule;
        this.steps = steps;
    }

    /** Notes the answer to the current step. */
    void read(EntityKey entity, @Nullable ObjectNode state) {
        var last = byEntity.get(entity);
        var others = last != null && last.isAsked() && steps.journal().hasOnlyReadSince(last.step())
                ? replaced(entity.noun(), last, state)
                : null;
        byEntity.put(entity, new Read(state, steps.journal().index(), true, others));
        earlier.read(entity, state);
    }

    private static ObjectNode replaced(NounModel noun, Read last, @Nullable ObjectNode state) {
        var others = Objects.requireNonNullElseGet(last.others(), Json::object);
        for (var field : noun.fields()) {
            var before = valueOf(field.name(), last.state());
            if (!Equivalence.test(before, valueOf(field.name(), state))) {
                others.set(field.name(), before);
            }
        }
        return others;
    }

    private static JsonNode valueOf(String field, @Nullable ObjectNode state) {
        return state != null && state.has(field) ? state.get(field) : Json.of(null);
    }

    /**
     * Returns the values of expected fields that have changed between two reads, of which the rule may have used either. Returns null if there are
     * none, or if it is too late to read again.
     */
    @Nullable
    Expect outdated(EntityKey entity, Expect expected) {
        var read = byEntity.get(entity);
        if (read == null || read.others() == null || !steps.journal().hasOnlyReadSince(read.step())) {
            return null;
        }
        var values = read.others().deepCopy();
        if (expected.values() instanceof ObjectNode fields) {
            values.retain(fields.propertyStream().map(Map.Entry::getKey).toList());
        }
        return values.isEmpty() ? null : new Expect(values, 0);
    }

    /** Notes the run's own write, with which a later one must not conflict. Its answer does not replace a read, whose values the rule may still use. */
    void written(EntityKey entity, EntityCommand command, JsonNode after) {
        earlier.written(entity, changes(entity.noun(), command));
        if (steps.has(Guarantee.NO_LOST_UPDATES)) {
            written.put(entity.noun().name(), steps.journal().index());
        }
        var read = byEntity.isEmpty() ? null : byEntity.remove(entity);
        if (read == null || !read.isAsked()) {
            if (steps.has(Guarantee.NO_LOST_UPDATES) && after instanceof ObjectNode state) {
                byEntity.put(entity, new Read(state, steps.journal().index(), false, null));
            }
        } else if (Translation.value(entity.noun().shape(), after) instanceof ObjectNode state) {
            var known = read.state() == null ? state : Json.object().<ObjectNode>setAll(read.state());
            changes(entity.noun(), command).forEach(change -> known.set(change.field(), state.get(change.field())));
            byEntity.put(entity, new Read(known, read.step(), true, null));
        }
    }

    /** Notes that the current step has listed entities. */
    void listed(NounModel noun) {
        listed.put(noun.name(), steps.journal().index());
    }

    /** Returns the first step that has read one of the expected values, or {@link EarlierValues#GIVEN}. */
    int stepOf(EntityKey entity, Expect expected) {
        var read = byEntity.get(entity);
        int first = read == null ? EarlierValues.GIVEN : read.step();
        for (var one : earlier.valuesOf(entity).entrySet()) {
            if (read != null && differs(expected.values(), stateOf(entity, read), one.getKey())) {
                first = Math.min(first, one.getValue().step());
            }
        }
        return first;
    }

    private static boolean differs(@Nullable ObjectNode expected, @Nullable ObjectNode read, String field) {
        return expected == null
                ? read != null
                : expected.has(field) && !Equivalence.test(expected.get(field), valueOf(field, read));
    }

    /** Returns the expectation that an entity which was read is unchanged in all its fields. */
    Expect whole(EntityKey entity) {
        return new Expect(Objects.requireNonNull(byEntity.get(entity)).state(), 0);
    }

    /** The same for an entity that a command changes. */
    Expect whole(EntityKey entity, EntityCommand command) {
        return Objects.requireNonNull(withEarlier(entity, setBy(entity, command).toList(), whole(entity)));
    }

    /** Returns the expectation that keeps a command from losing an update; null if it needs none. */
    @Nullable
    Expect of(EntityKey entity, EntityCommand command) {
        if (!steps.has(Guarantee.NO_LOST_UPDATES)) {
            return null;
        }
        var read = byEntity.isEmpty() ? null : byEntity.get(entity);
        if (read == null && earlier.valuesOf(entity).isEmpty()) {
            return null;
        }
        boolean isDeletion = isDeletion(command);
        if (isDeletion && (read == null || read.state() == null)) {
            return null;
        }
        Predicate<String> isRead = read != null && read.isAsked() && !isDeletion
                ? isReadByCode(entity.noun())
                : field -> isAccessed(entity.noun(), field);
        var fields = setBy(entity, command).toList();
        return withEarlier(
                entity,
                isDeletion ? List.of() : fields,
                lastRead(
                        entity,
                        fields.stream()
                                .filter(field ->
                                        isRead.test(field) && (isDeletion || !isOnlyTotal(entity.noun(), field)))
                                .toList()));
    }

    /** The same for a command under conditions, which protect the fields that they name. Of the others, it expects those that are computed from themselves. */
    @Nullable
    Expect of(EntityKey entity, EntityCommand command, List<JsonNode> conditions) {
        if (!steps.has(Guarantee.NO_LOST_UPDATES)) {
            return null;
        }
        var fields = untested(entity, command, conditions)
                .filter(field -> isDerived(entity.noun(), field))
                .toList();
        return withEarlier(entity, fields, lastRead(entity, fields));
    }

    /** Returns the fields of an existing entity that a command would set, except those that its conditions protect. */
    static Stream<String> overwritten(EntityKey entity, EntityCommand command) {
        var parts = partsOf(command).toList();
        if (isDeletion(command) || parts.stream().anyMatch(EntityCommand.Create.class::isInstance)) {
            return Stream.empty();
        }
        var conditions = parts.stream()
                .flatMap(part -> part instanceof EntityCommand.Require(var where) ? Stream.of(where) : Stream.empty())
                .toList();
        return untested(entity, command, conditions).filter(field -> !field.equals("id"));
    }

    private static Stream<EntityCommand> partsOf(EntityCommand command) {
        return command instanceof EntityCommand.Sequence(var all)
                ? all.stream().flatMap(ReadValues::partsOf)
                : Stream.of(command);
    }

    boolean hasWrittenAfter(int step, String noun) {
        return written.getOrDefault(noun, -1) > step;
    }

    /** Whether the rule has asked for an entity after a step. */
    boolean hasReadAfter(int step, EntityKey entity) {
        return byEntity.get(entity) instanceof Read read && read.isAsked() && read.step() > step;
    }

    private static Stream<String> untested(EntityKey entity, EntityCommand command, List<JsonNode> conditions) {
        Predicate<String> isTested = field -> conditions.stream().anyMatch(where -> where.findValue(field) != null);
        return setBy(entity, command).filter(field -> !isTested.test(field) && !isTested.test("version"));
    }

    /**
     * Takes a list that has lacked an entity for a read of its absence, if an upsert computes a field from itself. The entity may only have failed
     * to match. A run that can read again finds that out under a reservation, and any other by the time of the creation.
     *
     * @param isReserved whether the entity exists, and this attempt has reserved it
     */
    void beforeUpsert(EntityKey entity, EntityCommand command, boolean isReserved) {
        if (!listed.isEmpty()
                && !isReserved
                && listed.get(entity.noun().name()) instanceof Integer step
                && !byEntity.containsKey(entity)
                && setBy(entity, command).anyMatch(field -> isDerived(entity.noun(), field))
                && (steps.journal().isFollowedOnlyByReads(step) || isNewerThan(step, entity))) {
            byEntity.put(entity, new Read(null, step, true, null));
        }
    }

    private boolean isNewerThan(int step, EntityKey entity) {
        var journal = steps.journal();
        if (!journal.isAtEnd()) {
            return false;
        }
        var state = steps.current(entity.noun(), entity.id());
        var listedAt = journal.recordedAt(step) instanceof StepRecord list ? list.startedAt() : steps.now();
        return !state.exists()
                || (state.createdAt() != null && state.createdAt().isAfter(listedAt));
    }

    private DerivedFields derived() {
        return steps.code().analysis().derivedBy(rule.name());
    }

    boolean isFromLastRead(NounModel noun, String field) {
        return derived().isFromLastRead(noun.name() + "." + field);
    }

    /** Returns the fields that {@code modify} may compute from something older than its own read. Their checks must not depend on whether they change. */
    Stream<String> indirectFields(NounModel noun) {
        var derived = steps.has(Guarantee.NO_LOST_UPDATES) ? derived() : DerivedFields.NONE;
        return noun.fields().stream().map(Shape.FieldShape::name).filter(field -> {
            var name = noun.name() + "." + field;
            return derived.fromEarlier().contains(name)
                    || derived.carried().contains(name)
                    || (derived.totals().containsKey(name) && !derived.all().contains(name));
        });
    }

    /** Such a field is checked against the run's queries instead of its read. */
    private boolean isOnlyTotal(NounModel noun, String field) {
        return hasQueried && derived().isOnlyTotal(noun.name() + "." + field);
    }

    void queried() {
        hasQueried = true;
    }

    boolean isDerived(NounModel noun, String field) {
        return derived().all().contains(noun.name() + "." + field);
    }

    private static Stream<String> setBy(EntityKey entity, EntityCommand command) {
        return changes(entity.noun(), command)
                .filter(change -> change.kind() == Change.Kind.SET || change.kind() == Change.Kind.CLEAR)
                .map(FieldChange::field);
    }

    private @Nullable Expect lastRead(EntityKey entity, List<String> fields) {
        var read = byEntity.get(entity);
        if (read == null || fields.isEmpty()) {
            return null;
        }
        return new Expect(
                stateOf(entity, read) instanceof ObjectNode known
                        ? Json.object().<ObjectNode>setAll(known).retain(fields)
                        : null,
                0);
    }

    private static @Nullable ObjectNode stateOf(EntityKey entity, Read read) {
        return read.isAsked() || read.state() == null
                ? read.state()
                : (ObjectNode) Translation.value(entity.noun().shape(), read.state());
    }

    private @Nullable Expect withEarlier(EntityKey entity, List<String> fields, @Nullable Expect last) {
        var known = earlier.valuesOf(entity);
        if (fields.stream().noneMatch(known::containsKey)) {
            return last;
        }
        var values = Json.object();
        if (last != null && last.values() instanceof ObjectNode read) {
            values.setAll(read);
        }
        for (var field : fields) {
            if (known.get(field) instanceof EarlierValues.Value value) {
                if (value.json() == null) {
                    return new Expect(null, 0);
                }
                values.set(field, value.json());
            }
        }
        return new Expect(values, 0);
    }

    // A field that the rule's class files do not even name is written by code that they do not show, such as that of a
    // built-in rule.
    private Predicate<String> isReadByCode(NounModel noun) {
        var onlyWritten = steps.code().analysis().dataOf(rule.name()).in(noun.shape()).stream()
                .filter(component -> !component.isRead())
                .map(DataUse.Component::path)
                .toList();
        return field -> !onlyWritten.contains(field);
    }

    /** Whether the code takes a field's value itself. Passing a whole record to an email is no reason to refuse a deletion, for example. */
    private boolean isAccessed(NounModel noun, String field) {
        return !field.equals("id")
                && steps.code()
                        .analysis()
                        .dataOf(rule.name())
                        .read()
                        .contains(DataUse.nameOf(noun.shape().type()) + "." + field);
    }

    private static boolean isDeletion(EntityCommand command) {
        return partsOf(command).anyMatch(EntityCommand.Delete.class::isInstance);
    }

    private static Stream<FieldChange> changes(NounModel noun, EntityCommand command) {
        return switch (command) {
            case EntityCommand.Update update -> update.changes().stream();
            case EntityCommand.Put(var state) -> whole(noun, state);
            case EntityCommand.Create(var state) -> whole(noun, state);
            case EntityCommand.Delete _ -> whole(noun, Json.object());
            case EntityCommand.Sequence(var commands) -> commands.stream().flatMap(one -> changes(noun, one));
            default -> Stream.empty();
        };
    }

    private static Stream<FieldChange> whole(NounModel noun, ObjectNode state) {
        return noun.fields().stream()
                .map(field -> new FieldChange(field.name(), Change.Kind.SET, state.path(field.name())));
    }
}
