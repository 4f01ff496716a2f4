package kontor.store.embedded.table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import kontor.kernel.run.RunRecord;
import kontor.store.packed.StepText;
import org.jspecify.annotations.Nullable;

/**
 * Follows the runs that have begun lately as their writes are submitted, so that the thread that submits a run's end can pack its steps.
 * Nothing depends on it being right: the writer uses packed steps only if they were made of what it has written itself.
 */
public final class RecentRuns {
    private final RecentRows<String, Contents> runs = new RecentRows<>(Contents::size);
    private final RecentRows<String, String> pendingMessages = new RecentRows<>(String::length);

    /**
     * The values that a run's packed steps are made of.
     *
     * @param message the data of its message
     * @param changes the changes of the first long events that it has written
     * @param steps its steps, by their indexes
     */
    record Contents(String message, List<String> changes, NavigableMap<Integer, StepText> steps) {
        private int size() {
            int sum = message.length() + RunSteps.size(steps.values());
            for (var change : changes) {
                sum += change.length();
            }
            return sum;
        }
    }

    synchronized void started(List<RunRecord> started, String message) {
        started.forEach(run -> runs.put(run.id(), new Contents(message, new ArrayList<>(), new TreeMap<>())));
    }

    synchronized void pending(String message, String data) {
        pendingMessages.put(message, data);
    }

    synchronized void dispatched(String message, List<RunRecord> started) {
        var data = pendingMessages.take(message);
        if (data != null) {
            started(started, data);
        }
    }

    void stepped(String run, List<StepText> steps) {
        change(run, contents -> steps.forEach(step -> contents.steps().put(step.index(), step)));
    }

    void answered(String run, int index, String outcome, Instant at) {
        change(
                run,
                contents -> contents.steps()
                        .computeIfPresent(index, (_, step) -> step.outcome() == null ? step.ended(outcome, at) : step));
    }

    void wroteLongEvent(String run, String change) {
        change(run, contents -> {
            if (contents.changes().size() < RunTable.MAX_LONG_EVENTS) {
                contents.changes().add(change);
            }
        });
    }

    private synchronized void change(String run, Consumer<Contents> change) {
        var contents = runs.take(run);
        if (contents != null) {
            change.accept(contents);
            runs.put(run, contents);
        }
    }

    /** Forgets a run, and returns its contents; null if it is old or large. */
    synchronized @Nullable Contents ended(String run) {
        return runs.take(run);
    }
}
