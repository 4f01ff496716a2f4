package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.util.Objects;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.Standing;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Payment.Status;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/** Stores and reports what Stripe has decided about a payment. */
final class PaymentOutcomes {
    private PaymentOutcomes() {}

    /** Polls a pending payment, and returns whether it needs no further poll. */
    static boolean look(Payment pending) {
        return pending.link() != null
                || book(pending, api.stripe.paymentStatus(Objects.requireNonNull(pending.intent())));
    }

    /** Does the same for any payment. One about which Stripe cannot be asked, as after an import with a typo, stays due and says why. */
    static boolean poll(Payment payment) {
        if (payment.status() != Status.DUE || payment.link() != null || !(payment.intent() instanceof String intent)) {
            return true;
        }
        try {
            return StripeReads.read("paymentStatus", intent, Standing.class)
                    .map(standing -> book(payment, standing))
                    .orElse(false);
        } catch (KontorException e) {
            if (Code.STRIPE_REFUSED.is(e.code())) {
                var isPending = where($.Payment.status.is(Status.DUE), $.Payment.intent.is(intent));
                db.tryUpdate($.Payment, payment.id(), isPending, $.Payment.error.to(e.toString()));
                return false;
            }
            throw e;
        }
    }

    private static boolean book(Payment pending, Standing standing) {
        var intent = Objects.requireNonNull(pending.intent());
        var payment = PaymentProgress.unlessPurged($.Payment, pending.id()).orElse(null);
        if (payment == null
                || payment.status() != Status.DUE
                || payment.link() != null
                || !intent.equals(payment.intent())) {
            return true;
        }
        var outcome = answered(payment, intent, standing.status(), standing.error(), standing.declineCode());
        if (outcome.status() == Status.DUE) {
            return false;
        }
        if (noteOnce(payment, outcome, intent)
                && outcome.status() == Status.SUCCEEDED
                && payment.invoice() instanceof String id) {
            // An imported payment may be an instalment.
            db.find($.Invoice, id)
                    .filter(invoice -> invoice.status() == Invoice.Status.OPEN
                            && (payment.id().equals(id) || covers(payment, invoice)))
                    .ifPresent(_ -> markPaid(id));
        }
        return true;
    }

    /** Returns false if another poll was faster, or a link has taken the payment over. */
    private static boolean noteOnce(Payment before, Payment outcome, String intent) {
        if (!BALANCES.applies()) {
            note(before, outcome);
            return true;
        }
        var isPending = where($.Payment.status.is(Status.DUE), $.Payment.intent.is(intent), $.Payment.link.missing());
        var noted = db.tryUpdate(
                $.Payment,
                before.id(),
                isPending,
                $.Payment.status.to(outcome.status()),
                errorOf(outcome),
                declineCodeOf(outcome));
        noted.ifPresent(PaymentOutcomes::announceUnlessVoid);
        return noted.isPresent();
    }

    static Payment report(Payment outcome) {
        return send($.CheckoutLink.advance, Advance.of(outcome, Reason.CHARGED)).payment();
    }

    static void markPaid(String invoice) {
        try {
            db.update($.Invoice, invoice, $.Invoice.status.to(Invoice.Status.PAID));
        } catch (KontorException e) {
            if (Code.INVOICE_PROTECTED.is(e.code())) {
                throw voidedMeanwhile(invoice);
            }
            throw e;
        }
    }

    static RuntimeException voidedMeanwhile(String invoice) {
        return refuse("the invoice " + invoice
                + " was voided while it was being charged, and its payment has succeeded; refund it");
    }

    static boolean covers(Payment payment, Invoice invoice) {
        return payment.order() == null
                && Amounts.isSame(payment.currency(), invoice.currency())
                && payment.amount().compareTo(Amounts.round(invoice.amount(), invoice.currency())) <= 0
                && payment.amount().compareTo(Amounts.round(invoice.amountAfterCredits(), invoice.currency())) >= 0;
    }

    /** Returns a payment with the provider's word on its intent. */
    static Payment answered(
            Payment payment, String intent, String word, @Nullable String error, @Nullable String declineCode) {
        var status = status(word);
        return with(
                payment,
                status,
                intent,
                status == Status.SUCCEEDED ? null : Objects.requireNonNullElse(error, word),
                status == Status.DECLINED ? declineCode : null);
    }

    static Payment with(
            Payment payment,
            Status status,
            @Nullable String intent,
            @Nullable String error,
            @Nullable String declineCode) {
        return new Payment(
                payment.id(),
                payment.account(),
                payment.invoice(),
                payment.order(),
                payment.amount(),
                status,
                intent,
                error,
                payment.currency(),
                declineCode,
                payment.link());
    }

    static Status status(String word) {
        return switch (word) {
            case "succeeded" -> Status.SUCCEEDED;
            case "processing", "requires_capture" -> Status.DUE;
            default -> Status.DECLINED;
        };
    }

    static Payment note(Payment before, Payment outcome) {
        var status = $.Payment.status.to(outcome.status());
        var intent = outcome.intent() == null ? $.Payment.intent.clear() : $.Payment.intent.to(outcome.intent());
        // The first form is the step that runs without decline codes have recorded.
        var noted = Objects.equals(before.declineCode(), outcome.declineCode())
                ? db.update($.Payment, before.id(), status, intent, errorOf(outcome))
                : db.update($.Payment, before.id(), status, intent, errorOf(outcome), declineCodeOf(outcome));
        if (noted.link() != null) {
            // The link may have read a decline from the row already, and must not take it for that of a later charge.
            return PaymentProgress.isSettled(outcome) ? report(outcome) : PaymentProgress.current(noted);
        }
        announceUnlessVoid(noted);
        return noted;
    }

    private static Change<Payment> errorOf(Payment outcome) {
        return outcome.error() == null ? $.Payment.error.clear() : $.Payment.error.to(outcome.error());
    }

    private static Change<Payment> declineCodeOf(Payment outcome) {
        return outcome.declineCode() == null
                ? $.Payment.declineCode.clear()
                : $.Payment.declineCode.to(outcome.declineCode());
    }

    private static void announceUnlessVoid(Payment noted) {
        if (noted.status() == Status.SUCCEEDED
                && noted.intent() != null
                && noted.invoice() instanceof String invoice
                && VoidInvoices.isVoid(invoice)) {
            send(
                    $.Payment.unexpected,
                    new Payment.Unexpected(noted.id(), invoice, noted.account(), noted.amount(), noted.currency()));
        } else {
            announce(noted);
        }
    }

    static void announce(Payment payment) {
        switch (payment.status()) {
            case SUCCEEDED -> send($.Payment.succeeded, payment);
            case DECLINED -> send($.Payment.failed, payment);
            case DUE -> {
                if (payment.intent() != null) {
                    send($.Payment.pending, payment);
                } else if (payment.isRefused()) {
                    send($.Payment.refused, payment);
                }
            }
        }
    }
}
