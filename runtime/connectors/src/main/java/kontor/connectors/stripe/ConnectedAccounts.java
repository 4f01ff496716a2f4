package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.param.AccountCreateParams;
import com.stripe.param.AccountCreateParams.Capabilities;
import com.stripe.param.AccountLinkCreateParams;
import com.stripe.param.AccountListParams;
import com.stripe.param.TransferCreateParams;
import com.stripe.param.TransferListParams;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.AccountLink;
import kontor.sdk.api.StripeApi.AccountStatus;
import kontor.sdk.api.StripeApi.ConnectedAccount;
import kontor.sdk.api.StripeApi.NewAccountLink;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import kontor.sdk.api.StripeApi.NewTransfer;
import kontor.sdk.api.StripeApi.Transfer;
import org.jspecify.annotations.Nullable;

/** Stripe Connect: the accounts of those who are paid through the business, and transfers to them. */
final class ConnectedAccounts {
    private static final long PAGE = 100;
    private static final String INACTIVE = "inactive";

    private final StripeClient stripe;
    private final Once once;

    ConnectedAccounts(StripeClient stripe, Once once) {
        this.stripe = stripe;
        this.once = once;
    }

    ConnectedAccount open(NewConnectedAccount wanted, String step) throws StripeException {
        var params = AccountCreateParams.builder()
                .setEmail(wanted.email())
                // Passed through unchecked: Stripe decides which types exist.
                .putExtraParam("type", wanted.type())
                .putMetadata(Once.STEP, step);
        if (!wanted.type().equals("standard")) {
            params.setCapabilities(Capabilities.builder()
                    .setCardPayments(Capabilities.CardPayments.builder()
                            .setRequested(true)
                            .build())
                    .setTransfers(
                            Capabilities.Transfers.builder().setRequested(true).build())
                    .build());
        }
        var made = once.make(
                step,
                key -> stripe.v1().accounts().create(params.build(), key),
                () -> Once.of(
                        step,
                        stripe.v1()
                                .accounts()
                                .list(AccountListParams.builder().setLimit(PAGE).build())));
        return new ConnectedAccount(made.getId(), wanted.email(), wanted.type());
    }

    // No idempotency key: a link is valid for minutes, and the one from an earlier attempt may have expired.
    AccountLink link(NewAccountLink wanted) throws StripeException {
        var made = stripe.v1()
                .accountLinks()
                .create(AccountLinkCreateParams.builder()
                        .setAccount(wanted.account())
                        .setRefreshUrl(wanted.refreshUrl())
                        .setReturnUrl(wanted.returnUrl())
                        .setType(AccountLinkCreateParams.Type.ACCOUNT_ONBOARDING)
                        .build());
        return new AccountLink(made.getUrl(), Instant.ofEpochSecond(made.getExpiresAt()));
    }

    AccountStatus status(String id) throws StripeException {
        var account = stripe.v1().accounts().retrieve(id);
        var can = account.getCapabilities();
        var due = account.getRequirements() == null
                ? null
                : account.getRequirements().getCurrentlyDue();
        return new AccountStatus(
                account.getId(),
                can == null ? INACTIVE : Objects.requireNonNullElse(can.getTransfers(), INACTIVE),
                can == null ? INACTIVE : Objects.requireNonNullElse(can.getCardPayments(), INACTIVE),
                Boolean.TRUE.equals(account.getPayoutsEnabled()),
                due == null ? List.of() : List.copyOf(due));
    }

    Transfer transfer(NewTransfer wanted, String step) throws StripeException {
        var params = TransferCreateParams.builder()
                .setAmount(Money.minor(wanted.amount(), wanted.currency()))
                .setCurrency(wanted.currency())
                .setDestination(wanted.destination())
                .setSourceTransaction(charge(wanted.paymentIntent()))
                .putMetadata(Once.STEP, step)
                .build();
        var made = once.make(
                step,
                key -> stripe.v1().transfers().create(params, key),
                () -> Once.of(
                        step,
                        stripe.v1()
                                .transfers()
                                .list(TransferListParams.builder()
                                        .setDestination(wanted.destination())
                                        .setLimit(PAGE)
                                        .build())));
        return new Transfer(made.getId(), Money.major(made.getAmount(), made.getCurrency()), wanted.destination());
    }

    // A transfer names the charge that funds it; a payment has one charge per attempt.
    private @Nullable String charge(@Nullable String paymentIntent) throws StripeException {
        if (paymentIntent == null || !paymentIntent.startsWith("pi_")) {
            return paymentIntent;
        }
        var charge = stripe.v1().paymentIntents().retrieve(paymentIntent).getLatestCharge();
        if (charge == null) {
            throw new KontorException(
                    "KON-4220",
                    "the payment " + paymentIntent + " has taken no money yet, so nothing of it can be moved");
        }
        return charge;
    }
}
