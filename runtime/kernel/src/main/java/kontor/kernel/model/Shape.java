package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import kontor.sdk.Personal;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The JSON form of a value, derived from a record's declaration. */
public sealed interface Shape {
    /** A string. */
    record Text() implements Shape {}

    /**
     * An integer.
     *
     * @param bits 32 or 64
     */
    record Whole(int bits) implements Shape {}

    /** An exact decimal number. */
    record Decimal() implements Shape {}

    /** A floating-point number. */
    record Floating() implements Shape {}

    /** True or false. */
    record Bool() implements Shape {}

    /**
     * A time or a duration, as ISO 8601 text.
     *
     * @param type the Java type, such as {@code Instant}
     */
    record Time(Class<?> type) implements Shape {}

    /**
     * One of several names.
     *
     * @param names the wire names
     * @param aliases maps each name that a constant has in other releases to its name in this one
     */
    record Choice(List<String> names, Map<String, String> aliases) implements Shape {
        /** Constants that were never renamed. */
        public Choice(List<String> names) {
            this(names, Map.of());
        }
    }

    /** A list of elements of one shape. */
    record ListOf(Shape element) implements Shape {}

    /** An object with arbitrary member names, and values of one shape. */
    record MapOf(Shape value) implements Shape {}

    /**
     * An object with known fields.
     *
     * @param type the record
     * @param fields its components in order
     * @param open whether other members are dropped instead of refused
     */
    record Struct(Class<?> type, List<FieldShape> fields, boolean open) implements Shape {
        /** Whether the record is one of Kontor's own words. */
        public boolean isBuiltIn() {
            return type.getPackageName().startsWith("kontor.sdk.");
        }

        /** Whether a field is marked as personal as a whole. */
        @ApiStatus.Internal
        public boolean isPersonal(FieldShape field) {
            return RecordComponents.named(type, field.name()) instanceof RecordComponent component
                    && component.isAnnotationPresent(Personal.class);
        }

        /** Returns the Java type of a field; null if this is not a record. Internal. */
        public @Nullable Type declaredType(FieldShape field) {
            return RecordComponents.named(type, field.name()) instanceof RecordComponent component
                    ? component.getGenericType()
                    : null;
        }

        /** Returns the field that has this name in this release or another, or null if there is none. */
        public @Nullable FieldShape field(String name) {
            for (var field : fields) {
                if (field.name().equals(name)) {
                    return field;
                }
            }
            for (var field : fields) {
                if (field.evolution().names().contains(name)) {
                    return field;
                }
            }
            return null;
        }
    }

    /** Any JSON. */
    record Any() implements Shape {}

    /**
     * A field of a {@link Struct}.
     *
     * @param name the wire name
     * @param shape the shape of its value
     * @param required whether it must be present and not null
     * @param indexed whether it has an index
     * @param secret whether it is shown once and never stored
     * @param searchable whether semantic search includes it
     * @param unique whether no two entities may have the same value
     * @param least its minimum; null if there is none
     * @param evolution its other names, and its defaults
     * @param form what its Java type demands beyond the shape; null if nothing
     */
    record FieldShape(
            String name,
            Shape shape,
            boolean required,
            boolean indexed,
            boolean secret,
            boolean searchable,
            boolean unique,
            @Nullable Long least,
            Evolution evolution,
            @Nullable Form form) {
        /** A field whose shape says it all. */
        public FieldShape(
                String name,
                Shape shape,
                boolean required,
                boolean indexed,
                boolean secret,
                boolean searchable,
                boolean unique,
                @Nullable Long least,
                Evolution evolution) {
            this(name, shape, required, indexed, secret, searchable, unique, least, evolution, null);
        }

        /** A field with one name and no default. */
        public FieldShape(
                String name,
                Shape shape,
                boolean required,
                boolean indexed,
                boolean secret,
                boolean searchable,
                boolean unique,
                @Nullable Long least) {
            this(name, shape, required, indexed, secret, searchable, unique, least, Evolution.NONE);
        }

        /** Its names in all releases, oldest first. */
        public List<String> names() {
            return evolution.names().isEmpty() ? List.of(name) : evolution.names();
        }

        /** Whether a value must be given: it is required, and has no default. */
        public boolean mustBeGiven() {
            return required && evolution.fallback() == null;
        }

        /** Returns a copy with another shape and evolution. */
        public FieldShape with(Shape other, Evolution evolved) {
            return new FieldShape(name, other, required, indexed, secret, searchable, unique, least, evolved, form);
        }

        /** Returns a copy with this form. */
        public FieldShape with(@Nullable Form other) {
            return new FieldShape(name, shape, required, indexed, secret, searchable, unique, least, evolution, other);
        }

        /** Returns a field without annotations. */
        public static FieldShape plain(String name, Shape shape, boolean required) {
            return new FieldShape(name, shape, required, false, false, false, false, null);
        }

        /** Returns a copy that need not have a value. */
        @ApiStatus.Internal
        public FieldShape optional() {
            return new FieldShape(name, shape, false, indexed, secret, searchable, unique, least, evolution, form);
        }

        /** Returns a copy with an index. */
        FieldShape withIndex() {
            return new FieldShape(name, shape, required, true, secret, searchable, unique, least, evolution, form);
        }
    }

    /**
     * The names and defaults with which a field reads data from other releases.
     *
     * @param names its names in all releases, oldest first; may be empty if it has only one
     * @param fallback the value in input that lacks it
     * @param backfill the value in stored data that lacks it
     * @param fill the migration that computes that value, which takes precedence
     */
    record Evolution(
            List<String> names,
            @Nullable JsonNode fallback,
            @Nullable JsonNode backfill,
            @Nullable Fill fill) {
        public static final Evolution NONE = new Evolution(List.of(), null, null);

        /** The evolution of a field without a migration. */
        public Evolution(List<String> names, @Nullable JsonNode fallback, @Nullable JsonNode backfill) {
            this(names, fallback, backfill, null);
        }
    }

    /** The migration of a field. */
    @ApiStatus.Internal
    interface Fill {
        /** Stands for the migration of an earlier release. It computes nothing, but shows that 0 is no substitute for the value. */
        Fill REMOVED = (_, record) -> record;

        /** Returns the record with the field's value, or unchanged if it has one or none can be computed. */
        ObjectNode supply(Struct shape, ObjectNode record);
    }

    /** Returns its name in errors and in the API, such as {@code text} or {@code list of decimal}. */
    default String word() {
        return switch (this) {
            case Text _ -> "text";
            case Whole _ -> "integer";
            case Decimal _ -> "decimal";
            case Floating _ -> "number";
            case Bool _ -> "boolean";
            case Time time ->
                switch (time.type().getSimpleName()) {
                    case "Instant" -> "time";
                    case "LocalDate" -> "date";
                    case "Duration" -> "duration";
                    default -> time.type().getSimpleName();
                };
            case Choice choice -> "one of " + String.join(", ", choice.names());
            case ListOf list -> "list of " + list.element().word();
            case MapOf map -> "object of " + map.value().word();
            case Struct struct -> struct.type().getSimpleName();
            case Any _ -> "any";
        };
    }
}
