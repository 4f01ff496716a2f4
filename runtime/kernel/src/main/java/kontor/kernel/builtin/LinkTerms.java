package kontor.kernel.builtin;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.now;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.List;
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
        String description) {
    // Stripe's limit for a value of metadata is 500.
    private static final int MAX_ID = 490;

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
            return new LinkTerms(request, customer, request.currency(), null, "Payment method");
        }
        var wanted = Charging.wanted(id, customer, request.amount(), request.currency(), null, id);
        db.find($.Payment, id).ifPresent(known -> {
            Charging.requireSame(known, wanted);
            if (known.status() == Payment.Status.SUCCEEDED
                    && known.intent() != null
                    && Charging.refunded(known).compareTo(known.amount()) >= 0) {
                throw LinkState.invalid(id, "was paid and refunded; give a new order an id of its own");
            }
        });
        return new LinkTerms(request, customer, request.currency(), wanted, "Order " + id);
    }

    private static @Nullable String problem(Request request) {
        if (request.id().length() > MAX_ID) {
            return "has an id of " + request.id().length() + " characters; Stripe has room for " + MAX_ID;
        }
        if (request.returnUrl() != null && !request.returnUrl().matches("(?i)https?://\\S+")) {
            return "has the returnUrl '" + request.returnUrl()
                    + "'; expected a whole URL that begins with https:// or http://";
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
        var invoice = db.get($.Invoice, request.id());
        if (invoice.amount().signum() < 0) {
            throw LinkState.invalid(invoice.id(), "is for a negative invoice; to give money back, send Refund.process");
        }
        db.find($.Payment, invoice.id())
                .filter(known -> known.order() != null || Charging.settled(known))
                .ifPresent(known -> {
                    Charging.requireCovers(known, invoice);
                    if (invoice.status() == Invoice.Status.OPEN) {
                        Charging.requireKept(known, invoice);
                    }
                });
        if (invoice.status() == Invoice.Status.OPEN) {
            VoidInvoices.requireRepaid(invoice);
        }
        return new LinkTerms(
                request,
                invoice.account(),
                invoice.currency(),
                Charging.wanted(invoice),
                Charging.description(invoice));
    }

    /** Returns the page; what the request leaves out stays as it is on an earlier one. */
    Page page(Page earlier) {
        return new Page(
                request.description() == null || request.description().isBlank()
                        ? earlier.description()
                        : request.description(),
                payment == null || Objects.requireNonNullElse(request.saveMethod(), earlier.saveMethod()),
                request.returnUrl() == null ? earlier.returnUrl() : request.returnUrl());
    }

    Instant expires() {
        return Objects.requireNonNullElse(request.expires(), in(days(request.purpose() == Purpose.ORDER ? 1 : 30)))
                .truncatedTo(ChronoUnit.SECONDS);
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
