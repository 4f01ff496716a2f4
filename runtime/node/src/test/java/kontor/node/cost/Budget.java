package kontor.node.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A line of {@code budgets.txt}: the most that one request of a workload may cost a store. */
record Budget(String store, Workload workload, Map<Cost, Long> limits) {
    private static final String FILE = "src/test/resources/kontor/node/cost/budgets.txt";

    static Budget of(String store, Workload workload) throws IOException {
        var cells = Files.readAllLines(Path.of(FILE)).stream()
                .map(line -> List.of(line.strip().split(" +", -1)))
                .filter(line -> line.getFirst().equals(store) && line.get(1).equals(workload.label()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(FILE + " has no line for " + store + " " + workload.label()));
        var limits = new EnumMap<Cost, Long>(Cost.class);
        var figures = cells.listIterator(2);
        for (var cost : Cost.values()) {
            var cell = figures.next();
            limits.put(cost, cell.equals("-") ? 0 : Long.parseLong(cell));
        }
        return new Budget(store, workload, limits);
    }

    boolean isExceededBy(Map<Cost, Long> counts) {
        return counts.entrySet().stream().anyMatch(count -> count.getValue() > limit(count.getKey()));
    }

    List<String> objections(Map<Cost, Long> counts) {
        return Stream.of(Cost.values())
                .flatMap(cost -> objection(cost, counts.getOrDefault(cost, 0L)))
                .toList();
    }

    private Stream<String> objection(Cost cost, long count) {
        var found = "%s %s: a request takes %d %s, and its budget is %d. "
                .formatted(store, workload.label(), count, cost.label(), limit(cost));
        if (count > limit(cost)) {
            return Stream.of(found + "Remove the new cost; if it is needed, raise the budget in runtime/node/" + FILE
                    + " and say why in the commit.");
        }
        return count < (long) (cost.floor * limit(cost))
                ? Stream.of(found + "Lower the budget in runtime/node/" + FILE + ", so that the gain is kept.")
                : Stream.empty();
    }

    private long limit(Cost cost) {
        return limits.getOrDefault(cost, 0L);
    }
}
