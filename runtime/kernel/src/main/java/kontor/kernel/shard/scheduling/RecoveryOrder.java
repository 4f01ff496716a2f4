package kontor.kernel.shard.scheduling;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kontor.kernel.shard.ShardSnapshot.ListedRun;

/** The order in which the runs of a recovering shard queue for their turns again. */
public final class RecoveryOrder {
    private RecoveryOrder() {}

    /**
     * Visits runs that are given oldest first. One that had given up its turn follows the run that has it, and those that were accepted
     * before it woke.
     *
     * @param lane is equal for the runs that take turns with each other
     * @param isTaken whether a visited run has the turn that this one needs
     */
    public static void visit(
            List<ListedRun> runs,
            Function<ListedRun, Object> lane,
            Predicate<ListedRun> isTaken,
            Consumer<ListedRun> visitor) {
        Map<Object, Deque<ListedRun>> woken = runs.stream()
                .filter(run -> run.lacksTurnSince() != null)
                .sorted(Comparator.comparing(RecoveryOrder::since))
                .collect(Collectors.groupingBy(lane, LinkedHashMap::new, Collectors.toCollection(ArrayDeque::new)));
        for (var run : runs) {
            if (run.lacksTurnSince() == null) {
                var earlier = woken.get(lane.apply(run));
                while (earlier != null
                        && !earlier.isEmpty()
                        && !since(earlier.element()).isAfter(run.startedAt())
                        && (run.hasNotBegun() || isTaken.test(run))) {
                    visitor.accept(earlier.remove());
                }
                visitor.accept(run);
            }
        }
        woken.values().forEach(rest -> rest.forEach(visitor));
    }

    private static Instant since(ListedRun run) {
        return Objects.requireNonNull(run.lacksTurnSince());
    }
}
