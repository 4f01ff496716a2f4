package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.Expect;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.DataUse;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Translation;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/** The state in which a run has last read each entity. A replay collects it again, so nothing is stored. All names are those of the running code. */
final class ReadValues {
    private final RuleModel rule;
    private final Steps steps;
    private final Map<EntityKey, Read> byEntity = new HashMap<>();

    /**
     * A state, which is null if the entity did not exist, and the step that has read it.
     *
     * @param isAsked whether the rule has asked for it; otherwise it is the answer to a write, which has the stored names because few are needed again
     * @param earlier the other values that reads have seen since the last effect; null if there were no such reads
     */
    private record Read(
            @Nullable ObjectNode state,
            int step,
            boolean isAsked,
            @Nullable ObjectNode earlier) {}

    ReadValues(RuleModel rule, Steps steps) {
        this.rule = rule;
        this.steps = steps;
    }

    /** Notes the answer to the current step. */
    void read(EntityKey entity, @Nullable ObjectNode state) {
        var last = byEntity.get(entity);
        var earlier = last != null && last.isAsked() && steps.journal().hasOnlyReadSince(last.step())
                ? replaced(entity.noun(), last, state)
                : null;
        byEntity.put(entity, new Read(state, steps.journal().index(), true, earlier));
    }

    private static ObjectNode replaced(NounModel noun, Read last, @Nullable ObjectNode state) {
        var earlier = Objects.requireNonNullElseGet(last.earlier(), Json::object);
        for (var field : noun.fields()) {
            var before = valueOf(field.name(), last.state());
            if (!Equivalence.test(before, valueOf(field.name(), state))) {
                earlier.set(field.name(), before);
            }
        }
        return earlier;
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
        var read = Objects.requireNonNull(byEntity.get(entity));
        if (read.earlier() == null || !steps.journal().hasOnlyReadSince(read.step())) {
            return null;
        }
        var values = read.earlier().deepCopy();
        if (expected.values() instanceof ObjectNode fields) {
            values.retain(fields.propertyStream().map(Map.Entry::getKey).toList());
        }
        return values.isEmpty() ? null : new Expect(values, 0);
    }

    /** Notes the run's own write, with which a later one must not conflict. Its answer does not replace a read, whose values the rule may still use. */
    void written(EntityKey entity, EntityCommand command, JsonNode after) {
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

    /** Returns the step that has last read an entity. */
    int stepOf(EntityKey entity) {
        return Objects.requireNonNull(byEntity.get(entity)).step();
    }

    /** Returns the expectation that an entity which was read is unchanged in all its fields. */
    Expect whole(EntityKey entity) {
        return new Expect(Objects.requireNonNull(byEntity.get(entity)).state(), 0);
    }

    /** Returns the expectation that keeps a command from losing an update; null if it needs none. */
    @Nullable
    Expect of(EntityKey entity, EntityCommand command) {
        var read = byEntity.isEmpty() || !steps.has(Guarantee.NO_LOST_UPDATES) ? null : byEntity.get(entity);
        if (read == null || (read.state() == null && isDeletion(command))) {
            return null;
        }
        var fields = changes(entity.noun(), command)
                .filter(change -> change.kind() == Change.Kind.SET || change.kind() == Change.Kind.CLEAR)
                .map(FieldChange::field)
                .filter(
                        read.isAsked() && !isDeletion(command)
                                ? isReadByCode(entity.noun())
                                : field -> isAccessed(entity.noun(), field))
                .toList();
        if (fields.isEmpty()) {
            return null;
        }
        var state = read.isAsked() || read.state() == null
                ? read.state()
                : Translation.value(entity.noun().shape(), read.state());
        return new Expect(
                state instanceof ObjectNode known
                        ? Json.object().<ObjectNode>setAll(known).retain(fields)
                        : null,
                0);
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
        return command instanceof EntityCommand.Delete
                || (command instanceof EntityCommand.Sequence(var commands)
                        && commands.stream().anyMatch(ReadValues::isDeletion));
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
