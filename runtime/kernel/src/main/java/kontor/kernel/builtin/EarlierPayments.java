package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kontor.sdk.Db;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.spi.Code;

/**
 * Finds the payments of an invoice or order by their fields, because an imported one may have any id. A payment that a dispute has taken
 * back is set aside, so that its invoice can be collected again.
 */
final class EarlierPayments {
    private static final int LOOKS = 4;

    private EarlierPayments() {}

    /** Returns the payments for the same invoice or order that have other ids. */
    static List<Payment> besides(Payment wanted) {
        var same = wanted.invoice() instanceof String invoice
                ? ofInvoice(invoice)
                : db.list($.Payment, where($.Payment.order.is(wanted.id())));
        return same.stream().filter(other -> !other.id().equals(wanted.id())).toList();
    }

    private static List<Payment> ofInvoice(String invoice) {
        return db.list($.Payment, where($.Payment.invoice.is(invoice)));
    }

    /** Returns another valid invoice of the same account and period that is paid or being paid. An import or a write can make one. */
    static Optional<Invoice> paidTwin(Invoice invoice, List<Invoice> ofPeriod) {
        // Asking the other's link could wait for a run that waits for this one.
        return ofPeriod.stream()
                .filter(other -> !other.id().equals(invoice.id())
                        && other.status() != Invoice.Status.VOID
                        && other.amountAfterCredits().signum() > 0
                        && BALANCES.applies())
                .filter(other -> other.status() == Invoice.Status.PAID
                        || ofInvoice(other.id()).stream()
                                .anyMatch(payment ->
                                        PaymentProgress.mayBeTaken(payment) && !PaymentProgress.isReplaced(payment)))
                .findFirst();
    }

    static Optional<Invoice> paidTwin(Invoice invoice) {
        return invoice.period() != null && BALANCES.applies() ? paidTwin(invoice, ofPeriod(invoice)) : Optional.empty();
    }

    /**
     * Looks for a twin again, once a payment is stored as due. Two charges that began together then see each other, and the one with the
     * smaller id gives the other time to withdraw.
     */
    static Optional<KontorException> overtaken(Payment due) {
        if (!(due.invoice() instanceof String id) || due.amount().signum() == 0 || !BALANCES.applies()) {
            return Optional.empty();
        }
        for (int look = 1; ; look++) {
            var twin = db.find($.Invoice, id).flatMap(EarlierPayments::paidTwin);
            if (look == LOOKS
                    || twin.filter(other -> other.status() != Invoice.Status.PAID
                                    && other.id().compareTo(id) > 0)
                            .isEmpty()) {
                return twin.map(other -> periodPaid(id, other));
            }
            sleep(seconds(1));
        }
    }

    static KontorException periodPaid(String invoice, Invoice twin) {
        return new KontorException(
                Code.PERIOD_PAID,
                "the invoice " + invoice + " is not collected, because " + twin.id()
                        + " is for the same account and period, and is paid or being paid; void one of them");
    }

    static List<Invoice> ofPeriod(Invoice invoice) {
        return db.list(
                $.Invoice,
                where(
                        $.Invoice.account.is(invoice.account()),
                        $.Invoice.period.is(Objects.requireNonNull(invoice.period()))));
    }

    /** Returns the payment that has succeeded or is pending: the row with the wanted id, or else another. */
    static Optional<Payment> settled(Payment wanted, Optional<Payment> own) {
        if (own.filter(PaymentProgress::isSettled).isPresent() || !BALANCES.applies()) {
            return own.filter(PaymentProgress::isSettled);
        }
        var others = imported(wanted);
        if (others.size() > 1) {
            throw refuse(
                    wanted.id() + " has the payments "
                            + others.stream().map(Payment::id).toList()
                            + ", and is not collected again; if they cover it, mark it as paid, and otherwise bill the rest under another id");
        }
        return others.stream().findFirst();
    }

    /** Returns those with other ids that have succeeded or are pending, and still count. */
    static List<Payment> imported(Payment wanted) {
        return besides(wanted).stream()
                .filter(other -> PaymentProgress.isSettled(other) && !PaymentProgress.isReplaced(other))
                .toList();
    }

