package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.now;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.Payment;

/** Lets a payment go on whose checkout link has expired from the store, or was purged. Only a closed link can have gone. */
final class ExpiredLinks {
    private ExpiredLinks() {}

    /** Returns the link of a change that is no request. */
    static CheckoutLink get(Advance step) {
        try {
            return db.get($.CheckoutLink, step.id());
        } catch (KontorException e) {
            boolean isForPayment =
                    step.reason() != Reason.POLL && step.reason() != Reason.VISIT && step.reason() != Reason.CANCEL;
            if (isForPayment && PaymentProgress.isGone(e)) {
                return rebuilt(step.id()).orElseThrow(() -> e);
            }
            throw e;
        }
    }

    /** Returns the closed link that a payment names. */
    static Optional<CheckoutLink> rebuilt(String id) {
        return BALANCES.applies()
                ? db.find($.Payment, id)
                        .filter(payment -> payment.link() != null)
                        .map(ExpiredLinks::closed)
                : Optional.empty();
    }

    private static CheckoutLink closed(Payment payment) {
        var isPaid = payment.status() == Payment.Status.SUCCEEDED;
        var booked = payment.status() == Payment.Status.DUE
                ? List.<String>of()
                : Stream.ofNullable(payment.intent()).toList();
        var isInvoice = payment.invoice() != null;
        return new CheckoutLink(
                payment.id(),
                isInvoice ? CheckoutLink.Purpose.INVOICE : CheckoutLink.Purpose.ORDER,
                payment.account(),
                payment.amount(),
                payment.currency(),
                isPaid ? CheckoutLink.Status.PAID : CheckoutLink.Status.EXPIRED,
                null,
                null,
                now(),
                payment.intent(),
                payment.declineCode(),
                new CheckoutLink.Page(
                        isInvoice
                                ? db.find($.Invoice, payment.id())
                                        .map(PaymentTexts::ofInvoice)
                                        .orElse("")
                                : PaymentTexts.ofOrder(payment.id(), null),
                        false,
                        null),
                new CheckoutLink.Progress(null, null, payment, booked, false, !isPaid, now(), null, null));
    }
}
