package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.util.Objects;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Instructions;
import kontor.sdk.builtin.CheckoutLink.Purpose;
import kontor.sdk.builtin.CheckoutLink.Status;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import org.jspecify.annotations.Nullable;

/** Books the money of a checkout link. Once a payment names its link, only this class decides its status and sends its events. */
final class LinkPayment {
    /** The error of a payment that nobody has tried yet. Without an error, it would count as in flight. */
    static final String WAITING = "the customer has been asked to pay";

    private static final String INSTRUCTED = "the customer has been told how to pay";

    private final LinkState link;
    private @Nullable Payment stored;

    LinkPayment(LinkState link) {
        this.link = link;
    }

    /** Reads the payment, and takes it over if it does not name the link yet. */
    void load() {
        if (link.payment == null) {
            return;
        }
        var row = db.find($.Payment, link.id).orElse(null);
        if (row == null && db.tryCreate($.Payment, link.payment())) {
            row = link.payment();
        } else if (row == null || row.link() == null) {
            // A charge that is in flight sees this when it writes its outcome.
            row = db.update($.Payment, link.id, $.Payment.link.to(link.id));
            link.payment = row;
        } else if (link.hasMoney()
                && link.payment().intent() instanceof String intent
                && !intent.equals(row.intent())
                && hasOwnRow(intent)) {
            // A dispute has taken the money back, and the invoice is owed again.
            link.booked.add(intent);
            link.payment = row;
            link.status = Status.CANCELLED;
            link.abandoned = true;
        } else if (!Charging.isInFlight(row) && !INSTRUCTED.equals(row.error())) {
            // Such a charge has written it, or an operator.
            charged(row, true);
        }
        stored = row;
    }

    private static boolean hasOwnRow(String intent) {
        return BALANCES.applies() && db.find($.Payment, intent).isPresent();
    }

    /** Waits for a customer who has been told how to pay. Nothing else collects the money meanwhile. */
    void instruct(Instructions instructions) {
        link.instructions = instructions;
        if (link.payment != null && !link.savesOnly()) {
            link.payment =
                    PaymentOutcomes.with(link.payment(), Payment.Status.DUE, instructions.intent(), INSTRUCTED, null);
        }
    }

    /** Stops waiting for the customer's part in an intent. Its money, if any comes, is booked like that of a new one. */
    void release(String intent) {
        if (link.instructions != null && link.instructions.intent().equals(intent)) {
            link.instructions = null;
        }
        if (link.payment instanceof Payment pending
                && pending.status() == Payment.Status.DUE
                && intent.equals(pending.intent())) {
            link.payment = waiting(pending);
        }
    }

    /** Completes a payment of nothing, now that its payment method is saved. */
    void saved() {
        if (!PaymentProgress.mayBeTaken(link.payment()) && !link.abandoned) {
            set(PaymentOutcomes.with(link.payment(), Payment.Status.SUCCEEDED, null, null, null), true);
        }
    }

    /** Books the outcome of a charge without the payment page. */
    void charged(Payment outcome, boolean reportsDecline) {
        var isOld = outcome.status() == Payment.Status.DECLINED && link.booked.contains(outcome.intent());
        if (link.isCharging() && !isOld) {
            // A charge that began before the link may have lowered the amount for a credit note.
            link.payment = waiting(outcome);
            set(outcome, reportsDecline);
        } else if (PaymentProgress.isSettled(outcome)) {
            found(outcome);
        }
    }

    /** Books what Stripe shows about an intent, however often it is seen. */
    void found(Payment outcome) {
        var payment = link.payment();
        var isKnown = Objects.equals(payment.intent(), outcome.intent());
        if (link.booked.contains(outcome.intent())
                || (isKnown && (link.hasMoney() || payment.status() == outcome.status()))) {
            return;
        }
        // A link that has expired from the store has forgotten what it had booked.
        if (!isKnown
                && outcome.status() == Payment.Status.SUCCEEDED
                && outcome.intent() instanceof String intent
                && hasOwnRow(intent)) {
            link.booked.add(intent);
            return;
        }
        if (isKnown || (!PaymentProgress.isSettled(payment) && Charging.isSameAmount(payment, outcome))) {
            set(outcome, !link.abandoned);
            if (outcome.status() == Payment.Status.DECLINED) {
                link.ending = Status.FAILED;
            }
        } else if (outcome.status() == Payment.Status.SUCCEEDED && outcome.intent() instanceof String intent) {
            surplus(outcome, intent);
        }
        if (outcome.status() != Payment.Status.DUE && outcome.intent() != null) {
            link.booked.add(outcome.intent());
        }
    }

