package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.kernel.port.CallAttempt;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Payment.Status;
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

    /** The codes of https://docs.stripe.com/error-codes that concern a payment method, as the connector quotes them. */
    private static final Pattern UNUSABLE_METHOD = Pattern.compile(
            "^[^:]*\\((payment_method_\\w+|bank_account_\\w+|debit_not_authorized|payment_intent_mandate_invalid|resource_missing)\\)");

    private Charging() {}

    /** Charges an invoice, unless it is already paid. */
    static Payment charge(String id) {
        var stored = db.get($.Invoice, id);
        var known = db.find($.Payment, id);
        if (stored.amount().signum() < 0) {
            known.filter(PaymentProgress::isSettled).ifPresent(payment -> requireCovers(payment, stored));
            // The account is owed this. An event of a payment would thank or dun it.
            return known.orElseGet(() -> PaymentOutcomes.with(
                    PaymentProgress.wanted(id, stored.account(), BigDecimal.ZERO, stored.currency(), id, null),
                    Status.SUCCEEDED,
                    null,
                    null,
                    null));
        }
        var invoice = CreditSettlement.withAllNotes(stored);
        var earlier = EarlierPayments.settled(PaymentProgress.wanted(invoice), known);
        earlier.ifPresent(payment -> requireCovers(payment, invoice));
        var paying = earlier.map(Charging::polled)
                .filter(PaymentProgress::isSettled)
                .filter(payment -> pays(payment, invoice));
        var payment = paying.orElseGet(() -> collect(invoice, earlier.isEmpty() ? known : db.find($.Payment, id)));
        if (payment.status() == Status.SUCCEEDED && invoice.status() == Invoice.Status.OPEN) {
            if (paying.isEmpty() && VoidInvoices.isVoid(id)) {
                throw PaymentOutcomes.voidedMeanwhile(id);
            }
            PaymentOutcomes.markPaid(id);
        }
        return payment;
    }

    // It may be the payment of a deleted invoice with the same id, or have been taken back.
    private static boolean pays(Payment payment, Invoice invoice) {
        if (payment.status() != Status.SUCCEEDED) {
            return true;
        }
        return invoice.status() == Invoice.Status.OPEN
                ? !Run.current().mayFind()
                        || EarlierPayments.pays(
                                payment, db.find($.Invoice, invoice.id()).orElse(invoice))
                : !BALANCES.applies() || EarlierPayments.pays(payment, invoice);
    }

    /** Asks Stripe about a pending payment, and makes sure that it is polled. An imported one has no poll yet. */
    private static Payment polled(Payment payment) {
        if (payment.status() != Status.DUE || payment.link() != null || !BALANCES.applies()) {
            return payment;
        }
        if (PaymentOutcomes.poll(payment)) {
            return db.get($.Payment, payment.id());
        }
        send($.Payment.check, new Payment.Check(payment.id()));
        return payment;
    }

    private static Payment collect(Invoice invoice, Optional<Payment> known) {
        var id = invoice.id();
        if (invoice.status() != Invoice.Status.OPEN) {
            throw refuse("the invoice " + id + " is " + word(invoice.status()) + ", and is not charged");
        }
        VoidInvoices.requireRepaid(invoice);
        var payment = due(known, PaymentProgress.wanted(invoice));
        if (payment.link() != null) {
            return besideLink(PaymentProgress.wanted(invoice), PaymentTexts.ofInvoice(invoice));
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
        if (EarlierPayments.overtaken(payment).orElse(null) instanceof KontorException refusal) {
            PaymentOutcomes.note(payment, unsent(payment, refusal));
            throw refusal;
        }
        return take(payment, PaymentTexts.ofInvoice(invoice));
    }

    /** Charges a payment that the customer has also been asked for. */
    private static Payment besideLink(Payment wanted, String description) {
        var held = send($.CheckoutLink.advance, Advance.of(wanted, Reason.HOLD));
        return held.mayCharge() ? PaymentOutcomes.report(attempt(held.payment(), description, false)) : held.payment();
    }

    // The id may have been that of an order, or of an invoice that was deleted or edited.
    static void requireCovers(Payment payment, Invoice invoice) {
        if (!PaymentOutcomes.covers(payment, invoice)) {
            throw refuse(
                    "the payment " + payment.id() + " was made " + (payment.order() == null ? "" : "for an order, ")
                            + "with " + Amounts.text(payment.amount(), payment.currency())
                            + ", and is not that of this invoice of "
                            + Amounts.text(invoice.amountAfterCredits(), invoice.currency())
                            + "; void this invoice, and create another");
        }
    }

    /** Charges an order, unless it is already paid. */
    static void process(Payment.Process order) {
        var known = db.find($.Payment, order.order());
        var wanted = PaymentProgress.wanted(
                order.order(), order.customer(), order.amount(), order.currency(), null, order.order());
        if (wanted.amount().signum() < 0) {
            throw refuse("Payment.process has the amount " + Amounts.text(wanted.amount(), wanted.currency())
                    + "; expected zero or more. To give money back, send Refund.process");
        }
        known.ifPresent(payment -> requireSame(payment, wanted));
        var earlier = EarlierPayments.settled(wanted, known);
        earlier.ifPresent(payment -> requireSame(payment, wanted));
        var paying = earlier.map(Charging::polled).filter(PaymentProgress::isSettled);
        if (paying.filter(payment -> payment.status() == Status.SUCCEEDED && payment.intent() != null)
                        .isPresent()
                && BALANCES.applies()) {
            EarlierPayments.requireUndisputed(PaymentBalance.inBooks(paying.get()));
        }
        if (paying.isEmpty()) {
            var payment = due(earlier.isEmpty() ? known : db.find($.Payment, order.order()), wanted);
            var description = PaymentTexts.ofOrder(order.order(), null);
            if (payment.link() == null) {
                take(payment, description);
            } else {
                besideLink(wanted, description);
            }
        }
    }

    static void requireSame(Payment payment, Payment wanted) {
        if (payment.order() == null) {
            throw refuse("the payment " + payment.id() + " is for an invoice; an order needs an id of its own");
        }
        if (PaymentProgress.isSettled(payment) && !isSameAmount(payment, wanted)) {
            throw refuse("the order " + payment.id() + (payment.status() == Status.DUE ? " is being paid" : " is paid")
                    + " already, with "
                    + Amounts.text(payment.amount(), payment.currency()) + " and not "
                    + Amounts.text(wanted.amount(), wanted.currency()));
        }
        if (PaymentProgress.isSettled(payment) && !payment.account().equalsIgnoreCase(wanted.account())) {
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
                    + " is not known yet: an earlier run has begun to charge it, and has not finished; let that run go on"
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
        return PaymentOutcomes.note(payment, attempt(payment, description, false));
    }

    /** Charges the default payment method, and returns the payment with the outcome, without storing it. */
    static Payment attempt(Payment payment, String description, boolean isPresent) {
        if (payment.amount().signum() == 0) {
            return PaymentOutcomes.with(payment, Status.SUCCEEDED, null, null, null);
        }
        // Without a link, collect has looked already.
        if (payment.link() != null
                && EarlierPayments.overtaken(payment).orElse(null) instanceof KontorException refusal) {
            return unsent(payment, refusal);
        }
        var payer = Payers.of(payment.account());
        var wanted = new NewPaymentIntent(
                payment.amount(),
                code(payment.currency()),
                payer.customer(),
                description,
                payer.paymentMethod(),
                payment.link() == null ? null : isPresent);
        var replaced = replaced(payment);
        try {
            var intent = ScopedValue.where(CallAttempt.PURPOSE, "payment:" + payment.id())
                    .where(CallAttempt.ACCOUNTED, replaced)
                    .call(() -> api.stripe.createPaymentIntent(wanted));
            return PaymentOutcomes.answered(
                    payment, intent.id(), intent.status(), intent.error(), intent.declineCode());
        } catch (KontorException e) {
            if (NO_PROVIDER.contains(e.code())) {
                return unsent(payment, e);
            }
            if (Code.STRIPE_REFUSED.is(e.code()) && BALANCES.applies()) {
                return refused(payment, e);
            }
            if (REFUSED.contains(e.code())) {
                // Without a link, a run of an earlier release may have recorded this outcome without a code.
                var lacksMethod = payment.link() != null && Code.NO_STRIPE_CUSTOMER.is(e.code());
                return PaymentOutcomes.with(
                        payment, Status.DECLINED, null, e.toString(), lacksMethod ? "no_payment_method" : null);
            }
            throw e;
        }
    }

    /** Returns the intents that Stripe shows for this invoice, although they no longer pay it. */
    private static Set<String> replaced(Payment payment) {
        return payment.invoice() == null || !BALANCES.applies()
                ? Set.of()
                : EarlierPayments.besides(payment).stream()
                        .filter(PaymentProgress::isReplaced)
                        .map(Payment::intent)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
    }

    // Only a refusal of the payment method is something that the customer can put right.
    private static Payment refused(Payment payment, KontorException refusal) {
        var method = UNUSABLE_METHOD.matcher(String.valueOf(refusal.getMessage()));
        return method.find()
                ? PaymentOutcomes.with(payment, Status.DECLINED, null, refusal.toString(), method.group(1))
                : unsent(payment, refusal);
    }

    private static Payment unsent(Payment payment, KontorException reason) {
        return PaymentOutcomes.with(payment, Status.DUE, null, reason.toString(), null);
    }

    static String code(@Nullable Currency currency) {
        return Amounts.currency(currency).getCurrencyCode().toLowerCase(Locale.ROOT);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
