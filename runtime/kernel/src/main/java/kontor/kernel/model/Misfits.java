package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Shape.FieldShape;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the places where stored JSON does not fit the current shape. Unlike {@link Fit}, it checks only whether a rule
 * can read the data.
 */
public final class Misfits {
    private final List<Misfit> found = new ArrayList<>();

    private Misfits() {}

    /** The kinds of misfit. */
    public enum Kind {
        /** A rule cannot read the value. */
        UNREADABLE,
        /** A required component has neither a value nor a default. */
        MISSING,
        /** A primitive has no value, and reads as 0 or false. */
        ZERO,
        /** No component reads the value. */
        GONE,
        /** The value has the right shape, but not the {@link Form} of its type. */
        MALFORMED
    }

    /**
     * A misfit at a dotted path. The problem contains no personal values, so equal misfits can be counted and logged.
     */
    public record Misfit(String path, Kind kind, String problem) {}

    /** Returns all misfits of a stored record. */
    public static List<Misfit> of(Shape.Struct shape, JsonNode stored) {
        var misfits = new Misfits();
        misfits.check(shape, Translation.value(shape, stored), "");
        return misfits.found;
    }

    /** Returns the misfits that prevent a rule from reading a stored record. */
    public static List<Misfit> unreadable(Shape.Struct shape, JsonNode stored) {
        return of(shape, stored).stream()
                .filter(one -> one.kind() == Kind.UNREADABLE || one.kind() == Kind.MISSING)
                .toList();
    }

    private void check(Shape shape, JsonNode value, String path) {
        switch (shape) {
            case Shape.Struct struct when value.isObject() -> record(struct, value, path.isEmpty() ? "" : path + ".");
            case Shape.ListOf(var element) when value.isArray() -> value.forEach(one -> check(element, one, path));
            case Shape.MapOf(var element) when value.isObject() -> value.forEach(one -> check(element, one, path));
            default -> {
                if (!value.isNull() && !Fit.whole(value, shape, "").fits()) {
                    found.add(new Misfit(path, Kind.UNREADABLE, problem(shape, value)));
                }
            }
        }
    }

    private void check(FieldShape field, JsonNode value, String path) {
        int before = found.size();
        check(field.shape(), value, path);
        if (found.size() == before && field.form() != null && !(field.form() instanceof DecimalsForm)) {
            var misfit = new Misfit(
                    path, Kind.MALFORMED, "has a value that its type cannot have: correct the rows, or keep the type");
            field.form().check(Spellings.of(field).withUsualCurrencies(value), "", _ -> found.add(misfit));
        }
    }

    private static String problem(Shape shape, JsonNode value) {
        if (shape instanceof Shape.Choice
                && value.isTextual()
                && value.textValue().matches("[a-z][a-z0-9_]{0,63}")) {
            return "has the constant " + value.textValue() + ", which is gone: keep it, or give another one @Was(\""
                    + value.textValue() + "\")";
        }
        return "has a value that is not of its new type (" + shape.word()
                + "): keep the type, or add a component with another name";
    }

    private void record(Shape.Struct shape, JsonNode value, String prefix) {
        for (var field : shape.fields()) {
            var path = prefix + field.name();
            if (value.hasNonNull(field.name())) {
                check(field, value.get(field.name()), path);
            } else if (field.evolution().fill() != null && (field.required() || !value.has(field.name()))) {
                found.add(new Misfit(
                        path,
                        Kind.MISSING,
                        Shape.Fill.REMOVED.equals(field.evolution().fill())
                                ? "has no value, and its migration is gone: keep the migration"
                                : "has no value, and its migration throws for it or lacks an input"));
            } else if (field.required()) {
                found.add(
                        isPrimitive(shape, field)
                                ? new Misfit(path, Kind.ZERO, "has no value, and reads as " + unset(shape, field))
                                : new Misfit(
                                        path,
                                        Kind.MISSING,
                                        "is required and has no value: fill it with a Migration, give it a @Default, or make it @Nullable; if it was renamed, say @Was"));
            }
        }
        for (var member : value.properties()) {
            if (!member.getValue().isNull() && shape.field(member.getKey()) == null) {
                found.add(new Misfit(
                        prefix + member.getKey(),
                        Kind.GONE,
                        "is gone, and its values are left only in the histories; if it was renamed, say @Was"));
            }
        }
    }

    /**
     * Returns the value of a field that was never set: null, or 0 or false for a primitive. One with a migration stays null, unless it
     * is personal, because an erased primitive is 0 or false.
     */
    public static JsonNode unset(Shape.Struct shape, FieldShape field) {
        return field.evolution().fill() == null || shape.isPersonal(field) ? zero(shape, field) : Json.of(null);
    }

    /** Returns 0 or false for a primitive, and null for any other field. */
    @ApiStatus.Internal
    public static JsonNode zero(Shape.Struct shape, FieldShape field) {
        if (!field.required() || !isPrimitive(shape, field)) {
            return Json.of(null);
        }
        return field.shape() instanceof Shape.Bool ? Json.of(false) : Json.of(0);
    }

    private static boolean isPrimitive(Shape.Struct shape, FieldShape field) {
        return !(field.shape() instanceof Shape.Text)
                && shape.declaredType(field) instanceof Class<?> declared
                && declared.isPrimitive();
    }
}
