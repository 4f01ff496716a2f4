package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.now;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Page;
import kontor.sdk.builtin.CheckoutLink.Progress;
import kontor.sdk.builtin.CheckoutLink.Purpose;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.CheckoutLink.Status;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import org.jspecify.annotations.Nullable;

/**
 * What a valid request for a checkout link asks for.
 *
 * @param payment null if only a payment method is saved
 */
record LinkTerms(
        Request request,
        String account,
        @Nullable Currency currency,
        @Nullable Payment payment,
        String description,
        @Nullable Locale locale) {
    // Stripe's limit for a value of metadata is 500.
    private static final int MAX_ID = 490;
    private static final int MAX_DAYS = 36_525;

    static LinkTerms of(Request request) {
        var problem = problem(request);
        if (problem != null) {
            throw LinkState.invalid(request.id(), problem);
        }
        if (request.purpose() == Purpose.INVOICE) {
            return ofInvoice(request);
        }
        var id = request.id();
        var customer = Objects.requireNonNull(request.customer());
        if (request.amount() == null) {
            return new LinkTerms(
                    request,
                    customer,
                    request.currency(),
                    null,
                    PaymentTexts.ofMethod(request.locale()),
                    request.locale());
        }
        var wanted = PaymentProgress.wanted(id, customer, request.amount(), request.currency(), null, id);
        var known = db.find($.Payment, id);
        known.ifPresent(payment -> Charging.requireSame(payment, wanted));
        var earlier = EarlierPayments.settled(wanted, known);
        earlier.ifPresent(payment -> requireOwn(payment, id, "Payment.process"));
        earlier.filter(payment -> payment.status() == Payment.Status.SUCCEEDED && payment.intent() != null)
                .map(PaymentBalance::current)
                .ifPresent(balance -> {
                    EarlierPayments.requireUndisputed(balance);
                    if (balance.kept().signum() <= 0) {
                        throw LinkState.invalid(id, "was paid and refunded; give a new order an id of its own");
                    }
                });
        return new LinkTerms(
                request,
                customer,
                request.currency(),
                wanted,
                PaymentTexts.ofOrder(id, request.locale()),
                request.locale());
    }

    private static void requireOwn(Payment payment, String id, String verb) {
        if (!payment.id().equals(id)) {
            throw LinkState.invalid(
                    id,
                    "is not needed, because the payment " + payment.id() + " has succeeded or is under way; send "
                            + verb + " to learn its outcome");
        }
    }

    private static @Nullable String problem(Request request) {
        if (request.id().length() > MAX_ID) {
            return "has an id of " + request.id().length() + " characters; Stripe has room for " + MAX_ID;
        }
        if (request.returnUrl() != null && !request.returnUrl().matches("(?i)https?://\\S+")) {
            return "has the returnUrl '" + request.returnUrl()
                    + "'; expected a whole URL that begins with https:// or http://";
        }
        if (request.validFor() instanceof Duration duration
                && (!duration.isPositive() || duration.toDays() > MAX_DAYS || request.expires() != null)) {
            return "is to be valid for " + duration
                    + (request.expires() == null
                            ? "; expected more than nothing, and at most 100 years"
                            : " and until " + request.expires() + "; give one of them");
        }
        if (request.purpose() == Purpose.INVOICE) {
            return request.customer() == null && request.amount() == null && request.currency() == null
                    ? null
                    : "is for an invoice, which has its own customer, amount and currency; leave them out";
        }
        if (request.customer() == null || request.customer().isBlank()) {
            return "has no customer; name the one who is to pay";
        }
        if (request.purpose() == Purpose.PAYMENT_METHOD) {
            return request.amount() == null && request.trySavedMethod() == null
                    ? null
                    : "only saves a payment method, and charges nothing; to do both, use an order or an invoice with saveMethod";
        }
        return request.amount() != null && request.amount().signum() >= 0
                ? null
                : "has the amount " + request.amount() + "; expected zero or more";
    }

    private static LinkTerms ofInvoice(Request request) {
        var invoice = CreditSettlement.withAllNotes(db.get($.Invoice, request.id()));
        if (invoice.amount().signum() < 0) {
            throw LinkState.invalid(invoice.id(), "is for a negative invoice; to give money back, send Refund.process");
        }
        var known = db.find($.Payment, invoice.id());
        known.filter(payment -> payment.order() != null || PaymentProgress.isSettled(payment))
                .ifPresent(payment -> Charging.requireCovers(payment, invoice));
        var isOpen = invoice.status() == Invoice.Status.OPEN;
        (isOpen
                        ? EarlierPayments.settled(PaymentProgress.wanted(invoice), known)
                        : known.filter(PaymentProgress::isSettled))
                .filter(payment -> !(isOpen || BALANCES.applies()) || EarlierPayments.pays(payment, invoice))
                .ifPresent(payment -> requireOwn(payment, invoice.id(), "Payment.charge"));
        if (invoice.status() == Invoice.Status.OPEN) {
            VoidInvoices.requireRepaid(invoice);
        }
        var locale = request.locale() == null ? PaymentTexts.languageOf(invoice) : request.locale();
        return new LinkTerms(
                request,
                invoice.account(),
                invoice.currency(),
                PaymentProgress.wanted(invoice),
                PaymentTexts.ofInvoice(invoice, locale),
                locale);
    }

    /** Returns the page; what the request leaves out stays as it is on an earlier one. */
    Page page(Page earlier) {
        return new Page(
                request.description() == null || request.description().isBlank()
                        ? earlier.description()
                        : request.description(),
                payment == null || Objects.requireNonNullElse(request.saveMethod(), earlier.saveMethod()),
                request.returnUrl() == null ? earlier.returnUrl() : request.returnUrl(),
                locale == null ? earlier.locale() : locale,
                request.refundLateMoney() == null ? earlier.refundLateMoney() : request.refundLateMoney());
    }

    Instant expires() {
        var duration =
                Objects.requireNonNullElse(request.validFor(), days(request.purpose() == Purpose.ORDER ? 1 : 30));
        return Objects.requireNonNullElse(request.expires(), in(duration)).truncatedTo(ChronoUnit.SECONDS);
    }

    boolean namesExpiry() {
        return request.expires() != null || request.validFor() != null;
    }

    // A run that was queued or paused has the time of its message, so its "in 45 minutes" may be over.
    void requireTime(CheckoutLink link) {
        if (request.expires() != null
                && !expires().isAfter(now())
                && !link.isPaid()
                && link.status() != Status.PROCESSING
                && BALANCES.applies()) {
            throw LinkState.invalid(
                    link.id(),
                    "would expire at " + request.expires()
                            + ", which has passed; name a later time, or a duration with validFor");
        }
    }

    CheckoutLink newLink() {
        var waiting = payment == null ? null : LinkPayment.waiting(payment);
        return new CheckoutLink(
                request.id(),
                request.purpose(),
                account,
                null,
                currency,
                Status.OPEN,
                null,
                null,
                expires(),
                null,
                null,
                page(new Page(description, false, null)),
                new Progress(null, null, waiting, List.of(), false, false, now(), null, null));
    }

    void requireOwner(CheckoutLink link) {
        if (link.purpose() != request.purpose() || !link.account().equalsIgnoreCase(account)) {
            throw LinkState.invalid(
                    link.id(),
                    "belongs to another " + (link.purpose() == request.purpose() ? "customer" : "purpose")
                            + "; give this request an id of its own");
        }
    }
}
