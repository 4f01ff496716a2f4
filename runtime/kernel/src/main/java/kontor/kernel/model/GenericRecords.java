package kontor.kernel.model;

import com.fasterxml.jackson.databind.JavaType;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;
import kontor.kernel.model.Shape.FieldShape;
import org.jetbrains.annotations.ApiStatus;

/**
 * Generic records as components. With its {@linkplain TypeArguments type arguments}, a {@code Box<Address>} has the shape of a nested record.
 * The field also keeps its {@linkplain FieldShape#unresolved unresolved} shape, in which a type variable is any JSON. That one decides
 * wherever a store or a client depends on it: which values may enter, how conditions compare, and which schema a prompt has.
 */
@ApiStatus.Internal
public final class GenericRecords {
    private GenericRecords() {}

    static JavaType typeOf(RecordComponent component, JavaType record) {
        return Json.MAPPER.getTypeFactory().resolveMemberType(component.getGenericType(), record.getBindings());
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
