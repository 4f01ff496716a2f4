package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kontor.kernel.port.StripeRecords.SeenRefund;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.Refund.Status;
import kontor.sdk.words.Change;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/** Makes the refunds of a payment agree with those at Stripe. Any number of runs may do so at once, because each write is conditional. */
final class RefundBookings {
    private RefundBookings() {}

    static List<Refund> of(Payment payment) {
        // A person names the invoice or order, and an imported payment may have another id.
        var paid = payment.invoice() == null ? payment.order() : payment.invoice();
        return db.list(
                $.Refund,
                where(
                        paid == null
                                        || paid.equals(payment.id())
                                        || PaymentProgress.isReplaced(payment)
                                        || !BALANCES.applies()
                                ? $.Refund.order.is(payment.id())
                                : $.Refund.order.in(payment.id(), paid)));
    }

    /** Returns the payment's refunds once they are booked. */
    static List<Refund> book(Payment payment, List<SeenRefund> seen) {
        var rows = of(payment);
        for (var refund : seen) {
            if (!isBooked(refund, rows) && book(payment, refund, rows)) {
                rows = of(payment);
            }
        }
        return rows;
    }

    /** Whether these rows show all that there is to say about a refund. */
    static boolean isBooked(SeenRefund seen, List<Refund> rows) {
        var status = status(seen.status());
        return rowOf(seen, rows).map(row -> row.status() == status).orElse(status == Status.REFUSED);
    }

    private static Optional<Refund> rowOf(SeenRefund seen, List<Refund> rows) {
        return rows.stream()
                .filter(row -> seen.reference().equals(row.reference()))
                .findFirst();
    }

    /** Whether Stripe has made this refund for a row that does not name it yet. */
    static boolean isFor(SeenRefund seen, Refund row) {
        return row.id().equals(seen.refund())
                && status(seen.status()) != Status.REFUSED
                && row.amount().compareTo(seen.amount()) == 0;
    }

    /** Returns false if the refund is left to the run that has asked for it. */
    private static boolean book(Payment payment, SeenRefund seen, List<Refund> rows) {
        var known = rowOf(seen, rows);
        if (known.isPresent()) {
            decide(known.get(), seen.status(), seen.error());
            return true;
        }
        var meant = rows.stream()
                .filter(row -> isFor(seen, row) && !PaymentProgress.isSettled(row))
                .findFirst();
        if (meant.filter(PaymentProgress::mayBeGiven).isPresent()) {
            return false;
        }
        meant.ifPresentOrElse(
                row -> adopt(row, seen, where(PaymentProgress.FREE_REFUND)), () -> addOrMatch(payment, seen, rows));
        return true;
    }

    // Staff may have stored a row for what they did at Stripe.
    private static void addOrMatch(Payment payment, SeenRefund seen, List<Refund> rows) {
        var stored = rows.stream()
                .filter(row ->
                        seen.refund() == null && isManual(row) && row.amount().compareTo(seen.amount()) == 0)
                .findFirst();
        if (stored.isPresent()) {
            adopt(stored.get(), seen, where($.Refund.reference.missing()));
        } else if (!(seen.refund() instanceof String id)
                || rows.stream().anyMatch(row -> row.id().equals(id))
                || !add(id, payment, seen)) {
            add(seen.reference(), payment, seen);
        }
    }

    /** Whether a person has stored this refund, for money that went back without Kontor. */
    static boolean isManual(Refund row) {
        return row.status() == Status.SUCCEEDED && row.reference() == null;
    }

    /** Returns false if the id is that of another payment's refund. */
    private static boolean add(String id, Payment payment, SeenRefund seen) {
        var status = status(seen.status());
        var row = new Refund(
                id,
                payment.id(),
                seen.amount(),
                status,
                seen.reference(),
                reason(seen.status(), seen.error()),
                payment.currency());
        if (db.tryCreate($.Refund, row)) {
            follow(row);
            return true;
        }
        return db.find($.Refund, id)
                .filter(other -> other.order().equals(payment.id()))
                .isPresent();
    }

    private static void adopt(Refund row, SeenRefund seen, Where<Refund> condition) {
        db.tryUpdate(
                        $.Refund,
                        row.id(),
                        condition,
                        $.Refund.status.to(status(seen.status())),
                        $.Refund.reference.to(seen.reference()),
                        error(reason(seen.status(), seen.error())))
                .ifPresent(RefundBookings::follow);
    }

    private static void follow(Refund row) {
        if (row.status() == Status.DUE) {
            send($.Refund.pending, row);
        }
    }

    /** Books Stripe's word on a refund that it has accepted. A refund only moves on, so an outdated word changes nothing. */
    static void decide(Refund row, String word, @Nullable String error) {
        var status = status(word);
        if (status != Status.DUE) {
            var earlier =
                    status == Status.REFUSED ? $.Refund.status.not(Status.REFUSED) : $.Refund.status.is(Status.DUE);
            var isSame = $.Refund.reference.is(Objects.requireNonNull(row.reference()));
            db.tryUpdate(
                            $.Refund,
                            row.id(),
                            where(isSame, earlier),
                            $.Refund.status.to(status),
                            error(reason(word, error)))
                    .filter(refund -> refund.status() == Status.REFUSED)
                    .ifPresent(refund -> send($.Refund.failed, refund));
        }
    }

    static Change<Refund> error(@Nullable String error) {
        return error == null ? $.Refund.error.clear() : $.Refund.error.to(error);
    }

    static Status status(String word) {
        return switch (word) {
            case "pending", "requires_action" -> Status.DUE;
            case "failed", "canceled" -> Status.REFUSED;
            default -> Status.SUCCEEDED;
        };
    }

    static @Nullable String reason(String word, @Nullable String error) {
        return status(word) == Status.SUCCEEDED
                ? null
                : "the provider says " + word + (error == null ? "" : " (" + error + ")");
    }
}
