package kontor.node.whatif;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.release.Past;
import kontor.kernel.run.WriteRule;
import kontor.kernel.where.Matching;
import kontor.node.whatif.BacktestReport.Example;
import kontor.node.whatif.BacktestReport.Kind;
import org.jspecify.annotations.Nullable;

/** Compares the entities that the edit has reached with those of production, at the end of the period. */
final class RowComparison {
    private final Past past;
    private final Model model;
    private final Findings findings;
    private final Instant until;
    private final Map<Amount, Total> totals = new TreeMap<>(Amount.ORDER);

    private static final class Total {
        final NounModel noun;
        final Amount amount;
        final Set<String> owners = new HashSet<>();
        final Map<String, BigDecimal> days = new TreeMap<>();
        BigDecimal was = BigDecimal.ZERO;
        BigDecimal wouldBe = BigDecimal.ZERO;
        long rows;
        long assumedRows;

        Total(NounModel noun, Amount amount) {
            this.noun = noun;
            this.amount = amount;
        }
    }

    RowComparison(Past past, Model model, Findings findings, Instant until) {
        this.past = past;
        this.model = model;
        this.findings = findings;
        this.until = until;
    }

    /** Adds the rows that differ to the findings, and passes them on if there is a consumer. */
    void compare(Copy copy, @Nullable Consumer<Correction> corrections, Consumer<String> progress) {
        long done = 0;
        for (var reached : findings.reached().entrySet()) {
            var row = reached.getKey();
            var noun = model.noun(row.noun());
            if (noun != null && Step.isReported(noun.name())) {
                var was = StartingRows.normal(noun, past.entity(noun.firstName(), row.id(), until));
                compare(noun, row, reached.getValue(), was, copy.entity(row), corrections);
            }
            progress.accept(
                    "comparing rows: " + ++done + " of " + findings.reached().size());
        }
    }

    private void compare(
            NounModel noun,
            Row row,
            Findings.Reach reach,
            EntityState was,
            EntityState wouldBe,
            @Nullable Consumer<Correction> corrections) {
        var before = fields(noun, was, wouldBe);
        var after = fields(noun, wouldBe, was);
        if ((before == null || before.isEmpty()) && (after == null || after.isEmpty())) {
            return;
        }
        var title = noun.name() + " " + row.id();
        var doubt = hasErasedWriter(noun, row.id()) ? Reason.FORGOTTEN : findings.doubtAbout(row);
        if (doubt != null) {
            findings.notReproduced(reach.rule(), doubt, title);
            return;
        }
        findings.add(reach.rule(), Kind.ROW, reach.at(), new Example(title, before, after));
        for (var field : noun.fields()) {
            Amount.changes(noun, field.name(), was, wouldBe)
                    .forEach((amount, change) -> add(
                            totals.computeIfAbsent(amount, _ -> new Total(noun, amount)),
                            change,
                            row,
                            reach.at(),
                            wouldBe.exists() ? wouldBe : was));
        }
        if (corrections != null) {
            var names = after == null
                    ? List.<String>of()
                    : after.propertyStream().map(Map.Entry::getKey).toList();
            corrections.accept(new Correction(
                    noun,
                    row.id(),
                    after == null ? null : wouldBe.state(),
                    names,
                    caveat(noun, row, reach),
                    was.version()));
        }
    }

    /** Returns the fields of an entity that the other does not have alike; null if it does not exist. */
    private static @Nullable ObjectNode fields(NounModel noun, EntityState entity, EntityState other) {
        var state = entity.exists() ? entity.state() : null;
        return state != null && other.exists() ? Entities.difference(noun, other.state(), state) : state;
    }

    private void add(Total total, Amount.Change change, Row row, Instant at, EntityState entity) {
        total.rows++;
        total.assumedRows += findings.isMadeUp(row) ? 1 : 0;
        total.was = total.was.add(change.before());
        total.wouldBe = total.wouldBe.add(change.after());
        total.days.merge(Forecast.day(at).toString(), change.difference(), BigDecimal::add);
        var owner = ownerField(total.noun);
        if (owner != null) {
            total.owners.add(Matching.at(entity.state(), owner).asText());
        }
    }

    private static @Nullable String ownerField(NounModel noun) {
        return noun.fields().stream()
                .filter(field -> field.indexed() && field.shape() instanceof Shape.Text)
                .map(Shape.FieldShape::name)
                .findFirst()
                .orElse(null);
    }

    private Correction.Caveat caveat(NounModel noun, Row row, Findings.Reach reached) {
        if (findings.isMadeUp(row)) {
            return Correction.Caveat.ASSUMED;
        }
        return isTouched(noun, row.id(), reached) ? Correction.Caveat.CHANGED : Correction.Caveat.NONE;
    }

    private boolean hasErasedWriter(NounModel noun, String id) {
        return !findings.erased().isEmpty()
                && hasEvent(
                        noun,
                        id,
                        event -> findings.erased().contains(event.key().run()));
    }

    private boolean isTouched(NounModel noun, String id, Findings.Reach reached) {
        return hasEvent(
                noun,
                id,
                event -> !event.time().isBefore(until)
                        || (isByHand(event)
                                && (reached.creates() || event.kind() != EntityEvent.Kind.CREATED)
                                && !event.time().isBefore(reached.at())));
    }

    private boolean hasEvent(NounModel noun, String id, Predicate<EntityEvent> test) {
        for (var page = past.history(noun.firstName(), id, 0);
                !page.isEmpty();
                page = past.history(noun.firstName(), id, page.getLast().version())) {
            if (page.stream().anyMatch(test)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isByHand(EntityEvent event) {
        return event.cause() != null && WriteRule.NAME.equals(event.cause().rule());
    }

    List<BacktestReport.Sum> sums() {
        return totals.values().stream()
                .map(one -> new BacktestReport.Sum(
                        one.noun.name(),
                        one.amount.field(),
                        one.amount.currency(),
                        one.was,
                        one.wouldBe,
                        one.wouldBe.subtract(one.was),
                        one.rows,
                        one.assumedRows,
                        ownerField(one.noun),
                        one.owners.size(),
                        one.days))
                .toList();
    }
}
