package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.refuse;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;

/**
 * Issues a credit note. It is offset against its invoice if that has not been charged or has been refunded, and stays open for a refund otherwise.
 *
 * <p>A charge may run at the same time. This writes the invoice and then reads the payment, while {@link Charging} writes the payment and
 * then reads the invoice, so at least one of them sees the other.
 */
final class Crediting {
    private Crediting() {}

    static Invoice credit(Invoice.Credit wanted) {
        var invoice = db.get($.Invoice, wanted.invoice());
        if (invoice.status() == Invoice.Status.VOID || invoice.corrects() != null) {
            throw refuse(invoice.id() + " is " + (invoice.corrects() == null ? "void" : "a credit note")
                    + ", and cannot be credited; correct it with a new invoice");
        }
        var notes = new CreditNotes(invoice, CreditSettlement.notesOf(invoice.id()));
        // Before 0.5.0, a purge could delete a note of an invoice that stayed.
        boolean lacksNotes = notes.amountLeft().compareTo(invoice.amountAfterCredits()) > 0 && BALANCES.applies();
        var left = lacksNotes ? invoice.amountAfterCredits() : notes.amountLeft();
        // An earlier run may have been cancelled between its note and this sum.
        if (left.compareTo(invoice.amountAfterCredits()) != 0) {
            leave(invoice, left);
        }
        var draft = notes.next(newId(), wanted, LocalDate.ofInstant(now(), ZoneOffset.UTC));
        if (lacksNotes && left.add(draft.amount()).signum() < 0) {
            throw refuse("the invoice " + invoice.id() + " has " + Amounts.text(left, invoice.currency())
                    + " left to credit, after notes that are no longer stored; name items of at most that amount");
        }
        // Stripe is asked first, so that its outage leaves no note behind.
        var before = Optional.of(invoice)
                .filter(paid -> paid.status() == Invoice.Status.PAID && BALANCES.applies())
                .flatMap(Crediting::paymentOf)
                .map(PaymentBalance::current);
        var note = Numbering.store(draft, wanted.series() == null ? invoice.series() : wanted.series(), null);
        var credited = leave(invoice, left.add(note.amount()));
        boolean owesRefund = paymentOf(invoice)
                .map(payment -> before.filter(balance -> balance.payment().equals(payment))
                        .map(PaymentBalance::reread)
                        .orElseGet(() -> PaymentBalance.current(payment)))
                .map(balance -> balance.kept().compareTo(credited.amountAfterCredits()) > 0)
                .orElse(credited.status() != Invoice.Status.OPEN);
        if (owesRefund) {
            return note;
        }
        if (credited.status() == Invoice.Status.OPEN
                && credited.amountAfterCredits().signum() == 0) {
            db.update($.Invoice, invoice.id(), $.Invoice.status.to(Invoice.Status.PAID));
        }
        return db.update($.Invoice, note.id(), $.Invoice.status.to(Invoice.Status.PAID));
    }

    private static Optional<Payment> paymentOf(Invoice invoice) {
        return db.find($.Payment, invoice.id())
                .map(PaymentProgress::current)
                .filter(PaymentProgress::mayBeTaken)
                .or(() -> BALANCES.applies()
                        ? Optional.of(EarlierPayments.imported(PaymentProgress.wanted(invoice)))
                                .filter(all -> all.size() == 1)
                                .map(List::getFirst)
                        : Optional.empty());
    }

    private static Invoice leave(Invoice invoice, BigDecimal left) {
        return db.update(
                $.Invoice, invoice.id(), $.Invoice.credited.to(invoice.amount().subtract(left)));
    }
}
