package kontor.kernel.builtin;

import static kontor.sdk.Do.api;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import kontor.kernel.port.CallAttempt;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.PaymentIntent;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Payment.Status;
import kontor.sdk.builtin.Refund;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * Charges an invoice or an order once.
 *
 * <p>A payment is stored as {@code due} before its charge is sent. A due payment with neither an error nor an intent
 * belongs to a run whose charge may have reached the provider. Only that run may continue with it, because only its
 * step has the idempotency key under which the provider knows the charge.
 */
final class Charging {
    /** No provider is configured, or it rejects the credentials: no customer has been charged. */
    static final Set<String> NO_PROVIDER = Code.ids(Code.STRIPE_NOT_CONFIGURED, Code.STRIPE_KEY_REFUSED);
    /** The provider, or the connector's own validation, rejected the request. */
    static final Set<String> REFUSED = Code.ids(Code.INVALID_AMOUNT, Code.NO_STRIPE_CUSTOMER, Code.STRIPE_REFUSED);

    private Charging() {}

    /** Charges an invoice, unless it is already paid. */
    static Payment charge(String id) {
        var invoice = db.get($.Invoice, id);
        var known = db.find($.Payment, id);
        known.filter(Charging::settled).ifPresent(payment -> requireCovers(payment, invoice));
        if (invoice.amount().signum() < 0) {
            // The account is owed this. An event of a payment would thank or dun it.
            return known.orElseGet(() -> new Payment(
                    id,
                    invoice.account(),
                    id,
                    null,
                    Amounts.round(BigDecimal.ZERO, invoice.currency()),
                    Status.SUCCEEDED,
                    null,
                    null,
                    invoice.currency()));
        }
        var payment = known.filter(Charging::settled).orElseGet(() -> collect(invoice, known));
        if (payment.status() == Status.SUCCEEDED && invoice.status() == Invoice.Status.OPEN) {
            if (known.filter(Charging::settled).isPresent() && Run.current().mayFind()) {
                requireKept(payment, db.find($.Invoice, id).orElse(invoice));
            }
            markPaid(id);
        }
        return payment;
    }

    private static Payment collect(Invoice invoice, Optional<Payment> known) {
        var id = invoice.id();
        if (invoice.status() != Invoice.Status.OPEN) {
            throw refuse("the invoice " + id + " is " + word(invoice.status()) + ", and is not charged");
        }
        var payment =
                due(known, wanted(id, invoice.account(), invoice.amountAfterCredits(), invoice.currency(), id, null));
        // See Crediting for the order of these steps.
        var current = Run.current().mayFind() ? db.find($.Invoice, id).orElse(invoice) : invoice;
        if (current.amountAfterCredits().compareTo(invoice.amountAfterCredits()) < 0) {
            payment = db.update($.Payment, id, $.Payment.amount.to(current.amountAfterCredits()));
        }
        return take(payment, "Invoice " + Objects.requireNonNullElse(invoice.reference(), id));
    }

    private static void markPaid(String invoice) {
        try {
            db.update($.Invoice, invoice, $.Invoice.status.to(Invoice.Status.PAID));
        } catch (KontorException e) {
            if (Code.INVOICE_PROTECTED.is(e.code())) {
                throw refuse("the invoice " + invoice
                        + " was voided while it was being charged, and its payment has succeeded; refund it");
            }
            throw e;
        }
    }

    // The id may have been that of an order, or of an invoice that was deleted or edited.
    private static void requireCovers(Payment payment, Invoice invoice) {
        if (payment.order() != null
                || !Amounts.isSame(payment.currency(), invoice.currency())
                || payment.amount().compareTo(Amounts.round(invoice.amount(), invoice.currency())) > 0
                || payment.amount().compareTo(Amounts.round(invoice.amountAfterCredits(), invoice.currency())) < 0) {
            throw refuse(
                    "the payment " + payment.id() + " was made " + (payment.order() == null ? "" : "for an order, ")
                            + "with " + Amounts.text(payment.amount(), payment.currency())
                            + ", and is not that of this invoice of "
                            + Amounts.text(invoice.amountAfterCredits(), invoice.currency())
                            + "; void this invoice, and create another");
        }
    }

    // It may be the payment of a deleted invoice with the same id.
    private static void requireKept(Payment payment, Invoice invoice) {
        if (payment.amount().subtract(refunded(payment)).compareTo(invoice.amountAfterCredits()) < 0) {
            throw refuse("the payment " + payment.id() + " has been refunded, and does not pay this invoice;"
                    + " void this invoice, and create another");
        }
    }

