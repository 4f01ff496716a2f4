package kontor.sdk.api;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * The client for Stripe, built on Stripe's own library. Every call passes its step's idempotency key, so a call that is
 * repeated after a crash takes effect once.
 *
 * <p>Amounts are decimals in the currency's main unit ({@code 29.90}), and are converted to minor units for Stripe. An
 * amount with a fraction of a cent is refused (KON-4213). A request that Stripe rejects is refused with KON-4220, but a
 * declined card returns a payment with the status {@code declined}.
 *
 * <p>Without an API key, a node in development uses a sandbox, and a node in production refuses the call (KON-4210).
 */
public final class StripeApi {
    private static final String NAME = "stripe";

    /**
     * The parts of a payment intent that rules need.
     *
     * @param id Stripe's id
     * @param status {@code succeeded}, {@code declined}, or another of Stripe's statuses, such as {@code processing}
     * @param amount the amount, with as many decimal places as the currency has
     * @param customer the payer, as the rule named them
     * @param error Stripe's explanation, if the payment was declined
     * @param declineCode Stripe's code for the decline, such as {@code insufficient_funds}
     */
    public record PaymentIntent(
            String id,
            String status,
            BigDecimal amount,
            @Nullable String customer,
            @Nullable String error,
            @Nullable String declineCode) {
        /** Creates one without a decline code. */
        public PaymentIntent(
                String id, String status, BigDecimal amount, @Nullable String customer, @Nullable String error) {
            this(id, status, amount, customer, error, null);
        }

        /** Returns whether the money has been collected. */
        public boolean succeeded() {
            return status.equals("succeeded");
        }
    }

    /**
     * A request for a payment intent, which is confirmed immediately with a saved payment method.
     *
     * @param amount the amount to charge
     * @param currency the three-letter code
     * @param customer the payer: Stripe's id ({@code cus_...}), a mail address that Stripe knows, or your own id,
     *     stored in the customer's {@code kontor} metadata at Stripe. Refused (KON-4214) if no customer matches
     * @param description the text that Stripe displays
     * @param paymentMethod one of the customer's payment methods ({@code pm_...}); null for their default
     * @param present true if the customer has just asked for this charge. It is declined if the bank wants them to authenticate
     */
    public record NewPaymentIntent(
            BigDecimal amount,
            String currency,
            String customer,
            @Nullable String description,
            @Nullable String paymentMethod,
            @Nullable Boolean present) {
        /** Creates a request to charge the default payment method in the customer's absence. */
        public NewPaymentIntent(BigDecimal amount, String currency, String customer, @Nullable String description) {
            this(amount, currency, customer, description, null, null);
        }

        /** Returns a copy that charges this payment method. */
        public NewPaymentIntent withPaymentMethod(String id) {
            return new NewPaymentIntent(amount, currency, customer, description, id, present);
        }
    }

    /**
     * The account of a party that is paid through the business. It cannot receive transfers until its owner has been
     * onboarded.
     */
    public record ConnectedAccount(String id, String email, String type) {}

    /** A request for a connected account. The type is {@code express}, {@code standard} or {@code custom}. */
    public record NewConnectedAccount(String email, String type) {}

    /**
     * The current capabilities of a connected account. A capability is {@code active}, {@code pending} while Stripe
     * reviews the submitted information, or {@code inactive} while information is missing.
     *
     * @param id Stripe's id
     * @param transfers the capability to receive transfers
     * @param cardPayments the capability to accept cards
     * @param payoutsEnabled whether Stripe pays out to the account's bank
     * @param due the information that Stripe still requires, by Stripe's names, such as {@code external_account}
     */
    public record AccountStatus(
            String id, String transfers, String cardPayments, boolean payoutsEnabled, List<String> due) {
        /** Returns whether the account can receive transfers. */
        public boolean takesTransfers() {
            return transfers.equals("active");
        }
    }

    /**
     * A link to the Stripe page on which the owner of a connected account enters their identity and bank details. The
     * link works once, for a few minutes: create it when the owner clicks, and do not mail it.
     */
    public record AccountLink(String url, Instant expiresAt) {}

    /**
     * A request for an account link.
     *
     * @param account the connected account
     * @param refreshUrl the page to which Stripe sends the owner if the link is no longer valid; it should create a new
     *     link
     * @param returnUrl the page to which Stripe sends the owner on leaving; {@link #accountStatus} shows whether
     *     onboarding is complete
     */
    public record NewAccountLink(String account, String refreshUrl, String returnUrl) {}

    /**
     * A transfer of money to a connected account.
     *
     * @param id Stripe's id
     * @param amount the amount that was transferred
     * @param destination the connected account
     * @param currency the three-letter code of that amount; null in a rehearsal, and for a transfer that an earlier release has made
     */
    public record Transfer(
            String id,
            BigDecimal amount,
            String destination,
            @Nullable String currency) {
        /** Creates a transfer whose currency is not known. */
        public Transfer(String id, BigDecimal amount, String destination) {
            this(id, amount, destination, null);
        }
    }

