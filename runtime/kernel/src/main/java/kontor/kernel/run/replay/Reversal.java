package kontor.kernel.run.replay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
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
    private final List<Registration> undos = new ArrayList<>();

    /** The number of effects that belong to this pass. Those of earlier passes follow. */
    private int own;

    /** A compensation, by the number of effects before it. One of branches belongs to none of these. */
    private record Registration(int position, boolean isOfBranches) {}

    private static final class Entry {
        final SagaEffect effect;
        final Footprint footprint;
        /** Its cells that no compensating write has answered yet. */
        final List<Cell> open;
        /** Null while it is not known. */
        @Nullable
        Fate fate;
        /** For a compensating step, whether the effect that it reverses is known. */
        boolean isPaired;

        Entry(SagaEffect effect, Footprint footprint) {
            this.effect = effect;
            this.footprint = footprint;
            this.open = new ArrayList<>(footprint.cells());
        }

        boolean is(Sort sort) {
            return footprint.sort() == sort;
        }
    }

    /** Cells by their entities. */
    private static final class Cells {
        private final Map<List<String>, List<Cell>> byEntity = new HashMap<>();

        Cells(List<Entry> entries) {
            entries.forEach(entry ->
                    entry.footprint.cells().forEach(cell -> ofEntity(cell).add(cell)));
        }

        private List<Cell> ofEntity(Cell cell) {
            return byEntity.computeIfAbsent(List.of(cell.noun(), cell.id()), _ -> new ArrayList<>());
        }

        boolean overlap(Cell cell) {
            return ofEntity(cell).stream().anyMatch(cell::overlaps);
        }

        boolean overlap(Entry entry) {
            return entry.footprint.cells().stream().anyMatch(this::overlap);
        }

        /** Closes the open cells of an effect for which one of these passes a test. That one answers no other effect. */
        void claim(Entry entry, BiPredicate<Cell, Cell> answers) {
            var used = new ArrayList<Cell>();
            entry.open.removeIf(written -> {
                var found = ofEntity(written).stream()
                        .filter(cell -> cell.overlaps(written) && answers.test(cell, written))
                        .findFirst();
                // A whole entity may answer several fields.
                found.ifPresent(cell -> {
                    if (cell.field() == null) {
                        used.add(cell);
                    } else {
                        ofEntity(cell).remove(cell);
                    }
                });
                return found.isPresent();
            });
            used.stream().distinct().forEach(cell -> ofEntity(cell).remove(cell));
        }

        /** Whether these have deleted the entity of a write, or have changed the entity that it has created. */
        boolean concernWholeEntityOf(Cell written) {
            return ofEntity(written).stream()
                    .anyMatch(cell -> cell.kind() == Cell.Kind.DELETE || written.kind() == Cell.Kind.CREATE);
        }
    }

    Reversal(Model model) {
        this.model = model;
    }

    void addUndo(boolean isOfBranches) {
        undos.add(new Registration(own, isOfBranches));
    }

    /** Adds a step of the body. A fate other than {@link Fate#STANDS} is a doubt that this compensation does not remove. */
    void addEffect(SagaEffect effect) {
        addRemainder(effect);
        own = effects.size();
    }

    /** Adds an effect of an earlier pass, after all of this one. */
    void addRemainder(SagaEffect effect) {
        if (Footprint.of(effect.step(), model) instanceof Footprint footprint) {
            effects.add(new Entry(effect, footprint));
        }
    }

    void addCompensation(SagaEffect effect) {
        if (Footprint.ofCompensation(effect.step(), model) instanceof Footprint footprint) {
            compensation.add(new Entry(effect, footprint));
        }
    }

    /**
     * Returns the effects with their fates.
     *
     * @param starts the first step of each compensation, in the order of their execution; empty if they were not recorded
     */
    List<SagaEffect> judge(List<Integer> starts) {
        var written = new Cells(effects);
        boolean knowsSteps = starts.size() == undos.size();
        var grouped = compensation.stream().collect(Collectors.groupingBy(one -> knowsSteps ? undoOf(one, starts) : 0));
        var stepsByUndo = IntStream.range(0, undos.size())
                .mapToObj(undo -> grouped.getOrDefault(knowsSteps ? undo : 0, List.of()))
                .toList();
        pairByData(written, stepsByUndo);
        for (int undo = undos.size() - 1; undo >= 0; undo--) {
            pairByPlace(beside(undo), stepsByUndo.get(undo), knowsSteps || undos.size() == 1);
        }
        var reaching =
                compensation.stream().filter(one -> !onlyRestores(one, written)).toList();
        var sorts = reaching.stream().map(one -> one.footprint.sort()).collect(Collectors.toSet());
        var countermanded = reaching.stream()
                .filter(one -> !one.isPaired)
                .flatMap(one -> one.footprint.nouns().stream())
                .collect(Collectors.toSet());
        return effects.stream()
                .filter(entry -> !entry.is(Sort.CHILDREN))
                .map(entry -> entry.effect.with(entry.fate == null ? fateOf(entry, sorts, countermanded) : entry.fate))
                .toList();
    }

    // Compensations execute in reverse order. One without steps has the start of the next.
    private int undoOf(Entry compensating, List<Integer> starts) {
        int begun = -1
                - Collections.binarySearch(
                        starts, compensating.effect.step().index(), (start, step) -> start <= step ? -1 : 1);
        return undos.size() - begun;
    }

    // --- by the data

    /** Goes from the most certain pairs to the least certain ones. */
    private void pairByData(Cells written, List<List<Entry>> stepsByUndo) {
        compensation.forEach(one -> one.isPaired = written.overlap(one));
        var restored = new Cells(compensation);
        var unclaimed = new Cells(compensation);
        effects.forEach(entry -> entry.open.removeIf(restored::concernWholeEntityOf));
        likeliestFirst().forEach(entry -> unclaimed.claim(entry, Cell::cancels));
        for (int undo = 0; undo < undos.size(); undo++) {
            claimPreceding(undo, stepsByUndo.get(undo), unclaimed);
        }
        // A value that is set back was read at some moment, and the writes before that moment are part of it.
        Stream.concat(
                        effects.subList(0, own).reversed().stream(),
                        effects.stream().skip(own))
                .forEach(entry -> unclaimed.claim(entry, (cell, _) -> cell.overwrites()));
        effects.stream()
                .filter(restored::overlap)
                .forEach(entry -> entry.fate = entry.open.isEmpty() ? Fate.REVERSED : doubt(entry.open));
    }

    // Only its place shows what a counter-entry in a list is for.
    private void claimPreceding(int undo, List<Entry> steps, Cells unclaimed) {
        var before = before(undo);
        if (!before.isEmpty() && !undos.get(undo).isOfBranches()) {
            var its = steps.stream()
                    .flatMap(one -> one.footprint.cells().stream())
                    .collect(Collectors.toSet());
            unclaimed.claim(
                    before.getLast(),
                    (cell, written) -> its.contains(cell) && !cell.overwrites() && !cell.isComparableTo(written));
        }
    }

    // Each undo gets its nearest effect before any gets a second, or the first would claim the compensating steps of
    // the others.
    private List<Entry> likeliestFirst() {
        var besideUndos =
                IntStream.range(0, undos.size()).mapToObj(this::beside).toList();
        var ordered = new LinkedHashSet<Entry>();
        besideUndos.forEach(entries -> entries.stream().limit(1).forEach(ordered::add));
        besideUndos.forEach(ordered::addAll);
        ordered.addAll(effects);
        return List.copyOf(ordered);
    }

    private static Fate doubt(List<Cell> cells) {
        return cells.isEmpty() || cells.stream().anyMatch(Cell::adds) ? Fate.UNSURE : Fate.IDEMPOTENT;
    }

    // --- by the place of the undo

    /** Returns the effects between an undo and the previous one. */
    private List<Entry> before(int undo) {
        return effects.subList(
                undo == 0 ? 0 : undos.get(undo - 1).position(), undos.get(undo).position());
    }

    /** Returns the effect that an undo follows, with those of the same action before it. One that follows none is for the next ones. */
    private List<Entry> beside(int undo) {
        int position = undos.get(undo).position();
        var before = before(undo);
        var after = effects.subList(
                position, undo + 1 == undos.size() ? own : undos.get(undo + 1).position());
        var nearestFirst = before.isEmpty() ? after : before.reversed();
        return nearestFirst.stream()
                .takeWhile(one -> !undos.get(undo).isOfBranches()
                        && one.effect
                                .action()
                                .equals(nearestFirst.getFirst().effect.action()))
                .toList();
    }

    /** Unless the steps {@code areItsOwn}, they are those of all compensations, and only a shared noun pairs them. */
    private static void pairByPlace(List<Entry> beside, List<Entry> steps, boolean areItsOwn) {
        var open = beside.stream().filter(entry -> entry.fate == null).toList();
        var unpaired = steps.stream().filter(one -> !one.isPaired).toList();
        if (open.isEmpty() || unpaired.isEmpty()) {
            return;
        }
        var nearest = open.getFirst().footprint;
        var alike = unpaired.stream()
                .filter(one -> nearest.isOfSameSortAs(one.footprint))
                .toList();
        var answers = alike.stream()
                .filter(one -> nearest.sharesNounWith(one.footprint))
                .findFirst()
                .or(() -> alike.stream()
                        .filter(one -> areItsOwn && (one.is(Sort.MESSAGE) || one.is(Sort.OUTSIDE)))
                        .findFirst())
                .map(first -> alike.stream()
                        .filter(one -> one.effect.action().equals(first.effect.action()))
                        .toList())
                .orElse(List.of());
        for (int i = 0; i < open.size(); i++) {
            open.get(i).fate = i < answers.size()
                    ? Fate.REVERSED
                    : doubt(open.get(i).footprint.cells());
        }
        answers.stream().limit(open.size()).forEach(one -> one.isPaired = true);
    }

    // --- the others

    /** Whether a compensating step has done no more than to write data that the body had written. */
    private static boolean onlyRestores(Entry undoing, Cells written) {
        return !undoing.footprint.startsRules()
                && written.overlap(undoing)
                && undoing.footprint.cells().stream().allMatch(cell -> written.overlap(cell) || !cell.adds());
    }

    private static Fate fateOf(Entry entry, Set<Sort> reaching, Set<String> countermanded) {
        boolean isReached = entry.is(Sort.IRREVERSIBLE)
                ? entry.footprint.nouns().stream().anyMatch(countermanded::contains)
                : reaching.stream()
                        .anyMatch(sort -> sort != Sort.IRREVERSIBLE && (sort != Sort.OUTSIDE || !entry.is(Sort.WRITE)));
        return isReached ? doubt(entry.footprint.cells()) : entry.effect.fate();
    }
}
