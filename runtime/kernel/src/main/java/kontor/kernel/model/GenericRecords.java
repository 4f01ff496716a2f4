package kontor.kernel.model;

import com.fasterxml.jackson.databind.JavaType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the type arguments of the generic records that are components, so that a {@code Box<Address>} has the shape of a nested record.
 * The field also keeps its {@linkplain FieldShape#unresolved unresolved} shape, in which a type variable is any JSON. That one decides
 * wherever a store or a client depends on it: which values may enter, how conditions compare, and which schema a prompt has.
 */
@ApiStatus.Internal
public final class GenericRecords {
    /** Ends a type that grows at each level, as with a component {@code Box<Nest<List<T>>>} in {@code Nest<T>}. */
    private static final int MAX_NESTING = 32;

    private final Deque<JavaType> above = new ArrayDeque<>();

    private GenericRecords() {}

    /** Resolves the fields of a record at any depth. One whose type a plain record could not have stays as it is. */
    static Shape.Struct resolve(Shape.Struct record) {
        return (Shape.Struct) new GenericRecords().within(record);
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
        var fallback = Shapes.fallback(component, shape);
        return field.with(shape, new Shape.Evolution(field.evolution().names(), fallback, fallback))
                .with(field.form() instanceof DecimalsForm ? field.form() : withoutRecords(Shapes.form(type)));
    }

    private Shape shape(JavaType type) {
        var raw = type.getRawClass();
        if (raw.getTypeParameters().length > 0 && Collection.class.isAssignableFrom(raw)) {
            return new Shape.ListOf(shape(type.getContentType()));
        }
        if (raw.getTypeParameters().length > 0 && Map.class.isAssignableFrom(raw)) {
            return new Shape.MapOf(shape(type.getContentType()));
        }
        var plain = Shapes.unresolved(raw);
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
                return field(component, field, typeOf(component, type));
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

    static JavaType typeOf(RecordComponent component, JavaType record) {
        return Json.MAPPER.getTypeFactory().resolveMemberType(component.getGenericType(), record.getBindings());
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

    /** Returns a field in which no type argument is filled in, at any depth. */
    public static FieldShape unresolved(FieldShape field) {
        return field.unresolved() instanceof FieldShape own
                ? own
                : field.with(unresolved(field.shape()), field.evolution());
    }

    /** Returns a shape in which no type argument is filled in. */
    public static Shape unresolved(Shape shape) {
        return switch (shape) {
            case Shape.Struct record -> record.with(GenericRecords::unresolved);
            case Shape.ListOf(var element) -> new Shape.ListOf(unresolved(element));
            case Shape.MapOf(var element) -> new Shape.MapOf(unresolved(element));
            default -> shape;
        };
    }

    /** Whether a value of a shape can contain a resolved record. */
    public static boolean occurIn(Shape shape) {
        // Conditions ask this for every row.
        if (DataUse.element(shape) instanceof Shape.Struct record) {
            for (var field : record.fields()) {
                if (field.unresolved() != null || occurIn(field.shape())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a dotted path leads to a member of a type argument, as {@code box.content.street} in a {@code Box<Address>}. */
    public static boolean isInArgument(Shape shape, String path) {
        return Stream.iterate(path.indexOf('.'), dot -> dot >= 0, dot -> path.indexOf('.', dot + 1))
                .anyMatch(dot -> isArgument(shape, path.substring(0, dot)));
    }

    /** Whether a dotted path leads to a component that has its type from a type argument, as {@code box.content}. */
    public static boolean isArgument(Shape shape, String path) {
        var names = path.split("\\.", 2);
        if (names.length == 1 || !(DataUse.fieldAt(shape, names[0]) instanceof FieldShape field)) {
            return false;
        }
        if (!(field.unresolved() instanceof FieldShape unresolved)) {
            return isArgument(field.shape(), names[1]);
        }
        return DataUse.fieldAt(unresolved.shape(), names[1]) instanceof FieldShape inner
                && DataUse.element(inner.shape()) instanceof Shape.Any;
    }
}
