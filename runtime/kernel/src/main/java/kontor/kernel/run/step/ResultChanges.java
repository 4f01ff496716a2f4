package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.run.replay.RunJournal;
import org.jspecify.annotations.Nullable;

/** Finds the values of a recorded result that another release's class would silently read as something else. */
final class ResultChanges {
    private final Map<List<String>, List<JsonNode>> recorded;
    private final Map<List<String>, List<JsonNode>> read;

    private ResultChanges(JsonNode recorded, JsonNode read) {
        this.recorded = byPath(recorded);
        this.read = byPath(read);
    }

    /** Keeps a run from moving to code on trial that has read the result of its last step with other values. */
    static void requireNone(RunJournal journal, JsonNode recorded, @Nullable Object read) {
        journal.requireUnchanged(isForced -> {
            var changes = new ResultChanges(recorded, Json.of(read));
            // Only a person can tell a rename from the removal of one component and the addition of another.
            return changes.converted()
                    .or(() -> isForced ? Optional.empty() : changes.renamed())
                    .orElse(null);
        });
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
                .filter(entry -> isLost(entry.getValue(), read.getOrDefault(entry.getKey(), List.of())))
                .findFirst()
                .map(entry -> "a value that its new type would change"
                        + (entry.getKey().isEmpty() ? "" : ", at " + pointer(entry.getKey())));
    }

    private static boolean isLost(List<JsonNode> before, List<JsonNode> after) {
        boolean isCut =
                before.stream().anyMatch(value -> value.isFloatingPointNumber() && !value.canConvertToExactIntegral())
                        && after.stream().allMatch(value -> value.isIntegralNumber() || value.isNull());
        boolean isZeroed = before.stream().anyMatch(JsonNode::isNull)
                && after.stream().allMatch(value -> value.isNumber() || value.isBoolean());
        return !after.isEmpty() && (isCut || isZeroed);
    }

    private Optional<String> renamed() {
        var added = without(read, recorded).toList();
        return without(recorded, read)
                .flatMap(gone -> added.stream()
                        .filter(other -> parent(other).equals(parent(gone)))
                        .map(other -> pointer(gone) + ", which the new code has replaced with " + pointer(other)
                                + ": if it was renamed, say @Was or keep the old name; otherwise retry --newest"))
                .findFirst();
    }

    private static Stream<List<String>> without(Map<List<String>, ?> all, Map<List<String>, ?> others) {
        return all.keySet().stream().filter(path -> !others.containsKey(path));
    }

    private static List<String> parent(List<String> path) {
        return path.subList(0, path.size() - 1);
    }

    private static String pointer(List<String> path) {
        return "/" + String.join("/", path);
    }
}
