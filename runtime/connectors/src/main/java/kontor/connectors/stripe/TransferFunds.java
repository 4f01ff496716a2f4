package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.BalanceTransaction;
import com.stripe.model.Charge;
import com.stripe.model.PaymentIntent;
import com.stripe.param.ChargeRetrieveParams;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import kontor.kernel.model.Json;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Connector;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.NewTransfer;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The money that a transfer moves. One that is funded by a charge must be in the currency in which that charge has settled.
 *
 * @param minor the amount in minor units
 * @param charge the charge that funds it; null for the available balance
 */
record TransferFunds(long minor, String currency, @Nullable String charge) {

    // Longer than any bank debit takes.
    private static final Duration LONGEST_WAIT = Duration.ofDays(30);
    private static final long FIRST_PAUSE_SECONDS = 2;
    private static final long LONGEST_PAUSE_SECONDS = 3_600;

    static TransferFunds of(StripeClient stripe, NewTransfer request, boolean isShare, CallAttempt.Times times)
            throws StripeException {
        var source = request.paymentIntent();
        var payment = source != null && source.startsWith("pi_")
                ? stripe.v1().paymentIntents().retrieve(source)
                : null;
        if (isShare && payment != null && "processing".equals(payment.getStatus())) {
            throw unsettled(payment.getId(), times);
        }
        var id = payment == null ? source : latestCharge(payment);
        if (!isShare || id == null) {
            return new TransferFunds(Money.minor(request.amount(), request.currency()), request.currency(), id);
        }
        try {
            var charge = stripe.v1()
                    .charges()
                    .retrieve(
                            id,
                            ChargeRetrieveParams.builder()
                                    .addExpand("balance_transaction")
                                    .build());
            long share = Money.minor(request.amount(), charge.getCurrency());
            requireSettled(charge, times);
            var settled = charge.getBalanceTransactionObject();
            return settled == null || settled.getCurrency().equals(charge.getCurrency())
                    ? new TransferFunds(share, charge.getCurrency(), id)
                    : converted(share, charge.getAmount(), settled, id);
        } catch (StripeException e) {
            if (payment == null || !StripeErrors.isUnreadable(e)) {
                throw e;
            }
            // A restricted key may not read balances. Stripe refuses the transfer if the charge has settled in another
            // currency.
            return new TransferFunds(Money.minor(request.amount(), payment.getCurrency()), payment.getCurrency(), id);
        }
    }

    private static void requireSettled(Charge charge, CallAttempt.Times times) {
        if ("failed".equals(charge.getStatus())) {
            throw new KontorException(
                    Code.STRIPE_REFUSED, "the charge " + charge.getId() + " has failed, so nothing of it can be moved");
        }
        // Stripe sends null until the transaction exists. A stand-in that has none leaves the field out.
        var isAwaited = Json.parse(charge.getLastResponse().body())
                .path("balance_transaction")
                .isNull();
        if (isAwaited || "pending".equals(charge.getStatus())) {
            throw unsettled(charge.getId(), times);
        }
    }

    private static RuntimeException unsettled(String payment, CallAttempt.Times times) {
        var waited = Duration.between(times.step(), times.now());
        if (waited.compareTo(LONGEST_WAIT) > 0) {
            return new KontorException(
                    Code.STRIPE_REFUSED,
                    "Stripe has not settled " + payment + " after " + LONGEST_WAIT.toDays()
                            + " days, so no share of it was sent; look at the payment there");
        }
        return new Connector.NotYet(
                "the share waits until Stripe has settled " + payment,
                Duration.ofSeconds(Math.clamp(waited.toSeconds() / 4, FIRST_PAUSE_SECONDS, LONGEST_PAUSE_SECONDS)));
    }

    // Rounded down, so that the shares of a payment never exceed it.
    private static TransferFunds converted(long share, long paid, BalanceTransaction settled, String charge) {
        var minor = BigDecimal.valueOf(settled.getAmount())
                .multiply(BigDecimal.valueOf(share))
                .divide(BigDecimal.valueOf(paid), 0, RoundingMode.DOWN);
        return new TransferFunds(
                Money.roundedDown(minor.longValueExact(), settled.getCurrency()), settled.getCurrency(), charge);
    }

    // A payment has one charge for each attempt.
    private static String latestCharge(PaymentIntent payment) {
        if (payment.getLatestCharge() == null) {
            throw new KontorException(
                    Code.STRIPE_REFUSED,
                    "the payment " + payment.getId() + " has taken no money yet, so nothing of it can be moved");
        }
        return payment.getLatestCharge();
    }
}
