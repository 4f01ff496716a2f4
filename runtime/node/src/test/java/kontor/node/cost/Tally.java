package kontor.node.cost;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The expenses of a workload's requests. Background work and a slow machine add to a request, and ids that happen to share a shard take
 * from it. So each expense counts as often as in the request that has the third fewest of it. One that every request gains adds one.
 */
final class Tally {
    private static final int LUCKY_REQUESTS = 2;

    private final List<List<Expense>> requests = new ArrayList<>();

    void add(List<Expense> request) {
        requests.add(request);
    }

    Map<Cost, Long> counts() {
        var each = requests.stream()
                .map(request -> request.stream().collect(groupingBy(expense -> expense, counting())))
                .toList();
        var counts = new EnumMap<Cost, Long>(Cost.class);
        requests.stream()
                .flatMap(List::stream)
                .distinct()
                .forEach(expense -> counts.merge(expense.cost(), usual(each, expense), Long::sum));
        return counts;
    }

    private static long usual(List<Map<Expense, Long>> requests, Expense expense) {
        return requests.stream()
                .mapToLong(request -> request.getOrDefault(expense, 0L))
                .sorted()
                .skip(LUCKY_REQUESTS)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the statements of a typical request, in their order. */
    List<String> transcript() {
        var typical = requests.stream()
                .sorted(Comparator.comparingInt(List::size))
                .toList()
                .get(LUCKY_REQUESTS);
        return typical.stream()
                .map(Expense::line)
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
