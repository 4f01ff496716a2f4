package kontor.node.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import kontor.kernel.model.Json;
import kontor.node.transfer.ImportFile.Item;

/**
 * Holds back a row whose unique value another row of the file may give up, and releases it when that has happened. So
 * its outcome depends neither on the order of the rows nor on which request is faster, and a dry run can foresee it.
 */
final class Handovers {
    private final Predicate<String> mayBeInFile;
    private final Set<Holding> freed = new HashSet<>();
    private final Map<Holding, List<Refused>> waiting = new HashMap<>();
    /** The holdings that a row has waited for, by its id. */
    private final Map<String, Set<Holding>> awaited = new HashMap<>();

    private List<Item> ready = new ArrayList<>();

    /** The value that an entity had in a unique field before the import. */
    private record Holding(String field, String id) {}

    private record Refused(Item item, JsonNode outcome) {}

    Handovers(Predicate<String> mayBeInFile) {
        this.mayBeInFile = mayBeInFile;
    }

    /** Takes note of a row's outcome. Returns true if the outcome is not final yet. */
    boolean holdsBack(Item item, JsonNode outcome) {
        var id = outcome.path("id").asText();
        for (var field : outcome.path("frees")) {
            var holding = new Holding(field.asText(), id);
            freed.add(holding);
            waiting.getOrDefault(holding, List.of()).forEach(one -> ready.add(one.item));
            waiting.remove(holding);
        }
        for (var taken : outcome.path("takenBy").properties()) {
            var holding = new Holding(taken.getKey(), taken.getValue().asText());
            if (mayBeInFile.test(holding.id)
                    && awaited.computeIfAbsent(id, _ -> new HashSet<>()).add(holding)) {
                if (freed.contains(holding)) {
                    ready.add(item);
                } else {
                    waiting.computeIfAbsent(holding, _ -> new ArrayList<>()).add(new Refused(item, outcome));
                }
                return true;
            }
        }
        return false;
    }

    boolean anyReady() {
        return !ready.isEmpty();
    }

    /** Removes and returns the rows that are to be sent again. */
    List<Item> takeReady() {
        var items = ready;
        ready = new ArrayList<>();
        return items;
    }

    /** Returns the values that a dry run of these rows must take to be free: by field, the ids of their owners. */
    JsonNode freedFor(List<Item> items) {
        var json = Json.object();
        for (var item : items) {
            var entity = item.entity();
            awaited.getOrDefault(entity == null ? "" : entity.path("id").asText(), Set.of())
                    .forEach(holding -> json.withArrayProperty(holding.field).add(holding.id));
        }
        return json;
    }

    /** Reports the refusals of the rows whose value nobody has given up. */
    void giveUp(BiConsumer<Item, JsonNode> outcomes) {
        waiting.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(one -> one.item.line()))
                .forEach(one -> outcomes.accept(one.item, one.outcome));
        waiting.clear();
    }
}