    private void set(Payment outcome, boolean reportsDecline) {
        var payment = PaymentOutcomes.with(
                link.payment(), outcome.status(), outcome.intent(), outcome.error(), outcome.declineCode());
        link.payment = payment;
        if (link.hasMoney() && link.purpose == Purpose.INVOICE) {
            if (payment.intent() instanceof String intent && isForOtherTerms(payment)) {
                surplus(payment, intent);
                link.payment = waiting(payment);
                return;
            }
            // An open invoice is owed even if its link is closed.
            link.abandoned = !payInvoice(payment) && payment.intent() != null;
        }
        if (link.hasMoney() && link.abandoned) {
            link.ending = Status.CANCELLED;
            unexpected(payment);
        } else if (reportsDecline || payment.status() != Payment.Status.DECLINED) {
            link.events.add(() -> PaymentOutcomes.announce(payment));
        }
    }

    // An invoice without a number can be edited, or deleted and created again, while its page is open.
    private boolean isForOtherTerms(Payment payment) {
        return db.find($.Invoice, link.id)
                .filter(invoice -> invoice.status() == Invoice.Status.OPEN)
                .filter(invoice -> !PaymentOutcomes.covers(payment, invoice)
                        || !invoice.account().equalsIgnoreCase(payment.account())
                        || EarlierPayments.paidTwin(invoice)
                                .filter(twin -> twin.status() == Invoice.Status.PAID)
                                .isPresent())
                .isPresent();
    }

    private boolean payInvoice(Payment payment) {
        var paid = markPaid(link.id);
        // A credit note that was issued during a failed debit has now been offset, unless another is just being issued.
        if (paid != null && paid.credited() != null && paid.amountAfterCredits().compareTo(payment.amount()) == 0) {
            var notes = db.list($.Invoice, where($.Invoice.corrects.is(link.id)));
            if (new CreditNotes(paid, notes).amountLeft().compareTo(payment.amount()) == 0) {
                notes.forEach(note -> markPaid(note.id()));
            }
        }
        return paid != null;
    }

    private static @Nullable Invoice markPaid(String invoice) {
        return db.tryUpdate(
                        $.Invoice,
                        invoice,
                        where($.Invoice.status.is(Invoice.Status.OPEN)),
                        $.Invoice.status.to(Invoice.Status.PAID))
                .orElse(null);
    }

    /** Stores money that the link's own payment cannot hold. */
    private void surplus(Payment outcome, String intent) {
        var surplus = new Payment(
                intent, link.account, null, null, outcome.amount(), outcome.status(), intent, null, outcome.currency());
        link.booked.add(intent);
        if (db.tryCreate($.Payment, surplus)) {
            unexpected(surplus);
        }
    }

    private void unexpected(Payment payment) {
        var event =
                new Payment.Unexpected(payment.id(), link.id, payment.account(), payment.amount(), payment.currency());
        link.events.add(() -> send($.Payment.unexpected, event));
        if (Boolean.TRUE.equals(link.page.refundLateMoney())) {
            link.events.add(() -> send($.Refund.process, event.refund()));
        }
    }

    /** Gives the payment the payer and amount of another. No money may be on its way. */
    void askFor(Payment wanted) {
        if (!wanted.account().equalsIgnoreCase(link.account)) {
            link.customer = null;
            link.token = null;
            link.url = null;
        }
        link.account = wanted.account();
        link.currency = wanted.currency();
        link.payment = waiting(wanted);
    }

    static Payment waiting(Payment wanted) {
        return new Payment(
                wanted.id(),
                wanted.account(),
                wanted.invoice(),
                wanted.order(),
                wanted.amount(),
                Payment.Status.DUE,
                null,
                WAITING,
                wanted.currency(),
                null,
                wanted.id());
    }

    void save() {
        if (link.payment == null) {
            return;
        }
        if (link.status.isClosed() && WAITING.equals(link.payment().error())) {
            link.payment = PaymentOutcomes.with(
                    link.payment(), Payment.Status.DECLINED, null, "the customer has not paid", null);
        }
        if (!link.payment().equals(stored)) {
            db.upsert($.Payment, link.payment());
            stored = link.payment;
        }
    }
}
