package kontor.kernel.builtin;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Noun;
import org.jspecify.annotations.Nullable;

/** Describes a payment that is wanted, and tells how far one has come. */
final class PaymentProgress {
    /** The error of a payment that no longer counts for its invoice. */
    static final String REPLACED = "a lost dispute has taken it back, and the invoice was collected again";

    /** Holds for a refund that may be asked for again. */
    static final Condition<Refund> FREE_REFUND = $.Refund.status
            .is(Refund.Status.REFUSED)
            .or($.Refund.status
                    .is(Refund.Status.DUE)
                    .and($.Refund.reference.missing())
                    .and($.Refund.error.exists()));

    private static final int DAYS = 90;

    private PaymentProgress() {}

    static Payment wanted(Invoice invoice) {
        return wanted(
                invoice.id(), invoice.account(), invoice.amountAfterCredits(), invoice.currency(), invoice.id(), null);
    }

    static Payment wanted(
            String id,
            String account,
            BigDecimal amount,
            @Nullable Currency currency,
            @Nullable String invoice,
            @Nullable String order) {
        return new Payment(
                id, account, invoice, order, Amounts.round(amount, currency), Payment.Status.DUE, null, null, currency);
    }

    /** Lets its checkout link find that it has been paid, or stop asking for what is not owed. */
    static Payment current(Payment payment) {
        return payment.link() == null || payment.status() == Payment.Status.SUCCEEDED
                ? payment
                : send($.CheckoutLink.advance, Advance.of(payment.id(), Reason.LOOK))
                        .payment();
    }

    /** Also waits while money is on its way through its link. */
    static Payment decided(Payment payment) {
        var seen = current(payment);
        for (int day = 0;
                day < DAYS && seen.link() != null && seen.status() == Payment.Status.DUE && mayBeTaken(seen);
                day++) {
            sleep(days(1));
            seen = current(seen);
        }
        return seen;
    }

    // Polls after an hour, then daily for three months: a bank takes weeks at most, but a person who has to act may
    // take longer.
    static void lookAgain(BooleanSupplier decided) {
        sleep(hours(1));
        for (int day = 0; day < DAYS && !decided.getAsBoolean(); day++) {
            sleep(days(1));
        }
    }

    /** Reads the row of a poll, which may have been decided and purged while the poll slept. Earlier releases have recorded a get. */
    static <E> Optional<E> unlessPurged(Noun<E> noun, String id) {
        try {
            return Optional.of(db.get(noun, id));
        } catch (KontorException e) {
            if (isGone(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static boolean isGone(KontorException e) {
        return Code.NO_ENTITY.is(e.code()) || Code.ENTITY_DELETED.is(e.code());
    }

    /** Whether a payment has succeeded, or is pending at the provider. */
    static boolean isSettled(Payment payment) {
        return payment.status() == Payment.Status.SUCCEEDED
                || (payment.status() == Payment.Status.DUE && payment.intent() != null);
    }

    /** Whether a refund has succeeded, or is pending at the provider. */
    static boolean isSettled(Refund refund) {
        return refund.status() == Refund.Status.SUCCEEDED
                || (refund.status() == Refund.Status.DUE && refund.reference() != null);
    }

    static boolean isReplaced(Payment payment) {
        return REPLACED.equals(payment.error());
    }

    /** Whether a refund has succeeded, is pending at the provider, or is in flight. */
    static boolean mayBeGiven(Refund refund) {
        return refund.status() == Refund.Status.SUCCEEDED
                || (refund.status() == Refund.Status.DUE && (refund.reference() != null || refund.error() == null));
    }

    /** Whether a payment has succeeded, is pending at the provider, or is in flight. */
    static boolean mayBeTaken(Payment payment) {
        return payment.status() == Payment.Status.SUCCEEDED
                || (payment.status() == Payment.Status.DUE && (payment.intent() != null || payment.error() == null));
    }
}
