package kontor.subscriptions;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.Locale;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import kontor.sdk.words.Money;
import kontor.subscriptions.ledger.Ledger;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An account's subscription to one product. Change it only through {@link Subscriptions}.
 *
 * @param id the product's name and the account, with a colon between them
 * @param account the customer, as invoices and Stripe know them
 * @param product the name of the {@link Subscriptions}
 * @param status its status
 * @param plan the present plan, or the last one; null before the first
 * @param seats the number of seats
 * @param periodEnd when the present period or trial ends; null if there is none
 * @param scheduled what happens then, if it is not a plain renewal
 * @param balance what the next invoice adds: positive for an amount that was too small to charge, negative for a credit
 * @param currency the currency of all its amounts
 * @param locale the customer's language; null if it is not known
 * @param zone the customer's time zone
 * @param token the secret of the customer's link; null until a link is asked for
 * @param due when the library next has work to do for it
 * @param requests rises with each operation, which starts that work
 * @param ledger the library's own state
 */
@Noun
public record SubscriptionAccount(
        String id,
        @Indexed String account,
        String product,
        @Indexed Status status,
        @Nullable String plan,
        int seats,
        @Nullable Instant periodEnd,
        @Nullable Scheduled scheduled,
        BigDecimal balance,
        Currency currency,
        @Nullable Locale locale,
        ZoneId zone,
        @Indexed @Nullable String token,
        @Indexed @Nullable Instant due,
        long requests,
        @ApiStatus.Internal Ledger ledger) {
    /** The status of a subscription. */
    public enum Status {
        /** The account has never subscribed. */
        NONE,
        TRIAL,
        ACTIVE,
        PAUSED,
        /** Every attempt to collect an invoice has failed. Nothing is served or billed until it is settled. */
        SUSPENDED,
        ENDED
    }

    /**
     * A change that waits for the end of the period.
     *
     * @param kind {@code CHANGED}, {@code PAUSED} or {@code ENDED}
     * @param at when it takes effect
     * @param plan the plan from then on
     */
    public record Scheduled(Kind kind, Instant at, String plan) {}

    /** What has happened to a subscription. */
    public enum Kind {
        /** It has begun, with or without a trial. */
        STARTED,
        /** It was taken over from another system. */
        TAKEN_OVER,
        TRIAL_ENDED,
        RENEWED,
        /** Its plan, interval, seats or price have changed. */
        CHANGED,
        /** A change, pause or cancellation waits for the end of the period. */
        SCHEDULED,
        /** That was withdrawn. */
        UNSCHEDULED,
        PAUSED,
        RESUMED,
        ENDED,
        INVOICED,
        PAYMENT_FAILED,
        SUSPENDED,
        /** No invoice is overdue any more. */
        RECOVERED
    }

    /**
     * Something has happened to a subscription. The events of an account are sent in their order.
     *
     * @param account the account
     * @param product the name of the {@link Subscriptions}
     * @param kind what has happened
     * @param status the status afterwards
     * @param plan the plan afterwards
     * @param price that of a whole period on this plan, without discounts
     * @param at when it has happened
     * @param invoice the id of the invoice that it concerns, if any
     * @param byCustomer whether the customer has asked for it on their page
     */
    @Verb("changed")
    public record Changed(
            @Subject String account,
            String product,
            Kind kind,
            Status status,
            @Nullable String plan,
            @Nullable Money price,
            Instant at,
            @Nullable String invoice,
            boolean byCustomer) {}

    /**
     * Lets the library do what is due for a subscription. It is harmless at any time.
     *
     * @param id the subscription's id
     * @param at the time for which the library has planned it
     */
    @Verb("woken")
    public record Woken(@Subject String id, @Nullable Instant at) {}

    /** Returns whether the account may use the product. */
    public boolean isServed() {
        return status == Status.TRIAL || status == Status.ACTIVE;
    }

    /** Returns whether every attempt to collect one of its invoices has failed. That may also be so after it has ended. */
    public boolean hasOverdueInvoice() {
        return ledger.arrears().isOverdue();
    }
}