    /**
     * A request for a transfer.
     *
     * @param amount the amount to transfer
     * @param currency the three-letter code
     * @param destination the connected account
     * @param paymentIntent the payment that funds the transfer, so that it need not wait until the money is available;
     *     null to use the available balance
     */
    public record NewTransfer(
            BigDecimal amount,
            String currency,
            String destination,
            @Nullable String paymentIntent) {
        /** Creates a request for a transfer from the available balance. */
        public NewTransfer(BigDecimal amount, String currency, String destination) {
            this(amount, currency, destination, null);
        }
    }

    /**
     * A refund of a payment.
     *
     * @param id Stripe's id
     * @param status {@code succeeded}; {@code pending} or {@code requires_action} while it is in progress;
     *     {@code failed} or {@code canceled}
     * @param amount the refunded amount
     * @param paymentIntent the payment
     */
    public record Refund(String id, String status, BigDecimal amount, String paymentIntent) {}

    /**
     * The current status of a payment or a refund.
     *
     * @param id Stripe's id
     * @param status as in {@link PaymentIntent} or {@link Refund}
     * @param error the reason why it failed or is not complete, if Stripe gives one
     * @param declineCode Stripe's code for a declined payment
     */
    public record Standing(
            String id,
            String status,
            @Nullable String error,
            @Nullable String declineCode) {
        /** Creates one without a decline code. */
        public Standing(String id, String status, @Nullable String error) {
            this(id, status, error, null);
        }
    }

    /** A request for a refund. */
    public record NewRefund(String paymentIntent, BigDecimal amount) {}

    /** Charges a customer an amount in euros. The payment intent is created and confirmed in one call. */
    public PaymentIntent createPaymentIntent(BigDecimal amount, String customer) {
        return createPaymentIntent(new NewPaymentIntent(amount, "eur", customer, null));
    }

    /** Charges a customer. The payment intent is created and confirmed in one call. */
    public PaymentIntent createPaymentIntent(NewPaymentIntent wanted) {
        return Run.current().call(NAME, "createPaymentIntent", wanted, PaymentIntent.class);
    }

    /** Opens an account for a party that is paid through the business. */
    public ConnectedAccount createConnectedAccount(String email, String type) {
        return Run.current()
                .call(NAME, "createConnectedAccount", new NewConnectedAccount(email, type), ConnectedAccount.class);
    }

    /**
     * Creates a link to the page on which the owner of a connected account enters the information that Stripe requires.
     */
    public AccountLink createAccountLink(NewAccountLink wanted) {
        return Run.current().call(NAME, "createAccountLink", wanted, AccountLink.class);
    }

    /** Returns the current capabilities of a connected account. */
    public AccountStatus accountStatus(String account) {
        return Run.current().call(NAME, "accountStatus", account, AccountStatus.class);
    }

    /** Transfers an amount in euros from the available balance to a connected account. */
    public Transfer transfer(BigDecimal amount, String destination) {
        return transfer(new NewTransfer(amount, "eur", destination));
    }

    /**
     * Transfers part of a payment, in the payment's currency, to a connected account. If Stripe has converted the payment, the part is
     * converted at the same rate and rounded down. The run waits until Stripe has settled the payment: up to an hour for a card,
     * and days for a bank debit.
     */
    public Transfer transfer(BigDecimal amount, String destination, String paymentIntent) {
        // The recorded request has to stay as waiting runs have it, so the connector learns the rest from a hint.
        var request = new LinkedHashMap<String, Object>();
        request.put("amount", amount);
        request.put("currency", "eur");
        request.put("destination", destination);
        if (paymentIntent != null) {
            request.put("paymentIntent", paymentIntent);
            request.put(Run.HINT, "share");
        }
        return Run.current().call(NAME, "transfer", request, Transfer.class);
    }

    /** Transfers an amount to a connected account. */
    public Transfer transfer(NewTransfer wanted) {
        return Run.current().call(NAME, "transfer", wanted, Transfer.class);
    }

    /** Refunds a payment, in whole or in part. */
    public Refund refund(String paymentIntent, BigDecimal amount) {
        return Run.current().call(NAME, "refund", new NewRefund(paymentIntent, amount), Refund.class);
    }

    /** Returns whether Stripe knows a customer, and has a default payment method for them. A charge may still be declined. */
    public boolean hasPaymentMethod(String customer) {
        return Run.current().call(NAME, "hasPaymentMethod", customer, Boolean.class);
    }

    /** Returns the current status of a payment. */
    public Standing paymentStatus(String paymentIntent) {
        return Run.current().call(NAME, "paymentStatus", paymentIntent, Standing.class);
    }

    /** Returns the current status of a refund. */
    public Standing refundStatus(String refund) {
        return Run.current().call(NAME, "refundStatus", refund, Standing.class);
    }
}
