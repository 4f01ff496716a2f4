package kontor.kernel.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Fills in the type arguments of the {@linkplain GenericRecords generic records} that are components. */
final class TypeArguments {
    /** Ends a type that grows at each level, as with a component {@code Box<Nest<List<T>>>} in {@code Nest<T>}. */
    private static final int MAX_NESTING = 32;

    private final Deque<JavaType> above = new ArrayDeque<>();

    private final PlainShapes plainShapes;

    /** Reads classes without their type arguments. */
    interface PlainShapes {
        /** Returns the shape of a class, with any JSON in the place of each type variable. */
        Shape of(Class<?> type);

        /** Returns null if the shape of the type says it all. */
        @Nullable
        Form form(JavaType type);

        /** Returns the default of a component; null if it has none. */
        @Nullable
        JsonNode fallback(RecordComponent component, Shape shape);
    }

    private TypeArguments(PlainShapes plainShapes) {
        this.plainShapes = plainShapes;
    }

    /** Resolves the fields of a record at any depth. One whose type a plain record could not have stays as it is. */
    static Shape.Struct resolve(Shape.Struct record, PlainShapes plainShapes) {
        return (Shape.Struct) new TypeArguments(plainShapes).within(record);
    }

    private Shape within(Shape shape) {
        return switch (shape) {
            case Shape.Struct record -> record.with(field -> declared(component(record, field), field));
            case Shape.ListOf(var element) -> new Shape.ListOf(within(element));
            case Shape.MapOf(var element) -> new Shape.MapOf(within(element));
            default -> shape;
        };
    }

    private FieldShape declared(RecordComponent component, FieldShape field) {
        if (!(DataUse.element(field.shape()) instanceof Shape.Struct record)) {
            return field;
        }
        if (record.type().getTypeParameters().length == 0
                || !(component.getGenericType() instanceof ParameterizedType)) {
            return field.with(within(field.shape()), field.evolution());
        }
        try {
            var resolved = field(component, field, Json.MAPPER.constructType(component.getGenericType()));
            return resolved.shape().equals(field.shape()) ? field : resolved.resolving(field);
        } catch (KontorException | IllegalArgumentException | LinkageError | TypeNotPresentException unresolvable) {
            return field;
        }
    }

    private FieldShape field(RecordComponent component, FieldShape field, JavaType type) {
        require(!JavaTypes.isAnnotated(component.getAccessor()));
        var shape = shape(type);
        var fallback = plainShapes.fallback(component, shape);
        return field.with(shape, new Shape.Evolution(field.evolution().names(), fallback, fallback))
                .with(field.form() instanceof DecimalsForm ? field.form() : withoutRecords(plainShapes.form(type)));
    }

    private Shape shape(JavaType type) {
        var raw = type.getRawClass();
        if (raw.getTypeParameters().length > 0 && Collection.class.isAssignableFrom(raw)) {
            return new Shape.ListOf(shape(type.getContentType()));
        }
        if (raw.getTypeParameters().length > 0 && Map.class.isAssignableFrom(raw)) {
            return new Shape.MapOf(shape(type.getContentType()));
        }
        var plain = plainShapes.of(raw);
        // Jackson's annotations may give a value other names or another form than its shape has.
        require(plain instanceof Shape.Any || !JavaTypes.hasJacksonsAnnotations(raw));
        return plain instanceof Shape.Struct record ? record(record, type) : plain;
    }

    private Shape.Struct record(Shape.Struct record, JavaType type) {
        require(!above.contains(type) && above.size() < MAX_NESTING && hasDistinctNames(record));
        above.push(type);
        try {
            return record.with(field -> {
                var component = component(record, field);
                return field(component, field, GenericRecords.typeOf(component, type));
            });
        } finally {
            above.pop();
        }
    }

    private static boolean hasDistinctNames(Shape.Struct record) {
        var names = record.fields().stream()
                .flatMap(field -> field.names().stream())
                .toList();
        return names.stream().distinct().count() == names.size();
    }

    private static void require(boolean isResolvable) {
        if (!isResolvable) {
            throw new IllegalArgumentException("the type has no shape");
        }
    }

    private static RecordComponent component(Shape.Struct record, FieldShape field) {
        return Objects.requireNonNull(RecordComponents.named(record.type(), field.name()));
    }

    // The fields of a resolved record have their own forms.
    private static @Nullable Form withoutRecords(@Nullable Form form) {
        return switch (form) {
            case Forms.Fields(var fields) when fields.type().isRecord() -> null;
            case Forms.Elements(var element) ->
                withoutRecords(element) instanceof Form rest ? new Forms.Elements(rest) : null;
            case Forms.Members(var key, var member) -> {
                var rest = withoutRecords(member);
                yield key == null && rest == null ? null : new Forms.Members(key, rest);
            }
            case null, default -> form;
        };
    }
}