    /** Returns the sum of a payment's refunds that have succeeded. */
    static BigDecimal refunded(Payment payment) {
        return db.list($.Refund, where($.Refund.order.is(payment.id()))).stream()
                .filter(refund -> refund.status() == Refund.Status.SUCCEEDED)
                .map(Refund::amount)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Polls a pending payment, and returns whether the provider has now decided it. */
    static boolean look(Payment pending) {
        var standing = api.stripe.paymentStatus(Objects.requireNonNull(pending.intent()));
        var status = status(standing.status());
        var payment = db.get($.Payment, pending.id());
        if (payment.status() != Status.DUE || !Objects.equals(payment.intent(), pending.intent())) {
            return true;
        }
        if (status == Status.DUE) {
            return false;
        }
        var error = standing.error() == null ? standing.status() : standing.error();
        note(payment, status, pending.intent(), status == Status.SUCCEEDED ? null : error);
        if (status == Status.SUCCEEDED && payment.invoice() != null) {
            db.find($.Invoice, payment.invoice())
                    .filter(invoice -> invoice.status() == Invoice.Status.OPEN)
                    .ifPresent(invoice -> markPaid(invoice.id()));
        }
        return true;
    }

    /** Charges an order, unless it is already paid. */
    static void process(Payment.Process order) {
        var known = db.find($.Payment, order.order());
        var wanted = wanted(order.order(), order.customer(), order.amount(), order.currency(), null, order.order());
        if (wanted.amount().signum() < 0) {
            throw refuse("Payment.process has the amount " + Amounts.text(wanted.amount(), wanted.currency())
                    + "; expected zero or more. To give money back, send Refund.process");
        }
        known.ifPresent(payment -> requireSame(payment, wanted));
        if (known.filter(Charging::settled).isEmpty()) {
            take(due(known, wanted), "Order " + order.order());
        }
    }

    private static Payment wanted(
            String id,
            String account,
            BigDecimal amount,
            @Nullable Currency currency,
            @Nullable String invoice,
            @Nullable String order) {
        return new Payment(
                id, account, invoice, order, Amounts.round(amount, currency), Status.DUE, null, null, currency);
    }

    private static void requireSame(Payment payment, Payment wanted) {
        if (payment.order() == null) {
            throw refuse("the payment " + payment.id() + " is for an invoice; an order needs an id of its own");
        }
        var same = payment.amount().compareTo(wanted.amount()) == 0
                && Amounts.isSame(payment.currency(), wanted.currency());
        if (settled(payment) && !same) {
            throw refuse("the order " + payment.id() + " is paid already, with "
                    + Amounts.text(payment.amount(), payment.currency()) + " and not "
                    + Amounts.text(wanted.amount(), wanted.currency()));
        }
        if (settled(payment) && !payment.account().equalsIgnoreCase(wanted.account())) {
            throw refuse("the order " + payment.id()
                    + " is paid already, by another customer; give this order an id of its own");
        }
    }

    /** Whether a payment has succeeded, or is pending at the provider. */
    static boolean settled(Payment payment) {
        return payment.status() == Status.SUCCEEDED || payment.status() == Status.DUE && payment.intent() != null;
    }

    // Records that a charge may have been sent, before it is sent.
    private static Payment due(Optional<Payment> known, Payment wanted) {
        if (known.isEmpty()) {
            return db.create($.Payment, wanted);
        }
        if (known.get().status() == Status.DUE && known.get().error() == null) {
            throw refuse("what became of the payment " + wanted.id()
                    + " is not known yet: an earlier run has charged and got no answer; let that run go on"
                    + " (./kontor runs, ./kontor retry RUN), for it charges once");
        }
        // The update below is the step that runs without a currency have recorded.
        if (!Objects.equals(known.get().currency(), wanted.currency())) {
            return db.upsert($.Payment, wanted);
        }
        return db.update(
                $.Payment,
                wanted.id(),
                $.Payment.account.to(wanted.account()),
                $.Payment.amount.to(wanted.amount()),
                $.Payment.status.to(Status.DUE),
                $.Payment.intent.clear(),
                $.Payment.error.clear());
    }

    private static Payment take(Payment payment, String description) {
        if (payment.amount().signum() == 0) {
            return note(payment, Status.SUCCEEDED, null, null);
        }
        var currency = Amounts.currency(payment.currency()).getCurrencyCode().toLowerCase(Locale.ROOT);
        try {
            var intent = ScopedValue.where(CallAttempt.PURPOSE, "payment:" + payment.id())
                    .call(() -> api.stripe.createPaymentIntent(
                            new NewPaymentIntent(payment.amount(), currency, payment.account(), description)));
            return note(payment, status(intent.status()), intent.id(), intent.succeeded() ? null : reason(intent));
        } catch (KontorException e) {
            if (NO_PROVIDER.contains(e.code())) {
                return note(payment, Status.DUE, null, e.toString());
            }
            if (REFUSED.contains(e.code())) {
                return note(payment, Status.DECLINED, null, e.toString());
            }
            throw e;
        }
    }

    private static Status status(String word) {
        return switch (word) {
            case "succeeded" -> Status.SUCCEEDED;
            case "processing", "requires_capture" -> Status.DUE;
            default -> Status.DECLINED;
        };
    }

    private static String reason(PaymentIntent intent) {
        return intent.error() == null ? intent.status() : intent.error();
    }

    private static Payment note(Payment payment, Status status, @Nullable String intent, @Nullable String error) {
        var noted = db.update(
                $.Payment,
                payment.id(),
                $.Payment.status.to(status),
                intent == null ? $.Payment.intent.clear() : $.Payment.intent.to(intent),
                error == null ? $.Payment.error.clear() : $.Payment.error.to(error));
        switch (status) {
            case SUCCEEDED -> send($.Payment.succeeded, noted);
            case DECLINED -> send($.Payment.failed, noted);
            case DUE -> {
                if (intent != null) {
                    send($.Payment.pending, noted);
                }
            }
        }
        return noted;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
