package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.function.Predicate;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Fills;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.FieldMigration;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Computes the change that an imported row makes. Fields that the row omits are unchanged, also in nested records. */
final class RowMerge {
    // 5 and 5.00 are the same number, however they are written.
    private static final Comparator<JsonNode> BY_VALUE = (one, other) -> one.isNumber() && other.isNumber()
            ? one.decimalValue().compareTo(other.decimalValue())
            : one.equals(other) ? 0 : 1;

    private RowMerge() {}

    /**
     * Returns the whole state for a new entity, else only the changed fields. Refused (KON-1422) if they do not fit the
     * noun.
     */
    static ObjectNode of(NounModel noun, EntityState now, ObjectNode row) {
        var before = now.exists() && now.state() != null ? now.state() : Json.object();
        var merged = merged(noun.shape(), before, row);
        merged.put("id", row.path("id").textValue());
        if (!now.exists()) {
            return fitting(noun, noun.shape(), migrated(noun, merged));
        }
        var change = fitting(noun, optional(noun.shape(), field -> !row.has(field.name())), merged);
        change.properties()
                .removeIf(field ->
                        !row.has(field.getKey()) || isUnchanged(noun, before, field.getKey(), field.getValue()));
        return change;
    }

    /**
     * Returns a row with the present names of its fields. Unlike a translation of stored data, it adds no value to a nested
     * record, and leaves a second name of a field for {@link Fit} to judge.
     */
    static ObjectNode renamed(Shape.Struct shape, ObjectNode row) {
        var renamed = Json.object();
        for (var member : row.properties()) {
            var field = shape.field(member.getKey());
            renamed.set(
                    field == null || row.has(field.name()) || renamed.has(field.name())
                            ? member.getKey()
                            : field.name(),
                    field != null
                                    && field.shape() instanceof Shape.Struct nested
                                    && member.getValue() instanceof ObjectNode members
                            ? renamed(nested, members)
                            : member.getValue());
        }
        return renamed;
    }

    // The file may be older than a field, like the code of an upsert.
    private static ObjectNode migrated(NounModel noun, ObjectNode row) {
        Predicate<FieldShape> isDue = field -> FieldMigration.of(field) != null && !row.has(field.name());
        if (noun.fields().stream().noneMatch(isDue)) {
            return row;
        }
        try {
            return Fills.filled(noun, fitting(noun, optional(noun.shape(), isDue), row), isDue, _ -> false);
        } catch (FieldMigration.Failure e) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    "/" + Fit.escape(e.field()),
                    "missing, and " + e.getMessage() + "; give the row a value for it");
        }
    }

    private static ObjectNode fitting(NounModel noun, Shape.Struct shape, ObjectNode merged) {
        var fit = Fit.whole(merged, shape, "");
        if (!fit.fits()) {
            throw Refusal.misfit(Code.BODY_MISFIT, noun.name(), fit.problems());
        }
        return (ObjectNode) fit.value();
    }

    /** Returns the shape in which some fields may be omitted. */
    private static Shape.Struct optional(Shape.Struct shape, Predicate<FieldShape> isOmitted) {
        var fields = shape.fields().stream()
                .map(field -> isOmitted.test(field) ? field.optional() : field)
                .toList();
        return new Shape.Struct(shape.type(), fields, shape.open());
    }

    // A store may write a time in a shorter form than the request has: 09:30 for 09:30:00.
    private static boolean isUnchanged(NounModel noun, ObjectNode before, String name, JsonNode after) {
        var there = before.get(name);
        var field = noun.shape().field(name);
        return same(there, after)
                || (there != null
                        && field != null
                        && same(Fit.field(there, field, "").value(), after));
    }

    static boolean same(@Nullable JsonNode before, JsonNode after) {
        return before == null ? after.isNull() : before.equals(BY_VALUE, after);
    }

    // Returns the row's members, each merged with its current value.
    private static ObjectNode merged(Shape.Struct shape, JsonNode before, ObjectNode row) {
        var merged = Json.object();
        for (var member : row.properties()) {
            var field = shape.field(member.getKey());
            merged.set(
                    member.getKey(),
                    field == null ? member.getValue() : value(field, before.get(member.getKey()), member.getValue()));
        }
        return merged;
    }

    private static JsonNode value(FieldShape field, @Nullable JsonNode before, JsonNode given) {
        if (!(field.shape() instanceof Shape.Struct struct) || !(given instanceof ObjectNode members)) {
            return given;
        }
        var there = before instanceof ObjectNode object ? object : Json.object();
        var whole = there.deepCopy();
        whole.setAll(merged(struct, there, members));
        var nothing = !field.required()
                && whole.properties().stream().allMatch(one -> one.getValue().isNull());
        // An optional record whose fields are all null becomes null, unless it was already stored that way.
        return nothing && !same(before, whole) ? NullNode.getInstance() : whole;
    }
}
