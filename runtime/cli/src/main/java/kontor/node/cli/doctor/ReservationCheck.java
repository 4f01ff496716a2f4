package kontor.node.cli.doctor;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.flow.TransactionRow.Reservation;
import kontor.kernel.model.Model;
import kontor.kernel.text.TimeText;
import kontor.node.move.NodePresence;
import kontor.node.restore.UnappliedCommits;
import kontor.pekko.PekkoNode;
import kontor.store.journal.JournalStore;
import kontor.store.spi.Diagnosis;

/** Finds the entities that stay reserved for a transaction, and therefore take no other write. */
final class ReservationCheck {
    private static final String NAME = "transactions";
    private static final int SHOWN = 5;

    /** Longer than a run waits for an entity, and than the clocks of a cluster may differ. */
    private static final Duration TOO_LONG = Duration.ofMinutes(1);

    private final Model model;
    private final List<Reservation> reservations;
    private final Set<String> committed;

    private ReservationCheck(Model model, List<TransactionRow> rows) {
        this.model = model;
        this.reservations = only(Reservation.class, rows).stream()
                .sorted(Comparator.comparing(Reservation::askedAt))
                .toList();
        this.committed = Stream.concat(
                        only(TransactionRow.Decision.class, rows).stream().map(TransactionRow.Decision::transaction),
                        only(TransactionRow.Committing.class, rows).stream()
                                .map(row -> row.signal().transaction()))
                .collect(Collectors.toSet());
    }

    static Diagnosis of(JournalStore store, Model model) {
        // Reading takes a while, and a reservation may have ended by then.
        var began = PekkoNode.CLOCK.instant();
        var check = new ReservationCheck(model, UnappliedCommits.rows(store));
        if (check.reservations.isEmpty()) {
            return Diagnosis.ok(NAME, "no entity is reserved");
        }
        boolean isRunning = NodePresence.isInUse(store);
        var staying = check.reservations.stream()
                .filter(one -> !isRunning || one.askedAt().plus(TOO_LONG).isBefore(began))
                .toList();
        var orphans = staying.stream().filter(check::lacksNoun).toList();
        if (!orphans.isEmpty()) {
            return check.withoutNoun(orphans);
        }
        return isRunning ? check.whileRunning(staying) : check.whileStopped();
    }

    private static <T> List<T> only(Class<T> type, List<TransactionRow> rows) {
        return rows.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private boolean lacksNoun(Reservation reservation) {
        return committed.contains(reservation.transaction())
                && reservation.change() != null
                && model.noun(reservation.entity().noun()) == null;
    }

    private Diagnosis withoutNoun(List<Reservation> orphans) {
        return Diagnosis.failed(
                NAME,
                "a committed change cannot be written, because no business has its noun: " + listed(orphans),
                "load the business that has the noun with --business, or deploy a release that has it again; the change is"
                        + " then written, and its run continues");
    }

    private Diagnosis whileStopped() {
        return Diagnosis.note(
                NAME,
                "reserved when the last node stopped: " + listed(reservations),
                "this is normal after a crash or a restore; the next start completes the committed transactions and releases"
                        + " the other entities");
    }

    private Diagnosis whileRunning(List<Reservation> old) {
        return old.isEmpty()
                ? Diagnosis.ok(NAME, "no entity has been reserved for more than a minute")
                : Diagnosis.failed(
                        NAME,
                        "reserved for more than a minute, so other writes wait: " + listed(old),
                        "a reservation ends only when the shards of its run and its entity are up: check /health/ready on every"
                                + " node, and restart those that are not ready. If all are ready, look at the run with ./kontor runs"
                                + " ID; see docs/monitoring.md#transactions");
    }

    private String listed(List<Reservation> some) {
        var first = some.stream().limit(SHOWN).map(this::described).collect(Collectors.joining("; "));
        return some.size() > SHOWN ? first + "; and " + (some.size() - SHOWN) + " more" : first;
    }

    private String described(Reservation reservation) {
        var entity = reservation.entity();
        var noun = model.noun(entity.noun());
        return "%s '%s' by run %s since %s (%s)"
                .formatted(
                        noun == null ? entity.noun() : noun.name(),
                        entity.id(),
                        reservation.cause().run(),
                        TimeText.of(reservation.askedAt()),
                        committed.contains(reservation.transaction()) ? "committed" : "not committed");
    }
}
