package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;

/** Keeps an invoice and its credit notes in step with each other, and with the money that has gone back. */
final class CreditSettlement {
    private CreditSettlement() {}

    static List<Invoice> notesOf(String invoice) {
        return db.list($.Invoice, where($.Invoice.corrects.is(invoice)));
    }

    private static BigDecimal left(Invoice invoice, List<Invoice> notes) {
        return new CreditNotes(invoice, notes).amountLeft().min(invoice.amountAfterCredits());
    }

    /** Returns an open invoice with all its notes counted. An import may have brought them without their sum. */
    static Invoice withAllNotes(Invoice invoice) {
        if (invoice.status() != Invoice.Status.OPEN || !BALANCES.applies()) {
            return invoice;
        }
        var credited = invoice.amount().subtract(left(invoice, notesOf(invoice.id())));
        if (invoice.amount().subtract(credited).compareTo(invoice.amountAfterCredits()) == 0) {
            return invoice;
        }
        var isLess = $.Invoice.credited.missing().or($.Invoice.credited.below(credited));
        return db.tryUpdate(
                        $.Invoice,
                        invoice.id(),
                        where(isLess, $.Invoice.status.is(Invoice.Status.OPEN)),
                        $.Invoice.credited.to(credited))
                .orElseGet(() -> db.get($.Invoice, invoice.id()));
    }

    /**
     * Closes the notes once the customer has all that they give, and opens them again when money has come back.
     *
     * @param failed the ids of the refunds and disputes that have failed; a refund may have the id of its note
     */
    static void settle(Payment payment, BigDecimal kept, List<String> failed) {
        var invoice = Optional.ofNullable(payment.invoice())
                .flatMap(id -> db.find($.Invoice, id))
                .orElse(null);
        if (invoice == null || invoice.credited() == null) {
            return;
        }
        var notes = notesOf(invoice.id());
        var left = left(invoice, notes);
        // An instalment says nothing about the whole invoice.
        if (payment.amount().compareTo(left) < 0) {
            return;
        }
        var owed = kept.subtract(left);
        if (owed.signum() <= 0) {
            having(notes, Invoice.Status.OPEN).forEach(note -> set(note, Invoice.Status.PAID));
        } else if (!failed.isEmpty()) {
            reopen(notes, owed, failed);
        }
    }

    private static void reopen(List<Invoice> notes, BigDecimal owed, List<String> failed) {
        var missing = having(notes, Invoice.Status.OPEN).map(Invoice::amount).reduce(owed, BigDecimal::add);
        for (var note : having(notes, Invoice.Status.PAID)
                .sorted(Comparator.comparing(paid -> !failed.contains(paid.id())))
                .toList()) {
            if (missing.signum() > 0) {
                set(note, Invoice.Status.OPEN);
                missing = missing.add(note.amount());
            }
        }
    }

    private static Stream<Invoice> having(List<Invoice> notes, Invoice.Status status) {
        return notes.stream().filter(note -> note.status() == status);
    }

    private static void set(Invoice note, Invoice.Status status) {
        db.update($.Invoice, note.id(), $.Invoice.status.to(status));
    }
}
