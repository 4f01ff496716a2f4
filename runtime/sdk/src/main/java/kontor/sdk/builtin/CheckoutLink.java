package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import kontor.sdk.Do;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Unless;
import kontor.sdk.Verb;
import kontor.sdk.words.Money;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A payment that waits for its customer, or a request to save a payment method. Its {@link #url} stays the same, and leads to Stripe
 * Checkout. {@code $.CheckoutLink.closed} reports the outcome. Only the node writes it.
 *
 * @param id the id of the order or invoice, and of its {@link Payment}
 * @param purpose what the customer is asked for
 * @param account the customer
 * @param amount the amount to pay; null if only a payment method is saved
 * @param currency the currency; null for euros
 * @param status the status of the link
 * @param url the address for the customer; null if there was never anything for them to do
 * @param token the secret part of that address
 * @param expires the time from which it cannot be used
 * @param intent Stripe's id of the payment, once there is one
 * @param declineCode the reason why the last attempt has failed, as in {@link Payment#declineCode}
 * @param page what the customer sees
 * @param progress the node's own notes
 */
@Noun(verbs = "closed")
public record CheckoutLink(
        String id,
        Purpose purpose,
        @Indexed String account,
        @Nullable BigDecimal amount,
        @Nullable Currency currency,
        @Indexed Status status,
        @Nullable String url,
        @Indexed @Nullable String token,
        Instant expires,
        @Nullable String intent,
        @Nullable String declineCode,
        Page page,
        @ApiStatus.Internal Progress progress) {
    /** What a customer is asked for. */
    public enum Purpose {
        ORDER,
        INVOICE,
        PAYMENT_METHOD
    }

    /** The status of a link. */
    public enum Status {
        /** It waits for the customer. */
        OPEN,
        /** It waits for Stripe or a bank, and does not expire meanwhile. */
        PROCESSING,
        /** The money has been collected. */
        PAID,
        /** The payment method is the customer's default. */
        SAVED,
        /** The bank has refused after the customer had left the page, as it may for a debit; or Stripe has refused to show the page. */
        FAILED,
        /** The customer has not used it in time. */
        EXPIRED,
        /** It was cancelled, or its invoice is not owed. */
        CANCELLED;

        /** Returns whether this is an outcome. */
        public boolean isClosed() {
            return this != OPEN && this != PROCESSING;
        }
    }

    /** Whether the customer takes part in a charge, which Stripe tells the bank. */
    public enum Presence {
        PRESENT,
        ABSENT
    }

    /** The options of the payment page; see {@link Request}. */
    public record Page(
            String description,
            boolean saveMethod,
            @Nullable String returnUrl,
            @Nullable Locale locale,
            @Nullable Boolean refundLateMoney) {
        /** Creates a page without a language, whose unexpected money is left to the business. */
        public Page(String description, boolean saveMethod, @Nullable String returnUrl) {
            this(description, saveMethod, returnUrl, null, null);
        }
    }

    /**
     * The outcome of {@link Request#collect}.
     *
     * @param status {@code PAID}, {@code FAILED}, {@code EXPIRED} or {@code CANCELLED}
     * @param intent Stripe's id of the last attempt to pay; null if there was none
     */
    public record Collected(Status status, @Nullable String intent) {
        /** Returns whether the money has been collected, and is kept. */
        public boolean isPaid() {
            return status == Status.PAID;
        }
    }

    /** Returns whether the customer has to act, and therefore needs the {@link #url}. */
    public boolean isOpen() {
        return status == Status.OPEN;
    }

    /** Returns whether the money has been collected. */
    public boolean isPaid() {
        return status == Status.PAID;
    }

    /** Waits until the link is closed, and returns it. Unlike a plain {@code next}, this also works if it was closed before the run began. */
    public CheckoutLink outcome() {
        var link = status.isClosed() ? this : Do.db.get($.CheckoutLink, id);
        while (!link.status.isClosed()) {
            Do.next($.CheckoutLink.closed, Do.about(id));
            // The event may belong to an earlier request.
            link = Do.db.get($.CheckoutLink, id);
        }
        return link;
    }

    /**
     * Asks a customer to pay, or to save a payment method. Repeating it returns the same link, and opens it again if it was closed unpaid.
     *
     * @param id the id of the order or invoice; for a payment method, any id that no order or invoice has
     * @param purpose what the customer is asked for
     * @param customer the payer, who is created at Stripe if necessary; an invoice names its own
     * @param amount the amount of an order
     * @param currency the currency of an order, or the one that a payment method must support; null for euros
     * @param description the text on the payment page
     * @param saveMethod whether the method with which the customer pays becomes their default
     * @param trySavedMethod if set, the default payment method is charged first
     * @param expires the end of the link; by default after a day for an order, and after 30 days otherwise
     * @param returnUrl the page that the customer is offered afterwards
     * @param validFor the time from this request to the end of the link, instead of {@code expires}
     * @param locale the language of the pages; by default that of the invoice, or else that of the browser
     * @param refundLateMoney whether the node refunds what it reports as {@code $.Payment.unexpected}
     */
    @Verb(value = "request", reply = CheckoutLink.class)
    public record Request(
            @Subject String id,
            Purpose purpose,
            @Nullable String customer,
            @Nullable BigDecimal amount,
            @Nullable Currency currency,
            @Nullable String description,
            @Nullable Boolean saveMethod,
            @Nullable Presence trySavedMethod,
            @Nullable Instant expires,
            @Nullable String returnUrl,
            @Nullable Duration validFor,
            @Nullable Locale locale,
            @Nullable Boolean refundLateMoney) {
        /** Creates a request without a language, whose unexpected money is left to the business. */
        public Request(
                String id,
                Purpose purpose,
                @Nullable String customer,
                @Nullable BigDecimal amount,
                @Nullable Currency currency,
                @Nullable String description,
                @Nullable Boolean saveMethod,
                @Nullable Presence trySavedMethod,
                @Nullable Instant expires,
                @Nullable String returnUrl,
                @Nullable Duration validFor) {
            this(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    trySavedMethod,
                    expires,
                    returnUrl,
                    validFor,
                    null,
                    null);
        }

        /** Creates a request without a duration. */
        public Request(
                String id,
                Purpose purpose,
                @Nullable String customer,
                @Nullable BigDecimal amount,
                @Nullable Currency currency,
                @Nullable String description,
                @Nullable Boolean saveMethod,
                @Nullable Presence trySavedMethod,
                @Nullable Instant expires,
                @Nullable String returnUrl) {
            this(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    trySavedMethod,
                    expires,
                    returnUrl,
                    null);
        }
        /** Asks for an amount in euros. */
        public static Request forOrder(String order, String customer, BigDecimal amount) {
            return new Request(order, Purpose.ORDER, customer, amount, null, null, null, null, null, null);
        }

        /** Asks for an amount in its currency. */
        public static Request forOrder(String order, String customer, Money amount) {
            return forOrder(order, customer, amount.amount())
                    .in(amount.currency().getCurrencyCode());
        }

        /** Asks for what is owed on an invoice. */
        public static Request forInvoice(String invoice) {
            return new Request(invoice, Purpose.INVOICE, null, null, null, null, null, null, null, null);
        }

        /** Asks for a first or a new default payment method, without a payment. */
        public static Request forPaymentMethod(String id, String customer) {
            return new Request(id, Purpose.PAYMENT_METHOD, customer, null, null, null, null, null, null, null);
        }

        /** Returns a copy in a currency, such as {@code CHF}. */
        public Request in(String code) {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    Currency.getInstance(code.strip().toUpperCase(Locale.ROOT)),
                    description,
                    saveMethod,
                    trySavedMethod,
                    expires,
                    returnUrl,
                    validFor,
                    locale,
                    refundLateMoney);
        }

        /** Returns a copy with this text on the payment page. */
        public Request describedAs(String text) {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    text,
                    saveMethod,
                    trySavedMethod,
                    expires,
                    returnUrl,
                    validFor,
                    locale,
                    refundLateMoney);
        }

        /** Returns a copy that makes the method with which the customer pays their default. */
        public Request savingMethod() {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    true,
                    trySavedMethod,
                    expires,
                    returnUrl,
                    validFor,
                    locale,
                    refundLateMoney);
        }

        /** Returns a copy that first charges the default payment method, and asks the customer only if that fails. */
        public Request tryingSavedMethod(Presence presence) {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    presence,
                    expires,
                    returnUrl,
                    validFor,
                    locale,
                    refundLateMoney);
        }

        /** Returns a copy that expires at this time. A time that has passed is refused (KON-4230). */
        public Request until(Instant time) {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    trySavedMethod,
                    time,
                    returnUrl,
                    null,
                    locale,
                    refundLateMoney);
        }

        /** Returns a copy that expires this long after the customer is asked, however long the run has waited before. */
        public Request validFor(Duration duration) {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    trySavedMethod,
                    null,
                    returnUrl,
                    duration,
                    locale,
                    refundLateMoney);
        }

        /** Returns a copy whose pages are in this language. */
        public Request inLanguage(Locale language) {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    trySavedMethod,
                    expires,
                    returnUrl,
                    validFor,
                    language,
                    refundLateMoney);
        }

        Request refundingLateMoney() {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    trySavedMethod,
                    expires,
                    returnUrl,
                    validFor,
                    locale,
                    true);
        }

        /**
         * Collects the payment for an order, and waits for the outcome. Money is kept only if the result is paid: a cancellation closes the link,
         * and whatever arrives all the same is refunded. If the run is compensated later, so is the payment.
         *
         * @param cancelled the messages that cancel the order
         * @param ask gets the link if the customer has to act, for example to mail its URL
         */
        public Collected collect(Unless cancelled, Consumer<CheckoutLink> ask) {
            return OrderCollection.collect(this, cancelled, ask);
        }

        /** Returns a copy that leads back to this page. */
        public Request returningTo(String url) {
            return new Request(
                    id,
                    purpose,
                    customer,
                    amount,
                    currency,
                    description,
                    saveMethod,
                    trySavedMethod,
                    expires,
                    url,
                    validFor,
                    locale,
                    refundLateMoney);
        }
    }

    /**
     * Withdraws a link. The answer is {@code paid} if the customer was faster. A debit cannot be stopped, so an order's money may still arrive,
     * as {@code $.Payment.unexpected}.
     */
    @Verb(value = "cancel", reply = CheckoutLink.class)
    public record Cancel(@Subject String id) {}

    /**
     * What the node knows about a link's state at Stripe.
     *
     * @param customer Stripe's id of the customer
     * @param session the one session that may be payable
     * @param payment the payment, of which the entity is a copy
     * @param booked the intents whose final outcome has been handled
     * @param awaitsBank whether a completed session has no outcome yet
     * @param abandoned whether money is unexpected
     * @param created the time of the first request
     * @param visited when the customer last opened the link
     * @param nextPoll the time of the only poll that counts
     * @param instructions what the customer has still to do after Stripe's page
     * @param lapsed the intents whose instructions the link no longer waits for, although money may still come
     */
    @ApiStatus.Internal
    public record Progress(
            @Nullable String customer,
            @Nullable String session,
            @Nullable Payment payment,
            List<String> booked,
            boolean awaitsBank,
            boolean abandoned,
            Instant created,
            @Nullable Instant visited,
            @Nullable Instant nextPoll,
            @Nullable Instructions instructions,
            @Nullable List<String> lapsed) {
        /** Creates one without instructions. */
        public Progress(
                @Nullable String customer,
                @Nullable String session,
                @Nullable Payment payment,
                List<String> booked,
                boolean awaitsBank,
                boolean abandoned,
                Instant created,
                @Nullable Instant visited,
                @Nullable Instant nextPoll) {
            this(customer, session, payment, booked, awaitsBank, abandoned, created, visited, nextPoll, null, null);
        }
    }

    /**
     * A bank transfer, voucher or verification that waits for the customer.
     *
     * @param intent Stripe's id of the payment intent or setup intent
     * @param url Stripe's page with the details; empty if it has none
     */
    @ApiStatus.Internal
    public record Instructions(String intent, String url) {}

    /** The reason for an {@link Advance}. */
    @ApiStatus.Internal
    public enum Reason {
        /** A rule has made the request. */
        REQUEST,
        /** The payment is the outcome of the charge that a request has tried first. */
        TRIED,
        /** A rule wants to charge the payment without the customer. */
        HOLD,
        /** The payment is the outcome of such a charge. */
        CHARGED,
        /** The customer wants the payment page. */
        VISIT,
        /** Something may have changed. */
        LOOK,
        /** The poll that was planned for the due time. */
        POLL,
        /** A rule has cancelled the link. */
        CANCEL
    }

    /** Every change of a link is this command, so that they take turns. */
    @ApiStatus.Internal
    @Verb(value = "advance", reply = Advanced.class)
    public record Advance(
            @Subject String id,
            Reason reason,
            @Nullable Request request,
            @Nullable Payment payment,
            @Nullable Instant due) {
        /** Returns one whose reason needs no data. */
        public static Advance of(String id, Reason reason) {
            return new Advance(id, reason, null, null, null);
        }

        /** Returns one about a charge. */
        public static Advance of(Payment payment, Reason reason) {
            return new Advance(payment.id(), reason, null, payment, null);
        }
    }

    /**
     * A link after a change.
     *
     * @param link the link
     * @param sessionUrl Stripe's page, for a visit to an open link
     * @param mayCharge whether the sender must now charge the payment, and report the outcome
     */
    @ApiStatus.Internal
    public record Advanced(CheckoutLink link, @Nullable String sessionUrl, boolean mayCharge) {
        /** Returns the payment of a link for an order or an invoice. */
        public Payment payment() {
            return Objects.requireNonNull(link.progress().payment());
        }
    }
}
