package kontor.kernel.builtin;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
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
        var notes = new CreditNotes(invoice, db.list($.Invoice, where($.Invoice.corrects.is(invoice.id()))));
        // An earlier run may have been cancelled between its note and this sum.
        if (notes.amountLeft().compareTo(invoice.amountAfterCredits()) != 0) {
            leave(invoice, notes.amountLeft());
        }
        var draft = notes.next(newId(), wanted, LocalDate.ofInstant(now(), ZoneOffset.UTC));
        var note = Numbering.store(draft, wanted.series() == null ? invoice.series() : wanted.series());
        var credited = leave(invoice, notes.amountLeft().add(note.amount()));
        var charged = db.find($.Payment, invoice.id()).map(Crediting::current).filter(Crediting::mayBeTaken);
        boolean owesRefund = charged.map(payment ->
                        payment.amount().subtract(Charging.refunded(payment)).compareTo(credited.amountAfterCredits())
                                > 0)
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

    private static Invoice leave(Invoice invoice, BigDecimal left) {
        return db.update(
                $.Invoice, invoice.id(), $.Invoice.credited.to(invoice.amount().subtract(left)));
    }

    // A checkout link stops asking for the earlier amount, or finds that it has been paid.
    static Payment current(Payment payment) {
        return payment.link() == null || payment.status() == Payment.Status.SUCCEEDED
                ? payment
                : send($.CheckoutLink.advance, Advance.of(payment.id(), Reason.LOOK))
                        .payment();
    }

    static boolean mayBeTaken(Payment payment) {
        return Charging.settled(payment) || Charging.isInFlight(payment);
    }
}
