package kontor.kernel.run.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import kontor.kernel.model.Model;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.run.replay.SagaEffect.Fate;
import org.jspecify.annotations.Nullable;

/**
 * The effects of the passes through a rule's body that were compensated. A retry begins at the top, and may take other steps, so it finds
 * them by what they do, and not by their indexes.
 */
public final class SagaEffects {
    private final List<SagaEffect> unmatched;

    /** An earlier effect in whose place a step is taken, and whether it had the same values. */
    record Match(SagaEffect effect, boolean isSame) {}

    private SagaEffects(List<SagaEffect> effects) {
        this.unmatched = new ArrayList<>(effects);
    }

    /** Returns those of a run's own steps, up to its last compensation. */
    static SagaEffects beforeRetry(String run, List<StepRecord> steps, Model code) {
        var marker = Undo.lastDone(steps);
        var compensated = marker == null
                ? List.<StepRecord>of()
                : steps.stream()
                        .filter(step -> step.index() < Undo.next(marker))
                        .toList();
        return new SagaEffects(compensated.isEmpty() ? List.of() : of(run, compensated, code, _ -> List.of()));
    }

    /**
     * Returns the effects of a run's last pass, and those of earlier passes that it has not reached.
     *
     * @param started gives the effects of the runs that a step has started, which then count in its place
     */
    public static List<SagaEffect> of(
            String run, List<StepRecord> recorded, Model model, Function<StepRecord, List<SagaEffect>> started) {
        var steps = new StepMatch(model).inOwnNames(StepKind.taken(recorded));
        List<SagaEffect> effects = List.of();
        while (!steps.isEmpty()) {
            int next = steps.stream()
                    .filter(StepKind.UNDONE::is)
                    .mapToInt(Undo::next)
                    .findFirst()
                    .orElse(Integer.MAX_VALUE);
            var pass = steps.stream().filter(step -> step.index() < next).toList();
            steps = steps.subList(pass.size(), steps.size());
            effects = after(run, Lineup.current(pass), effects, model, steps.isEmpty() ? started : _ -> List.of());
        }
        return effects;
    }

    private static List<SagaEffect> after(
            String run,
            List<StepRecord> pass,
            List<SagaEffect> earlier,
            Model model,
            Function<StepRecord, List<SagaEffect>> started) {
        var reversal = new Reversal(model);
        var remainder = new SagaEffects(earlier);
        boolean compensates = false;
        for (var step : pass) {
            var effect = new SagaEffect(run, step, Fate.STANDS);
            compensates |= StepKind.UNDONE.is(step) || StepKind.UNDOING.is(step);
            if (compensates) {
                reversal.addCompensation(effect);
            } else if (StepKind.UNDO.is(step)) {
                reversal.addUndo();
            } else {
                reversal.addEffect(effect);
                started.apply(step).forEach(reversal::addEffect);
                remainder.remove(effect.action(), one -> isSameOrKept(one, step));
            }
        }
        remainder.unmatched.stream().filter(one -> one.fate() != Fate.REVERSED).forEach(reversal::addRemainder);
        return reversal.judge();
    }

    // A step that was kept has the start of its original. The hash of own code covers only its name.
    private static boolean isSameOrKept(StepRecord earlier, StepRecord step) {
        return step.outcome() != null
                && (earlier.hash().equals(step.hash()) || earlier.startedAt().equals(step.startedAt()));
    }

    boolean isEmpty() {
        return unmatched.isEmpty();
    }

    /**
     * Returns the effect in whose place a step is taken, or null if the step is new. Each effect is matched once.
     *
     * @param byChance whether the body has drawn ids, so that the step's entity may be a new one for the same purpose
     */
    @Nullable
    Match take(StepKind kind, String target, Predicate<StepRecord> isSame, boolean byChance) {
        var action = SagaEffect.action(kind, target);
        var same = remove(action, isSame);
        var found = same != null
                ? same
                : remove(action, one -> byChance || one.target().equals(target));
        return found == null ? null : new Match(found, same != null);
    }

    private @Nullable SagaEffect remove(String action, Predicate<StepRecord> test) {
        for (int i = 0; i < unmatched.size(); i++) {
            if (unmatched.get(i).action().equals(action)
                    && test.test(unmatched.get(i).step())) {
                return unmatched.remove(i);
            }
        }
        return null;
    }
}
