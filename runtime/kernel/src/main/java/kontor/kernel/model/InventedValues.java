package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Finds the places where code would read, from the data of another release, a value that nobody has written. */
@ApiStatus.Internal
public final class InventedValues {
    private InventedValues() {}

    /** Why a value would be invented. */
    public enum Kind {
        /** The data was written without the component, which would read as 0, false or null. */
        ABSENT,
        /** The value is null, and the component is required. */
        NULL,
        /** The component's type cannot hold the value. */
        ALTERED
    }

    /** A component whose value would be invented. Its text has no values, so that it can be logged. */
    public record Finding(DataUse.Component component, Kind kind) {
        public String text() {
            var name = "'" + component.path() + "', which the code reads";
            return switch (kind) {
                case ABSENT -> "has no " + name;
                case NULL -> "has null for " + name;
                case ALTERED ->
                    "has a value for " + name + " as "
                            + component.field().shape().word() + " and cannot hold";
            };
        }
    }

    /** Checks data that is translated already, for the components of its shape that some code uses. */
    public static Stream<Finding> in(Shape shape, JsonNode data, List<DataUse.Component> used) {
        return used.stream()
                .filter(component -> component.isRead() && !component.field().secret())
                .flatMap(component -> valuesAt(shape, data, component.path())
                        .flatMap(value -> Stream.ofNullable(kindOf(component, value)))
                        .map(kind -> new Finding(component, kind)));
    }

    private static Stream<JsonNode> valuesAt(Shape shape, JsonNode data, String path) {
        var names = path.split("\\.", 2);
        var values = elements(shape, data).filter(JsonNode::isObject).map(record -> record.path(names[0]));
        var inner = Objects.requireNonNull(DataUse.fieldAt(shape, names[0])).shape();
        return names.length == 1 ? values : values.flatMap(value -> valuesAt(inner, value, names[1]));
    }

    private static Stream<JsonNode> elements(Shape shape, JsonNode value) {
        return switch (shape) {
            case Shape.ListOf(var inner) -> value.valueStream().flatMap(one -> elements(inner, one));
            case Shape.MapOf(var inner) -> value.valueStream().flatMap(one -> elements(inner, one));
            default -> Stream.of(value);
        };
    }

    private static @Nullable Kind kindOf(DataUse.Component component, JsonNode value) {
        var field = component.field();
        if (value.isMissingNode()) {
            return Kind.ABSENT;
        }
        if (value.isNull()) {
            return field.required() && !component.owner().isPersonal(field) ? Kind.NULL : null;
        }
        return elements(field.shape(), value).allMatch(one -> holds(DataUse.element(field.shape()), one))
                ? null
                : Kind.ALTERED;
    }

    // Any other value that does not fit cannot be read at all.
    private static boolean holds(Shape shape, JsonNode value) {
        return !value.isNumber()
                || switch (shape) {
                    case Shape.Whole _ -> Fit.whole(value, shape, "").fits();
                    case Shape.Floating _ -> Equivalence.test(value, Json.of(value.doubleValue()));
                    default -> true;
                };
    }
}
