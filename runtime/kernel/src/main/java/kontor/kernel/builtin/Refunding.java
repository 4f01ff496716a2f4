package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Objects;
import java.util.Optional;
import kontor.kernel.port.CallAttempt;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.Refund.Status;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * Refunds an order's payment: never more than was paid, and once for each refund id. As with a payment, a refund that
 * is due without an error belongs to the run that requested it.
 */
final class Refunding {
    private Refunding() {}

    static void process(Refund.Process request) {
        var id = request.id() == null ? request.order() : request.id();
        var known = db.find($.Refund, id);
        var wanted = new Refund.Process(id, paymentOf(request.order()), request.amount(), request.currency());
        known.ifPresent(refund -> requireSame(refund, refund.order().equals(request.order()) ? request : wanted));
        if (known.filter(PaymentProgress::isSettled).isPresent()) {
            return;
        }
        var currency = wanted.currency() == null && Run.current().mayFind()
                ? db.find($.Payment, wanted.order()).map(Payment::currency).orElse(null)
                : wanted.currency();
        var refund = due(known, refund(id, wanted, currency));
        var payment =
                db.find($.Payment, wanted.order()).map(PaymentProgress::decided).orElse(null);
        // The payment may be newer than the first read, which the runs of an earlier release lack.
        if (currency == null && payment != null && payment.currency() != null) {
            refund = db.upsert($.Refund, refund(id, wanted, payment.currency()));
        }
        var credit =
                payment != null && payment.invoice() != null && Run.current().mayFind() ? creditNote(refund) : null;
        var refused = refusal(refund, payment, credit);
        if (refused != null || payment == null || payment.intent() == null) {
            note(refund, Status.REFUSED, null, refused);
            return;
        }
        var balance = PaymentBalance.current(payment);
        var excess = credit == null ? excess(refund, balance) : excessOfCredit(refund, balance, credit);
        if (excess != null) {
            note(refund, Status.REFUSED, null, excess);
        } else if (give(refund, payment.intent(), balance) == Status.SUCCEEDED) {
            paidOut(credit);
            if (payment.invoice() != null && balance.seen() != null) {
                balance.reread().settleNotes();
            }
        }
    }

    /** Returns the id of the payment of an order or invoice. An imported one may have an id of its own. */
    private static String paymentOf(String order) {
        if (!BALANCES.applies()
                || db.find($.Payment, order).filter(PaymentProgress::mayBeTaken).isPresent()) {
            return order;
        }
        var imported = EarlierPayments.imported(db.find($.Invoice, order)
                .map(PaymentProgress::wanted)
                .orElseGet(() -> PaymentProgress.wanted(order, "", BigDecimal.ZERO, null, null, order)));
        return imported.size() == 1 ? imported.getFirst().id() : order;
    }

    /** Returns the credit note that a refund pays out; null if its id is that of none. */
    private static @Nullable Invoice creditNote(Refund refund) {
        return db.find($.Invoice, refund.id())
                .filter(note -> note.corrects() != null)
                .orElse(null);
    }

    private static void paidOut(@Nullable Invoice credit) {
        if (credit != null) {
            db.update($.Invoice, credit.id(), $.Invoice.status.to(Invoice.Status.PAID));
        }
    }

    private static Refund refund(String id, Refund.Process wanted, @Nullable Currency currency) {
        return new Refund(
                id, wanted.order(), Amounts.round(wanted.amount(), currency), Status.DUE, null, null, currency);
    }

    private static void requireSame(Refund refund, Refund.Process wanted) {
        if (!refund.order().equals(wanted.order())) {
            throw refuse("the refund " + refund.id() + " is for the order " + refund.order() + ", not for "
                    + wanted.order());
        }
        var currency = wanted.currency() == null ? refund.currency() : wanted.currency();
        if (PaymentProgress.isSettled(refund)
                && (!Amounts.isSame(currency, refund.currency())
                        || refund.amount().compareTo(Amounts.round(wanted.amount(), currency)) != 0)) {
            throw refuse("the refund " + refund.id() + " was made already, with "
                    + Amounts.text(refund.amount(), refund.currency()) + " and not "
                    + Amounts.text(wanted.amount(), currency) + "; give each refund of an order an id of its own");
        }
    }

    private static Refund due(Optional<Refund> known, Refund wanted) {
        if (known.isEmpty()) {
            return db.create($.Refund, wanted);
        }
        if (known.get().status() == Status.DUE && known.get().error() == null) {
            throw refuse(
                    "what became of the refund " + wanted.id()
                            + " is not known yet: an earlier run has begun it, and has not finished; let that run go on"
                            + " (./kontor runs, ./kontor retry RUN), for it gives back once. If there is no such run, set the refund to refused");
        }
        if (Run.current().mayFind()) {
            return claim(wanted);
        }
        // The writes below are the steps that runs of earlier releases have recorded.
        if (!Objects.equals(known.get().currency(), wanted.currency())) {
            return db.upsert($.Refund, wanted);
        }
        return db.update(
                $.Refund,
                wanted.id(),
                $.Refund.amount.to(wanted.amount()),
                $.Refund.status.to(Status.DUE),
                $.Refund.reference.clear(),
                $.Refund.error.clear());
    }

