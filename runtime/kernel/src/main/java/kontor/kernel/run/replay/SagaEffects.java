package kontor.kernel.run.replay;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    /** By their actions, each list in the order of the steps. */
    private final Map<String, List<SagaEffect>> unmatched = new LinkedHashMap<>();

    SagaEffects(List<SagaEffect> effects) {
        effects.forEach(effect -> unmatched
                .computeIfAbsent(effect.action(), _ -> new ArrayList<>())
                .add(effect));
    }

    /**
     * Returns those of a run's own steps, up to its last compensation.
     *
     * @param inherited those of the cancelled runs whose batch it has taken over
     */
    static List<SagaEffect> beforeRetry(String run, List<StepRecord> steps, Model code, List<SagaEffect> inherited) {
        var marker = Undo.lastDone(steps);
        return marker == null
                ? inherited
                : of(
                        run,
                        steps.stream()
                                .filter(step -> step.index() < Undo.next(marker))
                                .toList(),
                        code,
                        _ -> List.of(),
                        inherited);
    }

    /**
     * Returns the effects of the cancelled runs whose batch a run has taken over, up to the last compensation of any of them or of that
     * run. {@link EarlierWork} matches the later ones.
     *
     * @param predecessors their steps by their ids, oldest first
     */
    public static List<SagaEffect> inherited(
            SequencedMap<String, List<StepRecord>> predecessors, List<StepRecord> own, Model code) {
        List<SagaEffect> all = List.of();
        List<SagaEffect> compensated = List.of();
        for (var run : predecessors.entrySet()) {
            if (Undo.lastDone(run.getValue()) != null) {
                compensated = beforeRetry(run.getKey(), run.getValue(), code, all);
            }
            all = of(run.getKey(), run.getValue(), code, _ -> List.of(), all);
        }
        return Undo.lastDone(own) == null ? compensated : all;
    }

    /**
     * Returns the effects of a run's last pass, and those of earlier passes that it has not reached.
     *
     * @param started gives the effects of the runs that a step has started, which then count in its place
     */
    public static List<SagaEffect> of(
            String run, List<StepRecord> recorded, Model model, Function<StepRecord, List<SagaEffect>> started) {
        return of(run, recorded, model, started, List.of());
    }

    private static List<SagaEffect> of(
            String run,
            List<StepRecord> recorded,
            Model model,
            Function<StepRecord, List<SagaEffect>> started,
            List<SagaEffect> inherited) {
        var steps = new StepMatch(model).inOwnNames(StepKind.taken(recorded));
        var effects = inherited;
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
            } else if (StepKind.of(step).registersUndo()) {
                reversal.addUndo(StepKind.UNDO_BRANCHES.is(step));
            } else {
                reversal.addEffect(effect);
                started.apply(step).forEach(reversal::addEffect);
                remainder.remove(effect.action(), one -> isSameOrKept(one, step));
            }
        }
        remainder.unreversed().forEach(reversal::addRemainder);
        return reversal.judge(Undo.lastDone(pass) instanceof StepRecord marker ? Undo.starts(marker) : List.of());
    }

    // A step that was kept has the start of its original. The hash of own code covers only its name.
    private static boolean isSameOrKept(StepRecord earlier, StepRecord step) {
        return step.outcome() != null
                && (earlier.hash().equals(step.hash())
                        || (earlier.startedAt().equals(step.startedAt())
                                && step.outcome().equals(earlier.outcome())));
    }

    /** Returns those that no step has matched, and that were not reversed for certain. */
    Stream<SagaEffect> unreversed() {
        return unmatched.values().stream().flatMap(List::stream).filter(one -> one.fate() != Fate.REVERSED);
    }

    /** Returns the unmatched effects of an action. */
    Stream<SagaEffect> ofAction(String action) {
        return unmatched.getOrDefault(action, List.of()).stream();
    }

    /** Matches the first effect of an action that passes a test. Returns null if there is none. */
    @Nullable
    SagaEffect remove(String action, Predicate<StepRecord> test) {
        for (var effects = unmatched.getOrDefault(action, List.of()).iterator(); effects.hasNext(); ) {
            var effect = effects.next();
            if (test.test(effect.step())) {
                effects.remove();
                return effect;
            }
        }
        return null;
    }
}
