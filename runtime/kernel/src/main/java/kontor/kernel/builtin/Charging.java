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
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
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
            } else if (VoidInvoices.isVoid(id)) {
                throw voidedMeanwhile(id);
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
        VoidInvoices.requireRepaid(invoice);
        var payment = due(known, wanted(invoice));
        if (payment.link() != null) {
            return besideLink(wanted(invoice), description(invoice));
        }
        // See Crediting for the order of these steps.
        var current = Run.current().mayFind() ? db.find($.Invoice, id).orElse(invoice) : invoice;
        // The charge of a replacement may not have seen this payment. An earlier release went on without the second
        // read.
        if (current.status() == Invoice.Status.VOID && VoidInvoices.isVoid(id)) {
            db.update($.Payment, id, $.Payment.status.to(Status.DECLINED), $.Payment.error.to("the invoice is void"));
            throw refuse("the invoice " + id + " is void, and is not charged");
        }
        if (current.amountAfterCredits().compareTo(invoice.amountAfterCredits()) < 0) {
            payment = db.update($.Payment, id, $.Payment.amount.to(current.amountAfterCredits()));
        }
        return take(payment, description(invoice));
    }

    static String description(Invoice invoice) {
        return "Invoice " + Objects.requireNonNullElse(invoice.reference(), invoice.id());
    }

    /** Charges a payment that the customer has also been asked for. */
    private static Payment besideLink(Payment wanted, String description) {
        var held = send($.CheckoutLink.advance, Advance.of(wanted, Reason.HOLD));
        return held.mayCharge() ? report(attempt(held.payment(), description, false)) : held.payment();
    }

    private static Payment report(Payment outcome) {
        return send($.CheckoutLink.advance, Advance.of(outcome, Reason.CHARGED)).payment();
    }

    private static void markPaid(String invoice) {
        try {
            db.update($.Invoice, invoice, $.Invoice.status.to(Invoice.Status.PAID));
        } catch (KontorException e) {
            if (Code.INVOICE_PROTECTED.is(e.code())) {
                throw voidedMeanwhile(invoice);
            }
            throw e;
        }
    }

    private static RuntimeException voidedMeanwhile(String invoice) {
        return refuse("the invoice " + invoice
                + " was voided while it was being charged, and its payment has succeeded; refund it");
    }

    static boolean covers(Payment payment, Invoice invoice) {
        return payment.order() == null
                && Amounts.isSame(payment.currency(), invoice.currency())
                && payment.amount().compareTo(Amounts.round(invoice.amount(), invoice.currency())) <= 0
                && payment.amount().compareTo(Amounts.round(invoice.amountAfterCredits(), invoice.currency())) >= 0;
    }

    // The id may have been that of an order, or of an invoice that was deleted or edited.
    static void requireCovers(Payment payment, Invoice invoice) {
        if (!covers(payment, invoice)) {
            throw refuse(
                    "the payment " + payment.id() + " was made " + (payment.order() == null ? "" : "for an order, ")
                            + "with " + Amounts.text(payment.amount(), payment.currency())
                            + ", and is not that of this invoice of "
                            + Amounts.text(invoice.amountAfterCredits(), invoice.currency())
                            + "; void this invoice, and create another");
        }
    }

    // It may be the payment of a deleted invoice with the same id.
    static void requireKept(Payment payment, Invoice invoice) {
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
        if (pending.link() != null) {
            return true;
        }
        var standing = api.stripe.paymentStatus(Objects.requireNonNull(pending.intent()));
        var status = status(standing.status());
        var payment = db.get($.Payment, pending.id());
        if (payment.status() != Status.DUE
                || payment.link() != null
                || !Objects.equals(payment.intent(), pending.intent())) {
            return true;
        }
        if (status == Status.DUE) {
            return false;
        }
        note(
                payment,
                answered(
                        payment,
                        Objects.requireNonNull(pending.intent()),
                        standing.status(),
                        standing.error(),
                        standing.declineCode()));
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
            var payment = due(known, wanted);
            var description = "Order " + order.order();
            if (payment.link() == null) {
                take(payment, description);
            } else {
                besideLink(wanted, description);
            }
        }
    }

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
                id, account, invoice, order, Amounts.round(amount, currency), Status.DUE, null, null, currency);
    }

    static void requireSame(Payment payment, Payment wanted) {
        if (payment.order() == null) {
            throw refuse("the payment " + payment.id() + " is for an invoice; an order needs an id of its own");
        }
        if (settled(payment) && !isSameAmount(payment, wanted)) {
            throw refuse("the order " + payment.id() + " is paid already, with "
                    + Amounts.text(payment.amount(), payment.currency()) + " and not "
                    + Amounts.text(wanted.amount(), wanted.currency()));
        }
        if (settled(payment) && !payment.account().equalsIgnoreCase(wanted.account())) {
            throw refuse("the order " + payment.id()
                    + " is paid already, by another customer; give this order an id of its own");
        }
    }

    static boolean isSameAmount(Payment one, Payment other) {
        return one.amount().compareTo(other.amount()) == 0 && Amounts.isSame(one.currency(), other.currency());
    }

    /** Whether a run may have sent its charge, and has no answer yet. */
    static boolean isInFlight(Payment payment) {
        return payment.status() == Status.DUE && payment.error() == null && payment.intent() == null;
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
        if (known.get().link() != null) {
            return known.get();
        }
        if (isInFlight(known.get())) {
            throw refuse("what became of the payment " + wanted.id()
                    + " is not known yet: an earlier run has charged and got no answer; let that run go on"
                    + " (./kontor runs, ./kontor retry RUN), for it charges once");
        }
        if (Run.current().mayFind()) {
            return claim(wanted);
        }
        // The writes below are the steps that runs of earlier releases have recorded.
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

    // Another run may have overtaken this one while it paused before a retry. The read tells this run's replays from
    // earlier ones.
    private static Payment claim(Payment wanted) {
        var id = wanted.id();
        var isFree = $.Payment.status
                .is(Status.DECLINED)
                .or($.Payment.status
                        .is(Status.DUE)
                        .and($.Payment.intent.missing())
                        .and($.Payment.error.exists()));
        return db.find($.Payment, id)
                .flatMap(_ -> db.tryUpdate(
                        $.Payment,
                        id,
                        where(isFree, $.Payment.link.missing()),
                        $.Payment.account.to(wanted.account()),
                        $.Payment.amount.to(wanted.amount()),
                        wanted.currency() == null
                                ? $.Payment.currency.clear()
                                : $.Payment.currency.to(wanted.currency()),
                        $.Payment.status.to(Status.DUE),
                        $.Payment.intent.clear(),
                        $.Payment.error.clear()))
                .or(() -> db.find($.Payment, id).filter(payment -> payment.link() != null))
                .orElseThrow(() ->
                        refuse("another run has charged the payment " + id + " meanwhile; read it for the outcome"));
    }

    private static Payment take(Payment payment, String description) {
        return note(payment, attempt(payment, description, false));
    }

    /** Charges the default payment method, and returns the payment with the outcome, without storing it. */
    static Payment attempt(Payment payment, String description, boolean isPresent) {
        if (payment.amount().signum() == 0) {
            return with(payment, Status.SUCCEEDED, null, null, null);
        }
        var wanted = new NewPaymentIntent(
                payment.amount(),
                code(payment.currency()),
                payment.account(),
                description,
                null,
                payment.link() == null ? null : isPresent);
        try {
            var intent = ScopedValue.where(CallAttempt.PURPOSE, "payment:" + payment.id())
                    .call(() -> api.stripe.createPaymentIntent(wanted));
            return answered(payment, intent.id(), intent.status(), intent.error(), intent.declineCode());
        } catch (KontorException e) {
            if (NO_PROVIDER.contains(e.code())) {
                return with(payment, Status.DUE, null, e.toString(), null);
            }
            if (REFUSED.contains(e.code())) {
                // Without a link, a run of an earlier release may have recorded this outcome without a code.
                var lacksMethod = payment.link() != null && Code.NO_STRIPE_CUSTOMER.is(e.code());
                return with(payment, Status.DECLINED, null, e.toString(), lacksMethod ? "no_payment_method" : null);
            }
            throw e;
        }
    }

    static String code(@Nullable Currency currency) {
        return Amounts.currency(currency).getCurrencyCode().toLowerCase(Locale.ROOT);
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

    private static Payment note(Payment before, Payment outcome) {
        var status = $.Payment.status.to(outcome.status());
        var intent = outcome.intent() == null ? $.Payment.intent.clear() : $.Payment.intent.to(outcome.intent());
        var error = outcome.error() == null ? $.Payment.error.clear() : $.Payment.error.to(outcome.error());
        var code = outcome.declineCode() == null
                ? $.Payment.declineCode.clear()
                : $.Payment.declineCode.to(outcome.declineCode());
        // The first form is the step that runs without decline codes have recorded.
        var noted = Objects.equals(before.declineCode(), outcome.declineCode())
                ? db.update($.Payment, before.id(), status, intent, error)
                : db.update($.Payment, before.id(), status, intent, error, code);
        if (noted.link() != null) {
            // The link may have read a decline from the row already, and must not take it for that of a later charge.
            return settled(outcome) ? report(outcome) : PaymentProgress.current(noted);
        }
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
        return noted;
    }

    static void announce(Payment payment) {
        switch (payment.status()) {
            case SUCCEEDED -> send($.Payment.succeeded, payment);
            case DECLINED -> send($.Payment.failed, payment);
            case DUE -> {
                if (payment.intent() != null) {
                    send($.Payment.pending, payment);
                }
            }
        }
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
