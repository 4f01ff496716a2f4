package kontor.kernel.run.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.run.replay.Footprint.Cell;
import kontor.kernel.run.replay.Footprint.Sort;
import kontor.kernel.run.replay.SagaEffect.Fate;
import org.jspecify.annotations.Nullable;

/**
 * Tells which effects of one pass through a rule's body its compensation has reversed. An {@code undo} does not say what it belongs to, so
 * this goes by the data that both have written, and by the place of the {@code undo}. It must err towards {@link Fate#UNSURE}: skipping a
 * reversed effect is as wrong as repeating one that stands.
 */
final class Reversal {
    private final Model model;
    private final List<Entry> effects = new ArrayList<>();
    private final List<Entry> compensation = new ArrayList<>();

    /** For each {@code undo}, the number of effects before it. */
    private final List<Integer> undos = new ArrayList<>();

    /** The number of effects that belong to this pass. Those of earlier passes follow. */
    private int own;

    private static final class Entry {
        final SagaEffect effect;
        final Footprint footprint;

        @Nullable
        Fate fate;

        Entry(SagaEffect effect, Footprint footprint) {
            this.effect = effect;
            this.footprint = footprint;
        }

        boolean is(Sort sort) {
            return footprint.sort() == sort;
        }
    }

    Reversal(Model model) {
        this.model = model;
    }

    void addUndo() {
        undos.add(own);
    }

    /** Adds a step of the body. A fate other than {@link Fate#STANDS} is a doubt that this compensation does not remove. */
    void addEffect(SagaEffect effect) {
        add(effects, effect);
        own = effects.size();
    }

    /** Adds an effect of an earlier pass, after all of this one. */
    void addRemainder(SagaEffect effect) {
        add(effects, effect);
    }

    void addCompensation(SagaEffect effect) {
        add(compensation, effect);
    }

    private void add(List<Entry> entries, SagaEffect effect) {
        var footprint = Footprint.of(effect.step(), model);
        if (footprint != null) {
            entries.add(new Entry(effect, footprint));
        }
    }

    /** Returns the effects with their fates. */
    List<SagaEffect> judge() {
        pairWrites();
        var written = cells(effects);
        var unpaired = new ArrayList<>(compensation);
        unpaired.removeIf(one -> one.footprint.cells().stream().anyMatch(cell -> cell.isIn(written)));
        pairBesideUndos(unpaired, Footprint::sharesNounWith);
        pairBesideUndos(unpaired, (effect, undoing) -> goesOut(effect) && goesOut(undoing));
        var reaching = compensation.stream()
                .map(one -> one.footprint)
                .filter(one -> one.sort() != Sort.IRREVERSIBLE && !onlyRestores(one, written))
                .toList();
        return effects.stream()
                .filter(entry -> !entry.is(Sort.CHILDREN))
                .map(entry -> entry.effect.with(entry.fate == null ? fateOf(entry, reaching) : entry.fate))
                .toList();
    }

    private static List<Cell> cells(List<Entry> entries) {
        return entries.stream().flatMap(one -> one.footprint.cells().stream()).toList();
    }

    private static boolean goesOut(Footprint footprint) {
        return footprint.sort() == Sort.MESSAGE || footprint.sort() == Sort.OUTSIDE;
    }

    // --- by the data

    // One subtraction answers one addition, so the writes beside an undo have the first claim.
    private void pairWrites() {
        var restored = cells(compensation);
        var unclaimed = new ArrayList<>(restored);
        var nearestFirst = Stream.concat(undos.stream().flatMap(undo -> beside(undo).stream()), effects.stream());
        for (var entry : nearestFirst.distinct().toList()) {
            var cells = entry.footprint.cells();
            if (cells.stream().anyMatch(cell -> cell.isIn(restored))) {
                var left =
                        cells.stream().filter(cell -> !claim(cell, unclaimed)).toList();
                entry.fate = left.isEmpty() ? Fate.REVERSED : doubt(left);
            }
        }
    }

    private static boolean claim(Cell written, List<Cell> unclaimed) {
        var found = unclaimed.stream().filter(written::overlaps).findFirst();
        found.filter(cell -> cell.adds() && cell.field() != null && written.field() != null)
                .ifPresent(unclaimed::remove);
        return found.isPresent();
    }

    private static Fate doubt(List<Cell> cells) {
        return cells.isEmpty() || cells.stream().anyMatch(Cell::adds) ? Fate.UNSURE : Fate.IDEMPOTENT;
    }

    // --- by the place of the undo

    /** Returns the effect that an undo follows, with those of the same action before it. One that follows none is for the next ones. */
    private List<Entry> beside(int undo) {
        int previous = undos.stream().filter(other -> other < undo).reduce(0, Math::max);
        int next = undos.stream().filter(other -> other > undo).reduce(own, Math::min);
        var before = effects.subList(previous, undo);
        var nearestFirst = before.isEmpty() ? effects.subList(undo, next) : before.reversed();
        return nearestFirst.stream()
                .takeWhile(one -> one.effect
                        .action()
                        .equals(nearestFirst.getFirst().effect.action()))
                .toList();
    }

    private void pairBesideUndos(List<Entry> unpaired, BiPredicate<Footprint, Footprint> mayReverse) {
        for (int undo : undos.reversed()) {
            @Nullable String action = null;
            for (var entry : beside(undo)) {
                var wanted = action;
                var found = unpaired.stream()
                        .filter(one -> entry.fate == null && mayReverse.test(entry.footprint, one.footprint))
                        .filter(one -> wanted == null || one.effect.action().equals(wanted))
                        .findFirst();
                if (found.isEmpty()) {
                    break;
                }
                action = found.get().effect.action();
                unpaired.remove(found.get());
                entry.fate = Fate.REVERSED;
            }
        }
    }

    // --- the others

    /** Whether a compensating step has done no more than to write data that the body had written. */
    private static boolean onlyRestores(Footprint undoing, List<Cell> written) {
        return !undoing.startsRules()
                && undoing.cells().stream().anyMatch(cell -> cell.isIn(written))
                && undoing.cells().stream().allMatch(cell -> cell.isIn(written) || !cell.adds());
    }

    private static Fate fateOf(Entry entry, List<Footprint> reaching) {
        boolean isReached = !entry.is(Sort.IRREVERSIBLE)
                && reaching.stream().anyMatch(one -> one.sort() != Sort.OUTSIDE || !entry.is(Sort.WRITE));
        return isReached ? doubt(entry.footprint.cells()) : entry.effect.fate();
    }
}
