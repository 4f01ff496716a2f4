package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a period from being collected again while money for a void or deleted invoice of it has not gone back. The void itself is not
 * refused: a write sees only its own entity, and the money may arrive or be refunded afterwards.
 */
final class VoidInvoices {
    private VoidInvoices() {}

    /** Whether an invoice is void by now; false in a run of an earlier release that has not read it at this point. */
    static boolean isVoid(String id) {
        return Run.current().mayFind()
                && db.find($.Invoice, id)
                        .filter(invoice -> invoice.status() == Invoice.Status.VOID)
                        .isPresent();
    }

    /** Refuses to collect an invoice that replaces one whose money the business still has, or may get. */
    static void requireRepaid(Invoice invoice) {
        // The read in isVoid tells the replays of newer runs from those of an earlier release.
        if (invoice.period() == null
                || invoice.amountAfterCredits().signum() == 0
                || !Run.current().mayFind()
                || isVoid(invoice.id())) {
            return;
        }
        for (var id : others(invoice)) {
            var other = db.find($.Invoice, id).orElse(null);
            // What is owed for a credited invoice stays in the books as an open credit note.
            var paid = other == null || other.status() == Invoice.Status.VOID ? paid(id, other) : null;
            if (paid != null) {
                // A rule cannot wait for Refund.process, so a refund counts while it is under way.
                var held = paidBesides(paid, other)
                        .add(PaymentBalance.current(paid).left(null));
                if (held.signum() > 0) {
                    throw refusal(invoice, paid, held);
                }
            }
        }
    }

    // Only its payment is left of a deleted invoice, and an imported one may have any id.
    private static TreeSet<String> others(Invoice invoice) {
        var first = invoice.account() + ":" + invoice.period();
        var ids = new TreeSet<String>();
        db.list($.Payment, where($.Payment.account.is(invoice.account()), $.Payment.invoice.startsWith(first))).stream()
                .map(Payment::id)
                .filter(id -> id.matches(Pattern.quote(first) + "(~\\d+)?"))
                .forEach(ids::add);
        var ofPeriod = EarlierPayments.ofPeriod(invoice);
        ofPeriod.stream().filter(other -> other.status() == Invoice.Status.VOID).forEach(other -> ids.add(other.id()));
        if (EarlierPayments.paidTwin(invoice, ofPeriod).orElse(null) instanceof Invoice twin) {
            throw EarlierPayments.periodPaid(invoice.id(), twin);
        }
        ids.remove(invoice.id());
        return ids;
    }

    /** Returns what was or may yet be paid for an invoice. Money that came outside Stripe has no intent. */
    private static @Nullable Payment paid(String id, @Nullable Invoice invoice) {
        return db.find($.Payment, id)
                .filter(payment -> payment.order() == null)
                .map(PaymentProgress::current)
                .filter(PaymentProgress::mayBeTaken)
                .or(() -> invoice != null && BALANCES.applies()
                        ? EarlierPayments.imported(PaymentProgress.wanted(invoice)).stream()
                                .findFirst()
                        : Optional.empty())
                .orElse(
                        invoice != null && Boolean.TRUE.equals(invoice.paidBeforeVoid())
                                ? new Payment(
                                        id,
                                        invoice.account(),
                                        id,
                                        null,
                                        invoice.amount(),
                                        Payment.Status.SUCCEEDED,
                                        null,
                                        null,
                                        invoice.currency())
                                : null);
    }

    // A link's money is unexpected if the invoice had already been paid in another way.
    private static BigDecimal paidBesides(Payment payment, @Nullable Invoice invoice) {
        return invoice != null
                        && Boolean.TRUE.equals(invoice.paidBeforeVoid())
                        && payment.link() != null
                        && !isPaidByLink(payment.id())
                ? invoice.amount()
                : BigDecimal.ZERO;
    }

    // The link may have expired.
    private static boolean isPaidByLink(String id) {
        return BALANCES.applies()
                ? db.find($.CheckoutLink, id).map(CheckoutLink::isPaid).orElse(true)
                : db.get($.CheckoutLink, id).isPaid();
    }

    private static KontorException refusal(Invoice invoice, Payment paid, BigDecimal held) {
        var isDue = paid.status() == Payment.Status.DUE;
        var remedy = isDue
                ? "wait for that payment, and refund it if it succeeds"
                : (paid.intent() == null ? "give it back" : "send Refund.process, or give it back in another way")
                        + " and store a succeeded Refund with the order " + paid.id();
        return new KontorException(
                Code.PERIOD_PAID,
                "the invoice " + invoice.id() + " is not collected, because " + Amounts.text(held, paid.currency())
                        + (isDue ? " may still arrive" : " have been paid") + " for " + paid.id()
                        + ", a void or deleted invoice of the same period; " + remedy
                        + ". Then ask again. If that money is to pay this invoice, set its status to paid instead");
    }
}
