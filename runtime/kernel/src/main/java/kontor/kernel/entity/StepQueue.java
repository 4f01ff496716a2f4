package kontor.kernel.entity;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import kontor.kernel.entity.EntityCommand.Prepare;
import kontor.kernel.entity.EntityInput.Step;
import org.jspecify.annotations.Nullable;

/** The steps that have reached an entity, in their order. The first is the one under way. */
final class StepQueue {
    /** A third of the time after which a run, by default, no longer waits for the answer. */
    private static final Duration LONGEST_TRANSACTION_WAIT = Duration.ofSeconds(10);

    private final Deque<Waiting> queue = new ArrayDeque<>(1);

    private record Waiting(Step step, Instant arrival) {}

    void add(Step step, Instant now) {
        queue.add(new Waiting(step, now));
    }

    void addFirst(Step step, Instant now) {
        queue.addFirst(new Waiting(step, now));
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    Step element() {
        return queue.element().step();
    }

    Step remove() {
        return queue.remove().step();
    }

    /** Returns when the first step arrived. */
    Instant arrival() {
        return queue.element().arrival();
    }

    /** Returns the command of the first step if it belongs to a transaction, or else null. */
    @Nullable
    Prepare preparing() {
        return element().request().command() instanceof Prepare prepare ? prepare : null;
    }

    /** Whether a step must not wait for a reservation, because its transaction may hold entities that come later in the order. */
    static boolean isImpatient(Step step) {
        return step.request().command() instanceof Prepare prepare && !prepare.waits();
    }

    /**
     * Removes and returns the steps of transactions that have waited too long. In a longer queue, the entity would spend its time on
     * reservations for attempts that have ended. No step may be under way.
     */
    List<Step> removeOverdue(Instant now) {
        var earliest = now.minus(LONGEST_TRANSACTION_WAIT);
        var removed = new ArrayList<Step>();
        for (var all = queue.iterator(); all.hasNext(); ) {
            var waiting = all.next();
            if (!waiting.arrival().isBefore(earliest)) {
                break;
            }
            if (waiting.step().request().command() instanceof Prepare) {
                removed.add(waiting.step());
                all.remove();
            }
        }
        return removed;
    }

    /** Removes and returns the steps that pass a test. */
    List<Step> removeAll(Predicate<Step> test) {
        var removed = queue.stream().map(Waiting::step).filter(test).toList();
        if (!removed.isEmpty()) {
            queue.removeIf(waiting -> test.test(waiting.step()));
        }
        return removed;
    }
}
