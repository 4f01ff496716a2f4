package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Finds the values of a recorded result that another release's class would silently read as something else. */
final class ResultChanges {
    private final ResultPaths paths;
    private final Map<List<String>, List<JsonNode>> recorded;
    private final Map<List<String>, List<JsonNode>> read;

    private ResultChanges(Class<?> type, JsonNode recorded, JsonNode read) {
        this.paths = new ResultPaths(type);
        this.recorded = byPath(recorded);
        this.read = byPath(read);
    }

    /**
     * Reads the result of a run's last step. The run does not move to code on trial that cannot read it, or reads other values.
     *
     * @param translated the result in the names of the class, and with its defaults
     */
    static <T> @Nullable T read(JsonNode original, JsonNode translated, Class<T> type, Steps steps) {
        var journal = steps.journal();
        T result;
        try {
            result = Json.as(translated, type);
        } catch (KontorException e) {
            // The exception may quote personal data, and the reason for staying is not encrypted.
            journal.requireUnchanged(() -> "a value that cannot be read as the new " + type.getSimpleName());
            throw e;
        }
        journal.requireUnchanged(() -> {
            var changes = new ResultChanges(type, translated, Json.of(result));
            return changes.converted().or(() -> changes.renamed(original)).orElse(null);
        });
        steps.data().result(() -> new ResultShape(type).shape(), translated, result);
        return result;
    }

    // The elements of a list share a path, because a set may come back in another order.
    private static Map<List<String>, List<JsonNode>> byPath(JsonNode value) {
        var values = new LinkedHashMap<List<String>, List<JsonNode>>();
        collect(List.of(), value, values);
        return values;
    }

    private static void collect(List<String> path, JsonNode value, Map<List<String>, List<JsonNode>> values) {
        var here = values.computeIfAbsent(path, _ -> new ArrayList<>());
        if (value.isArray()) {
            value.forEach(element -> collect(path, element, values));
            return;
        }
        here.add(value);
        value.properties()
                .forEach(member -> collect(
                        Stream.concat(path.stream(), Stream.of(member.getKey())).toList(), member.getValue(), values));
    }

    private Optional<String> converted() {
        return recorded.entrySet().stream()
                .filter(entry -> isLost(entry.getValue(), read.get(entry.getKey())))
                .flatMap(entry -> shown(entry.getKey()))
                .findFirst()
                .map(path -> "a value that its new type would change" + (path.isEmpty() ? "" : ", at " + path));
    }

    // Code may replace a null with a value of its choice, but a primitive has no choice.
    private static boolean isLost(List<JsonNode> before, @Nullable List<JsonNode> after) {
        if (after == null) {
            return false;
        }
        boolean isZeroed = before.stream().anyMatch(JsonNode::isNull)
                && !after.isEmpty()
                && after.stream().allMatch(value -> value.isNumber() || value.isBoolean());
        var left = counts(after);
        boolean isChanged = counts(before).entrySet().stream()
                .anyMatch(one -> left.getOrDefault(one.getKey(), 0L) < one.getValue());
        return isChanged || isZeroed;
    }

    private static Map<String, Long> counts(List<JsonNode> values) {
        return values.stream()
                .filter(value -> !value.isNull() && !value.isMissingNode())
                .collect(Collectors.groupingBy(ResultChanges::canonical, Collectors.counting()));
    }

    // The members of an object are compared under their own paths.
    private static String canonical(JsonNode value) {
        if (value instanceof NumericNode number && !number.isNaN()) {
            return new BigDecimal(number.asText()).stripTrailingZeros().toString();
        }
        return value.isObject() ? "{}" : Json.text(value);
    }

    // Only a person can tell a rename from the removal of one component and the addition of another.
    private Optional<String> renamed(JsonNode original) {
        var added = without(read, byPath(original)).collect(Collectors.groupingBy(ResultChanges::parent));
        return without(recorded, read)
                .flatMap(gone -> added.getOrDefault(parent(gone), List.of()).stream()
                        .flatMap(this::shown)
                        .flatMap(other ->
                                shown(gone).map(old -> old + ", which the new code has replaced with " + other)))
                .findFirst()
                .map(change -> change
                        + ": if it was renamed, say @Was (in Java) or keep the old name; otherwise retry --newest");
    }

    private static Stream<List<String>> without(Map<List<String>, ?> all, Map<List<String>, ?> others) {
        return all.keySet().stream().filter(path -> !others.containsKey(path));
    }

    private static List<String> parent(List<String> path) {
        return path.subList(0, path.size() - 1);
    }

    private Stream<String> shown(List<String> path) {
        return paths.shown(path).stream();
    }
}
