package kontor.node.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import kontor.kernel.model.Nearest;

/** The columns that the user selects with {@code --fields}. */
public final class ChosenColumns {
    /** The columns that every row has in addition to its fields. */
    private static final Set<String> OF_ROWS = Set.of("id", "version", "createdAt", "updatedAt");

    private ChosenColumns() {}

    /**
     * Returns the validated column names.
     *
     * @param given the names as typed, possibly with surrounding spaces
     * @param known the noun's fields; requested only if no row has one of the columns
     * @throws IllegalArgumentException if a field does not exist; the message suggests those that do
     */
    public static List<String> of(List<String> given, List<JsonNode> items, Supplier<Collection<String>> known) {
        var columns = given.stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        for (var column : columns) {
            var field = column.split("\\.", 2)[0];
            var there = OF_ROWS.contains(column)
                    || items.stream().anyMatch(item -> item.path("state").has(field));
            if (!there && !known.get().contains(field)) {
                var names = known.get();
                throw new IllegalArgumentException("there is no field '" + column + "'; "
                        + Nearest.hint(field, names, "the fields are " + String.join(", ", names)));
            }
        }
        return columns;
    }

    /** Returns a row's value in a column. */
    public static JsonNode value(JsonNode item, String column) {
        var value = item.path("state");
        for (var part : column.split("\\.", -1)) {
            value = value.path(part);
        }
        return value.isMissingNode() && OF_ROWS.contains(column) ? item.path(column) : value;
    }
}
