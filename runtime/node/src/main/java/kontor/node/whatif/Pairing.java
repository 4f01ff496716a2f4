package kontor.node.whatif;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Equivalence;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** Pairs the steps of a run in the copy with those of its recorded twin. An edit may add, remove and reorder steps, so indexes do not count. */
final class Pairing {
    private final List<StepRecord> unpaired;
    private final Map<Integer, Pair> pairs = new HashMap<>();

    /** A step of the copy with its recorded one, if there is one, and whether both ask for the same. */
    record Pair(Step step, @Nullable StepRecord recorded, boolean isSame) {
        @Nullable
        Outcome sameOutcome() {
            return isSame && recorded != null ? recorded.outcome() : null;
        }
    }

    Pairing(List<StepRecord> recorded) {
        this.unpaired = new ArrayList<>(
                recorded.stream().filter(step -> isCompared(StepKind.of(step))).toList());
    }

    /** Whether steps of a kind come from the code. The others are notes of the kernel, and depend on timing. */
    static boolean isCompared(StepKind kind) {
        return switch (kind) {
            case BRANCH,
                    FAILURES,
                    BATCH,
                    INHERITED,
                    RECEIVED,
                    ARRIVED,
                    SETTLED,
                    UNDO,
                    UNDO_BRANCHES,
                    BRANCHES_UNDONE,
                    UNDOING,
                    UNDONE,
                    DISCARDED -> false;
            default -> true;
        };
    }

    @Nullable
    Pair at(int index) {
        return pairs.get(index);
    }

    /** Pairs a step with the first recorded one that asks for the same, or else with the first that has its target or one of its entities. */
    Pair pair(Step step) {
        var same = take(one -> one.hash().equals(step.hash())
                || (isAlike(Step.of(one), step) && Equivalence.test(StepArguments.without(one), step.request())));
        var pair = new Pair(step, same == null ? take(one -> isAlike(Step.of(one), step)) : same, same != null);
        pairs.put(step.index(), pair);
        return pair;
    }

    private @Nullable StepRecord take(Predicate<StepRecord> test) {
        for (var steps = unpaired.iterator(); steps.hasNext(); ) {
            var step = steps.next();
            if (test.test(step)) {
                steps.remove();
                return step;
            }
        }
        return null;
    }

    private static boolean isAlike(Step recorded, Step step) {
        return recorded.kind() == step.kind()
                && recorded.target().equals(step.target())
                && recorded.template().equals(step.template())
                && (step.kind() != StepKind.TRANSACTION || !Collections.disjoint(recorded.entities(), step.entities()));
    }

    /** Whether a recorded wait before this step has no partner. */
    boolean hasSkippedWait(StepRecord before) {
        return unpaired.stream()
                .takeWhile(step -> step.index() < before.index())
                .anyMatch(step -> Step.of(step).waits());
    }

    /** The recorded steps that have no partner. */
    List<StepRecord> unpaired() {
        return unpaired;
    }
}
