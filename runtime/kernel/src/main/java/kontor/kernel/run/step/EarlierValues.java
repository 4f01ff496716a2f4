package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.kernel.personal.Layout;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/**
 * The values from which a rule may compute a write although they are not from its last read of the entity. It keeps only the fields that are
 * {@linkplain DerivedFields#fromEarlier derived in that way}, until the run sets them. All names are those of the running code.
 */
final class EarlierValues {
    /** The member of a branch's result with the values that it has read. */
    private static final String READ = "read";

    /** A branch that has listed many rows must not fill its result with them. */
    private static final int MAX_REPORTED = 100;

    /** The step of a value that the run has been given. It lies before all effects, because reading again would not renew it. */
    static final int GIVEN = Integer.MIN_VALUE;

    private final RuleModel rule;
    private final Steps steps;
    private final Map<EntityKey, Map<String, Value>> byEntity = new LinkedHashMap<>();

    /** Its JSON is null if the entity did not exist. */
    record Value(@Nullable JsonNode json, int step, String run) {}

    EarlierValues(RuleModel rule, Steps steps) {
        this.rule = rule;
        this.steps = steps;
    }

    private Stream<String> fieldsOf(NounModel noun) {
        var derived = steps.has(Guarantee.NO_LOST_UPDATES)
                ? steps.code().analysis().derivedBy(rule.name()).fromEarlier()
                : Set.<String>of();
        return derived.isEmpty()
                ? Stream.empty()
                : noun.fields().stream()
                        .map(Shape.FieldShape::name)
                        .filter(field -> derived.contains(noun.name() + "." + field));
    }

    private Map<String, Value> of(EntityKey entity) {
        return byEntity.computeIfAbsent(entity, _ -> new HashMap<>());
    }

    /** Notes a read. The first one counts. */
    void read(EntityKey entity, @Nullable ObjectNode state) {
        fieldsOf(entity.noun())
                .forEach(field -> of(entity)
                        .putIfAbsent(
                                field,
                                new Value(
                                        state == null ? null : Json.of(state.get(field)),
                                        steps.journal().index(),
                                        steps.runId())));
    }

    /** Notes values from a message or a branch, or with JSON null that the entity did not exist. The last ones count. */
    void given(EntityKey entity, JsonNode values) {
        fieldsOf(entity.noun())
                .filter(field -> values.isNull() || values.has(field))
                .forEach(field -> of(entity).put(field, new Value(values.get(field), GIVEN, steps.runId())));
    }

    /** Notes a write of the run. One that adds to a number changes what the entity has if nobody else has written. */
    void written(EntityKey entity, Stream<FieldChange> changes) {
        if (!byEntity.isEmpty() && byEntity.get(entity) instanceof Map<String, Value> values) {
            values.values().removeIf(value -> value.json() == null);
            changes.forEach(change -> values.computeIfPresent(change.field(), (_, value) -> after(value, change)));
        }
    }

    private static @Nullable Value after(Value value, FieldChange change) {
        return change.kind() == Change.Kind.ADD
                        && value.json() != null
                        && value.json().isNumber()
                ? new Value(
                        Json.of(value.json().decimalValue().add(change.value().decimalValue())),
                        value.step(),
                        value.run())
                : null;
    }

    /** Returns the values of an entity, by field. */
    Map<String, Value> valuesOf(EntityKey entity) {
        return byEntity.isEmpty() ? Map.of() : byEntity.getOrDefault(entity, Map.of());
    }

    /** Adds to the result of a branch what it has read. Personal values are left out, because nothing would erase them there. */
    void addTo(ObjectNode result) {
        byEntity.forEach((entity, values) -> {
            var own = Json.object();
            values.forEach((field, value) -> {
                if (value.run().equals(steps.runId()) && !isPersonal(entity.noun(), field)) {
                    own.set(field, Json.of(value.json()));
                }
            });
            if (!own.isEmpty() && result.path(READ).size() < MAX_REPORTED) {
                result.withArrayProperty(READ)
                        .addArray()
                        .add(entity.noun().name())
                        .add(entity.id())
                        .add(values.values().stream().anyMatch(value -> value.json() == null) ? Json.of(null) : own);
            }
        });
    }

    private boolean isPersonal(NounModel noun, String field) {
        return steps.code().personal().ofNoun(noun.name()) instanceof Layout layout && layout.covers(field);
    }

    /** Takes the values of a branch whose result the run uses. */
    void takeFrom(JsonNode result) {
        for (var one : result.path(READ)) {
            if (steps.code().noun(one.get(0).asText()) instanceof NounModel noun) {
                given(
                        new EntityKey(noun, one.get(1).asText()),
                        one.get(2) instanceof ObjectNode values
                                ? Translation.members(noun.shape(), values)
                                : one.get(2));
            }
        }
    }
}
