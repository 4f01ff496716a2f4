package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shapes;
import kontor.kernel.model.UnreadableRows;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** JSON as values of the author's types. */
public final class Values {
    private Values() {}

    /** Converts JSON to a value. Null is only accepted for {@code Void}. */
    @SuppressWarnings("NullAway") // Void has only null.
    public static <T> T of(JsonNode json, Class<T> type) {
        var value = Json.as(json, type);
        if (value == null && type != Void.class) {
            throw new KontorException(Code.VALUE_MISFIT, "expected " + type.getSimpleName() + ", got nothing");
        }
        return value;
    }

    /** Converts a stored entity to its record. */
    public static <T> T row(JsonNode json, Class<T> type) {
        var row = UnreadableRows.read(json, type);
        return row == null ? of(json, type) : row;
    }

    /** Returns the value of an outcome, or throws its refusal. */
    public static JsonNode done(Outcome outcome) {
        return switch (outcome) {
            case Done(var value) -> value;
            case Refused refused -> throw refused.thrown();
        };
    }

    /** Converts an object to a map, with its members in order. */
    @SuppressWarnings("unchecked")
    public static Map<String, Object> map(JsonNode object) {
        return of(object, Map.class);
    }

    /**
     * Converts JSON from outside. Members that a record does not have are dropped; fails with KON-2422 if the JSON does
     * not fit.
     */
    public static <T> T read(JsonNode json, Class<T> type) {
        return of(fitting(json, Shapes.of(type), type), type);
    }

    /** Like {@link #read}, for each element of a list. */
    public static <T> List<T> readAll(JsonNode json, Class<T> element) {
        var list = fitting(json, new Shape.ListOf(Shapes.of(element)), element);
        return IntStream.range(0, list.size())
                .mapToObj(i -> of(list.get(i), element))
                .toList();
    }

    private static JsonNode fitting(JsonNode json, Shape shape, Class<?> type) {
        var fit = Fit.known(json, shape, "");
        if (!fit.fits()) {
            throw Refusal.misfit(Code.VALUE_MISFIT, type.getSimpleName(), fit.problems());
        }
        return fit.value();
    }
}