    // See Charging.claim.
    private static Refund claim(Refund wanted) {
        return db.find($.Refund, wanted.id())
                .flatMap(known -> known.order().equals(wanted.order())
                        ? Optional.of(known)
                        : db.tryUpdate(
                                $.Refund,
                                known.id(),
                                where(PaymentProgress.FREE_REFUND),
                                $.Refund.order.to(wanted.order())))
                .flatMap(known -> db.tryUpdate(
                        $.Refund,
                        known.id(),
                        where(PaymentProgress.FREE_REFUND),
                        $.Refund.amount.to(wanted.amount()),
                        wanted.currency() == null ? $.Refund.currency.clear() : $.Refund.currency.to(wanted.currency()),
                        $.Refund.status.to(Status.DUE),
                        $.Refund.reference.clear(),
                        $.Refund.error.clear()))
                .orElseThrow(() -> refuse(
                        "another run has made the refund " + wanted.id() + " meanwhile; read it for the outcome"));
    }

    private static @Nullable String refusal(Refund refund, @Nullable Payment payment, @Nullable Invoice credit) {
        if (payment == null || payment.status() != Payment.Status.SUCCEEDED) {
            return "the order " + refund.order() + " is not paid";
        }
        if (payment.intent() == null) {
            return "nothing was taken for the order " + refund.order();
        }
        if (!Amounts.isSame(refund.currency(), payment.currency())) {
            return "a refund in " + refund.currency() + ", but the order " + refund.order() + " was paid in "
                    + Amounts.currency(payment.currency());
        }
        if (refund.amount().signum() <= 0) {
            return "a refund of " + refund.amount() + "; expected more than nothing";
        }
        if (credit != null
                && (!Objects.equals(payment.invoice(), credit.corrects())
                        || refund.amount().compareTo(credit.amount().negate()) > 0)) {
            return "the credit note " + credit.id() + " is for "
                    + Amounts.text(credit.amount().negate(), credit.currency()) + " of the invoice "
                    + credit.corrects();
        }
        return null;
    }

    private static @Nullable String excess(Refund refund, PaymentBalance balance) {
        var payment = balance.payment();
        var left = balance.left(refund);
        return refund.amount().compareTo(left) <= 0
                ? null
                : "a refund of " + refund.amount() + " is more than the " + left + " that are left of "
                        + payment.amount();
    }

    private static @Nullable String excessOfCredit(Refund refund, PaymentBalance balance, Invoice credit) {
        var whole = credit.amount().negate();
        var owed = balance.left(refund)
                .subtract(db.get($.Invoice, Objects.requireNonNull(credit.corrects()))
                        .amountAfterCredits())
                .min(whole);
        // Stripe may just have shown that the note's refund has failed, which opens it again.
        var status = balance.seen() == null
                ? credit.status()
                : db.get($.Invoice, credit.id()).status();
        if (status != Invoice.Status.OPEN || owed.signum() <= 0) {
            return "the credit note " + credit.id()
                    + " has been offset against its invoice, or refunded under another id";
        }
        return refund.amount().compareTo(owed) == 0
                ? null
                : "the credit note " + credit.id() + " is for " + Amounts.text(whole, credit.currency()) + ", of which "
                        + owed.toPlainString() + " are owed after earlier refunds; refund that amount";
    }

    private static Status give(Refund refund, String intent, PaymentBalance balance) {
        var purpose = ScopedValue.where(CallAttempt.PURPOSE, "refund:" + refund.id());
        try {
            var given = balance.references()
                    .map(seen -> purpose.where(CallAttempt.ACCOUNTED, seen))
                    .orElse(purpose)
                    .call(() -> api.stripe.refund(intent, refund.amount()));
            var status = RefundBookings.status(given.status());
            var noted = note(refund, status, given.id(), RefundBookings.reason(given.status(), null));
            if (status == Status.DUE) {
                send($.Refund.pending, noted);
            }
            return status;
        } catch (KontorException e) {
            if (!Charging.NO_PROVIDER.contains(e.code()) && !Charging.REFUSED.contains(e.code())) {
                throw e;
            }
            var status = Charging.REFUSED.contains(e.code()) ? Status.REFUSED : Status.DUE;
            return note(refund, status, null, e.toString()).status();
        }
    }

    /** Polls a pending refund, and returns whether the provider has now decided it. */
    static boolean look(Refund pending) {
        var standing = api.stripe.refundStatus(Objects.requireNonNull(pending.reference()));
        var status = RefundBookings.status(standing.status());
        var refund = PaymentProgress.unlessPurged($.Refund, pending.id()).orElse(null);
        if (refund == null
                || refund.status() != Status.DUE
                || !Objects.equals(refund.reference(), pending.reference())) {
            return true;
        }
        if (status != Status.DUE && BALANCES.applies()) {
            RefundBookings.decide(refund, standing.status(), standing.error());
        } else if (status != Status.DUE) {
            note(refund, status, pending.reference(), RefundBookings.reason(standing.status(), standing.error()));
        }
        if (status == Status.SUCCEEDED) {
            paidOut(creditNote(refund));
        }
        // Other credit notes may have waited for this refund.
        if (status != Status.DUE && BALANCES.applies()) {
            db.find($.Payment, refund.order())
                    .filter(payment -> payment.invoice() != null)
                    .ifPresent(PaymentBalance::current);
        }
        return status != Status.DUE;
    }

    private static Refund note(Refund refund, Status status, @Nullable String reference, @Nullable String error) {
        return db.update(
                $.Refund,
                refund.id(),
                $.Refund.status.to(status),
                reference == null ? $.Refund.reference.clear() : $.Refund.reference.to(reference),
                RefundBookings.error(error));
    }
}
