package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.BalanceTransaction;
import com.stripe.model.PaymentIntent;
import com.stripe.param.ChargeRetrieveParams;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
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

    private static final List<Integer> UNREADABLE = List.of(403, 404);

    static TransferFunds of(StripeClient stripe, NewTransfer request, boolean isShare) throws StripeException {
        var source = request.paymentIntent();
        var payment = source != null && source.startsWith("pi_") ? charged(stripe, source) : null;
        var id = payment == null ? source : payment.getLatestCharge();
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
            var settled = charge.getBalanceTransactionObject();
            return settled == null || settled.getCurrency().equals(charge.getCurrency())
                    ? new TransferFunds(share, charge.getCurrency(), id)
                    : converted(share, charge.getAmount(), settled, id);
        } catch (StripeException e) {
            if (payment == null || e.getStatusCode() == null || !UNREADABLE.contains(e.getStatusCode())) {
                throw e;
            }
            // A restricted key may not read balances. Stripe refuses the transfer if the charge has settled in another
            // currency.
            return new TransferFunds(Money.minor(request.amount(), payment.getCurrency()), payment.getCurrency(), id);
        }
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
    private static PaymentIntent charged(StripeClient stripe, String id) throws StripeException {
        var payment = stripe.v1().paymentIntents().retrieve(id);
        if (payment.getLatestCharge() == null) {
            throw new KontorException(
                    Code.STRIPE_REFUSED,
                    "the payment " + id + " has taken no money yet, so nothing of it can be moved");
        }
        return payment;
    }
}