    /**
     * Returns whether a payment that has succeeded pays its invoice. If not, it has been set aside, and the invoice can be collected. Refused
     * if neither holds.
     */
    static boolean pays(Payment payment, Invoice invoice) {
        var isOpen = invoice.status() == Invoice.Status.OPEN;
        var balance = isOpen ? PaymentBalance.current(payment) : PaymentBalance.inBooks(payment);
        var isLost = balance.has(PaymentDispute.Status.LOST);
        if (invoice.status() == Invoice.Status.VOID || (!isOpen && !isLost)) {
            return true;
        }
        if (isOpen && isLost && balance.left(null).signum() <= 0) {
            requireCredited(balance, invoice);
            setAside(balance, invoice);
            return false;
        }
        var missing = invoice.amountAfterCredits().subtract(balance.kept());
        if (missing.signum() > 0) {
            throw isLost
                    ? takenBack(balance, missing)
                    : refuse(
                            "the payment " + payment.id()
                                    + " has been refunded, and does not pay this invoice; void this invoice, and create another");
        }
        if (isOpen && balance.disputes().stream().anyMatch(EarlierPayments::holdsMoney)) {
            throw refuse(
                    "the payment " + payment.id()
                            + " is disputed, so it is not known whether it pays this invoice; ask again when the dispute is closed");
        }
        return true;
    }

    // Collecting the whole invoice would take back a refund that has no credit note.
    private static void requireCredited(PaymentBalance balance, Invoice invoice) {
        var uncredited = balance.disputes().stream()
                .filter(dispute -> dispute.status() == PaymentDispute.Status.LOST)
                .map(PaymentDispute::amount)
                .reduce(invoice.amountAfterCredits(), BigDecimal::subtract);
        if (uncredited.signum() > 0) {
            throw refuse(Amounts.text(uncredited, invoice.currency()) + " of the invoice " + invoice.id()
                    + " were refunded before its dispute; send Invoice.credit for that amount, and ask again");
        }
    }

    private static boolean holdsMoney(PaymentDispute dispute) {
        return dispute.status() == PaymentDispute.Status.OPEN && dispute.stage() != PaymentDispute.Stage.INQUIRY;
    }

    private static RuntimeException takenBack(PaymentBalance balance, BigDecimal missing) {
        var payment = balance.payment();
        return refuse("a lost dispute has taken " + Amounts.text(missing, payment.currency()) + " of the payment "
                + payment.id() + " back; "
                + (balance.left(null).signum() <= 0
                        ? "to collect the invoice again, set its status to open and ask again"
                        : "leave this invoice paid, and create another for that amount"));
    }

    /** Refuses to report an order as paid whose money a dispute has taken. Its id is what makes a repeated request harmless. */
    static void requireUndisputed(PaymentBalance balance) {
        if (balance.has(PaymentDispute.Status.LOST)) {
            throw refuse("a lost dispute has taken the payment "
                    + balance.payment().id() + " back; to collect the money again, give the order another id");
        }
    }

    private static void setAside(PaymentBalance balance, Invoice invoice) {
        var old = balance.payment();
        if (!old.id().equals(invoice.id())) {
            db.atomically(tx -> {
                tx.update($.Payment, old.id(), $.Payment.error.to(PaymentProgress.REPLACED));
                moveRefunds(balance, old.id(), tx);
            });
            return;
        }
        try {
            db.atomically(tx -> move(balance, invoice, tx));
        } catch (Db.TransactionRefusedException _) {
            // Another run was faster. The caller reads the payment again, and claims it only if it is free.
        }
    }

    private static void move(PaymentBalance balance, Invoice invoice, Db.Transaction tx) {
        var old = balance.payment();
        var intent = Objects.requireNonNull(old.intent());
        tx.require($.Payment, old.id(), where($.Payment.intent.is(intent)));
        tx.create(
                $.Payment,
                new Payment(
                        intent,
                        invoice.account(),
                        invoice.id(),
                        null,
                        old.amount(),
                        old.status(),
                        intent,
                        PaymentProgress.REPLACED,
                        old.currency()));
        tx.update(
                $.Payment,
                old.id(),
                $.Payment.status.to(Payment.Status.DECLINED),
                $.Payment.intent.clear(),
                $.Payment.error.to("a lost dispute has taken " + intent + " back"));
        moveRefunds(balance, intent, tx);
    }

    private static void moveRefunds(PaymentBalance balance, String payment, Db.Transaction tx) {
        balance.rows().stream()
                .filter(PaymentProgress::isSettled)
                .forEach(refund -> tx.update($.Refund, refund.id(), $.Refund.order.to(payment)));
    }
}
