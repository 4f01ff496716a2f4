package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.Account;
import com.stripe.net.RequestOptions;
import com.stripe.param.AccountCreateParams;
import com.stripe.param.AccountCreateParams.Capabilities;
import com.stripe.param.AccountLinkCreateParams;
import com.stripe.param.AccountListParams;
import com.stripe.param.TransferCreateParams;
import com.stripe.param.TransferListParams;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.port.CallAttempt;
import kontor.sdk.api.StripeApi.AccountLink;
import kontor.sdk.api.StripeApi.AccountStatus;
import kontor.sdk.api.StripeApi.ConnectedAccount;
import kontor.sdk.api.StripeApi.NewAccountLink;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import kontor.sdk.api.StripeApi.NewTransfer;
import kontor.sdk.api.StripeApi.Transfer;
import org.jspecify.annotations.Nullable;

/**
 * Stripe Connect: the accounts of those who are paid through the business, and transfers to them. A platform keeps the first
 * version of accounts for as long as Stripe lets it; only Stripe's refusal leads to {@link AccountsV2}.
 */
final class ConnectedAccounts {
    private static final String INACTIVE = "inactive";

    private final StripeClient stripe;
    private final AccountsV2 second;

    ConnectedAccounts(StripeClient stripe) {
        this.stripe = stripe;
        this.second = new AccountsV2(stripe);
    }

    ConnectedAccount open(NewConnectedAccount request, CallAttempt attempt) throws StripeException, IOException {
        var marks = new Marks(attempt);
        var id = IdempotentCreate.create(attempt, () -> find(marks), () -> key -> create(request, marks, key));
        return new ConnectedAccount(id, request.email(), request.type());
    }

    private @Nullable String find(Marks marks) throws StripeException {
        var page = AccountListParams.builder().setLimit(Marks.PAGE).build();
        try {
            var found = marks.find(
                    stripe.v1().accounts().list(page), Account::getCreated, one -> marks.isOfStep(one.getMetadata()));
            if (found != null) {
                return found.getId();
            }
        } catch (StripeException e) {
            if (!AccountsV2.isRequiredBy(e)) {
                throw e;
            }
        }
        return second.find(marks);
    }

    private String create(NewConnectedAccount request, Marks marks, RequestOptions key) throws StripeException {
        var params = AccountCreateParams.builder()
                .setEmail(request.email())
                // Passed through unchecked: Stripe decides which types exist.
                .putExtraParam("type", request.type())
                .putAllMetadata(marks.metadata());
        if (!request.type().equals("standard")) {
            params.setCapabilities(Capabilities.builder()
                    .setCardPayments(Capabilities.CardPayments.builder()
                            .setRequested(true)
                            .build())
                    .setTransfers(
                            Capabilities.Transfers.builder().setRequested(true).build())
                    .build());
        }
        try {
            return stripe.v1().accounts().create(params.build(), key).getId();
        } catch (StripeException e) {
            if (!AccountsV2.isRequiredBy(e)) {
                throw e;
            }
            return second.create(request, marks, key);
        }
    }

    // No idempotency key: a link is valid for minutes, and the one from an earlier attempt may have expired.
    AccountLink link(NewAccountLink request) throws StripeException {
        try {
            return firstLink(request);
        } catch (StripeException e) {
            var link = AccountsV2.isUnavailable(e) ? second.link(request) : null;
            if (link == null) {
                throw e;
            }
            return link;
        }
    }

    private AccountLink firstLink(NewAccountLink request) throws StripeException {
        var created = stripe.v1()
                .accountLinks()
                .create(AccountLinkCreateParams.builder()
                        .setAccount(request.account())
                        .setRefreshUrl(request.refreshUrl())
                        .setReturnUrl(request.returnUrl())
                        .setType(AccountLinkCreateParams.Type.ACCOUNT_ONBOARDING)
                        .build());
        return new AccountLink(created.getUrl(), Instant.ofEpochSecond(created.getExpiresAt()));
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

    /** With {@code isShare}, the amount is in the currency of the payment instead of the request's. */
    Transfer transfer(NewTransfer request, boolean isShare, CallAttempt attempt) throws StripeException, IOException {
        var marks = new Marks(attempt);
        var toAccount = TransferListParams.builder()
                .setDestination(request.destination())
                .setLimit(Marks.PAGE)
                .build();
        var created = IdempotentCreate.create(
                attempt,
                () -> marks.find(
                        stripe.v1().transfers().list(toAccount),
                        com.stripe.model.Transfer::getCreated,
                        one -> marks.isOfStep(one.getMetadata())),
                () -> {
                    var funds = TransferFunds.of(stripe, request, isShare, attempt.times());
                    var params = TransferCreateParams.builder()
                            .setAmount(funds.minor())
                            .setCurrency(funds.currency())
                            .setDestination(request.destination())
                            .setSourceTransaction(funds.charge())
                            .putAllMetadata(marks.metadata())
                            .build();
                    return key -> stripe.v1().transfers().create(params, key);
                });
        return new Transfer(
                created.getId(),
                Money.major(created.getAmount(), created.getCurrency()),
                request.destination(),
                created.getCurrency());
    }
}
