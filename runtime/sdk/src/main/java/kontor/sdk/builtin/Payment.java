package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Currency;
import kontor.sdk.Indexed;
import kontor.sdk.IndexedBy;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The payment of an invoice or an order.
 *
 * <p>If no payment provider is configured, the payment stays {@code due} and its error says so; charging it again
 * retries it. A payment that the provider has not decided yet, such as a direct debit, is {@code due} and has an
 * intent. {@code $.Payment.pending} reports it, and {@code succeeded} or {@code failed} follows within days. A request that Stripe refuses is no decline: the payment
 * stays {@code due}, and {@code $.Payment.refused} reports it.
 *
 * @param id the id of the invoice or order, so that each is charged once
 * @param account the payer
 * @param invoice the invoice that is paid
 * @param order the order that is paid
 * @param amount the amount, with as many decimal places as the currency has
 * @param status the status of the payment
 * @param intent the provider's id of the payment
 * @param error the provider's reason for declining it, or the reason why it is still due
 * @param currency the currency; null for euros
 * @param declineCode Stripe's code for a decline, such as {@code insufficient_funds} or {@code authentication_required}. With a link, it is
 *     {@code no_payment_method} if Stripe knows no default payment method or no such customer
 * @param link the {@link CheckoutLink} through which the customer was asked to pay
 */
@Noun(verbs = {"succeeded", "failed", "pending", "refused"})
@IndexedBy("intent")
@IndexedBy("invoice")
public record Payment(
        String id,
        @Indexed String account,
        @Nullable String invoice,
        @Indexed @Nullable String order,
        BigDecimal amount,
        @Indexed Status status,
        @Nullable String intent,
        @Nullable String error,
        @Nullable Currency currency,
        @Nullable String declineCode,
        @Nullable String link) {
    /** Creates a payment without a decline code or a link. */
    public Payment(
            String id,
            String account,
            @Nullable String invoice,
            @Nullable String order,
            BigDecimal amount,
            Status status,
            @Nullable String intent,
            @Nullable String error,
            @Nullable Currency currency) {
        this(id, account, invoice, order, amount, status, intent, error, currency, null, null);
    }

    /** Creates a payment in euros. */
    public Payment(
            String id,
            String account,
            @Nullable String invoice,
            @Nullable String order,
            BigDecimal amount,
            Status status,
            @Nullable String intent,
            @Nullable String error) {
        this(id, account, invoice, order, amount, status, intent, error, null);
    }

    /** Returns whether Stripe has refused the request itself (KON-4220). The customer's bank was not asked, and the customer cannot help. */
    public boolean isRefused() {
        return status == Status.DUE && intent == null && error != null && error.startsWith(Code.STRIPE_REFUSED.id());
    }

    /** The status of a payment. */
    public enum Status {
        DUE,
        SUCCEEDED,
        DECLINED
    }

    /**
     * Money has arrived that was not owed. It is sent instead of {@code succeeded}, and nothing is refunded unless a rule does so.
     *
     * @param payment the id of the payment that holds the money
     * @param link the id of the order or invoice for which it was meant
     * @param account the payer
     * @param amount the amount
     * @param currency the currency; null for euros
     */
    @Verb("unexpected")
    public record Unexpected(
            @Subject String payment,
            String link,
            String account,
            BigDecimal amount,
            @Nullable Currency currency) {
        /** Returns the request that gives all of it back. */
        public Refund.Process refund() {
            return new Refund.Process(null, payment, amount, currency);
        }
    }

    /**
     * Stripe has collected money through a checkout link that this store does not know, as after a restore. There is no {@link Payment} until
     * the link is requested again, which adopts the money.
     *
     * @param link the id of the order or invoice for which it was meant
     * @param intent Stripe's id of the payment
     * @param amount the amount
     * @param currency the currency
     */
    @Verb("unmatched")
    public record Unmatched(@Subject String link, String intent, BigDecimal amount, Currency currency) {}

    /**
     * A customer has disputed a payment with their bank. It is sent once for each dispute, and changes neither the payment nor its invoice.
     *
     * @param dispute Stripe's id of the dispute
     * @param payment the id of the {@link Payment}; null if there is none, as for a call of {@code api.stripe}
     * @param intent Stripe's id of the payment; null for a charge that was made without an intent
     * @param amount the disputed amount, which may differ from the payment's
     * @param currency the currency
     * @param reason Stripe's word, such as {@code fraudulent} or {@code product_not_received}
     * @param deadline the time by which Stripe needs evidence; null if the bank accepts none
     * @param stage whether it is an inquiry or a chargeback; null if that is not known
     */
    @Verb("disputed")
    public record Disputed(
            @Subject String dispute,
            @Nullable String payment,
            @Nullable String intent,
            BigDecimal amount,
            Currency currency,
            String reason,
            @Nullable Instant deadline,
            PaymentDispute.@Nullable Stage stage) {
        /** Creates one whose stage is not known. */
        public Disputed(
                String dispute,
                @Nullable String payment,
                @Nullable String intent,
                BigDecimal amount,
                Currency currency,
                String reason,
                @Nullable Instant deadline) {
            this(dispute, payment, intent, amount, currency, reason, deadline, null);
        }
    }

    /**
     * An inquiry has become a chargeback: the bank has taken the money, and Stripe needs evidence again. It is sent once, after
     * {@link Disputed}, which describes the components.
     */
    @Verb("disputeEscalated")
    public record DisputeEscalated(
            @Subject String dispute,
            @Nullable String payment,
            @Nullable String intent,
            BigDecimal amount,
            Currency currency,
            String reason,
            @Nullable Instant deadline) {}

    /**
     * A dispute has been decided. It is sent once, after {@link Disputed}, which describes the other components.
     *
     * @param outcome whether the business keeps the money
     */
    @Verb("disputeClosed")
    public record DisputeClosed(
            @Subject String dispute,
            @Nullable String payment,
            @Nullable String intent,
            BigDecimal amount,
            Currency currency,
            String reason,
            @Nullable Instant deadline,
            DisputeOutcome outcome) {
        /** Returns whether the money has gone back to the customer. */
        public boolean isLost() {
            return outcome == DisputeOutcome.LOST;
        }
    }

    /** The end of a dispute, for the business. */
    public enum DisputeOutcome {
        WON,
        LOST
    }

    /**
     * Compares a payment with Stripe. It books the outcome of a debit, refunds that were made at Stripe, and refunds that have failed.
     *
     * @param id the payment's id
     */
    @Verb(value = "check", action = true)
    public record Check(@Subject String id) {}

    /**
     * Charges the account of an invoice. After a lost dispute, set the invoice to {@code open} and send this to collect it again.
     *
     * @param invoice the invoice's id
     */
    @Verb(value = "charge", reply = Payment.class)
    public record Charge(@Subject String invoice) {}

    /**
     * Collects the payment for an order. {@code $.Payment.succeeded} or {@code $.Payment.failed} reports the result.
     *
     * @param order the order's id
     * @param customer the payer
     * @param amount the amount to charge, which is rounded half up to the currency's minor unit
     * @param currency the currency; null for euros
     */
    @Verb(value = "process", action = true)
    public record Process(
            @Subject String order,
            String customer,
            BigDecimal amount,
            @Nullable Currency currency) {
        /** Creates a request for a payment in euros. */
        public Process(String order, String customer, BigDecimal amount) {
            this(order, customer, amount, null);
        }
    }
}
