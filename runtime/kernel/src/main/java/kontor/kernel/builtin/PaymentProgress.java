package kontor.kernel.builtin;

import static kontor.sdk.Do.send;

import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.Payment;

/** Tells a rule that does not collect a payment how far it has come. */
final class PaymentProgress {
    private PaymentProgress() {}

    /** Lets its checkout link find that it has been paid, or stop asking for what is not owed. */
    static Payment current(Payment payment) {
        return payment.link() == null || payment.status() == Payment.Status.SUCCEEDED
                ? payment
                : send($.CheckoutLink.advance, Advance.of(payment.id(), Reason.LOOK))
                        .payment();
    }

    /** Whether it has succeeded, is pending at the provider, or is in flight. */
    static boolean mayBeTaken(Payment payment) {
        return payment.status() == Payment.Status.SUCCEEDED
                || (payment.status() == Payment.Status.DUE && (payment.intent() != null || payment.error() == null));
    }
}
