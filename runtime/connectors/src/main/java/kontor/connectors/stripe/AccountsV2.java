package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.net.RequestOptions;
import com.stripe.param.v2.core.AccountCreateParams;
import com.stripe.param.v2.core.AccountCreateParams.Defaults;
import com.stripe.param.v2.core.AccountCreateParams.Defaults.Responsibilities;
import com.stripe.param.v2.core.AccountCreateParams.Defaults.Responsibilities.FeesCollector;
import com.stripe.param.v2.core.AccountCreateParams.Defaults.Responsibilities.LossesCollector;
import com.stripe.param.v2.core.AccountCreateParams.Identity;
import com.stripe.param.v2.core.AccountLinkCreateParams;
import com.stripe.param.v2.core.AccountLinkCreateParams.UseCase;
import com.stripe.param.v2.core.AccountLinkCreateParams.UseCase.AccountOnboarding;
import com.stripe.param.v2.core.AccountListParams;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import kontor.connectors.stripe.IdempotentCreate.Finder;
import kontor.sdk.api.StripeApi.AccountLink;
import kontor.sdk.api.StripeApi.NewAccountLink;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import org.jspecify.annotations.Nullable;

/**
 * Connected accounts through Accounts v2, which new platforms must use (https://docs.stripe.com/connect/accounts-v2). The first
 * version still reports their status, and transfers to them.
 */
final class AccountsV2 {
    private static final long PAGE = 20;
    private static final Set<Integer> UNAVAILABLE = Set.of(400, 403, 404);
    private static final Map<String, String> DASHBOARDS = Map.of("standard", "full", "custom", "none");
    private static final Map<String, Object> REQUESTED = Map.of("requested", true);
    private static final Map<String, Object> CONFIGURATION = Map.of(
            "merchant", Map.of("capabilities", Map.of("card_payments", REQUESTED)),
            "recipient", Map.of("capabilities", Map.of("stripe_balance", Map.of("stripe_transfers", REQUESTED))));

    private final StripeClient stripe;

    AccountsV2(StripeClient stripe) {
        this.stripe = stripe;
    }

    /** Whether an answer of the first version says that the platform must use this one. The refusal has no code. */
    static boolean isRequiredBy(StripeException e) {
        return isUnavailable(e) && String.valueOf(e.getMessage()).matches("(?s).*(Accounts v1|/v2/core/accounts).*");
    }

    /** Whether Stripe says that the platform or its key has no such operation or object. */
    static boolean isUnavailable(StripeException e) {
        return e.getStatusCode() != null && UNAVAILABLE.contains(e.getStatusCode());
    }

    /** Creates the equivalent of a type of the first version, and returns its id. */
    String create(NewConnectedAccount request, Marks marks, RequestOptions key) throws StripeException {
        var dashboard = DASHBOARDS.getOrDefault(request.type(), request.type());
        var params = AccountCreateParams.builder()
                .setContactEmail(request.email())
                .putExtraParam("dashboard", dashboard)
                .putExtraParam("configuration", CONFIGURATION)
                .setDefaults(defaults(dashboard.equals("full")))
                .setIdentity(identity())
                .putAllMetadata(marks.metadata())
                .build();
        // The first version may have saved its refusal under the step's key.
        var own = RequestOptions.builder()
                .setIdempotencyKey(key.getIdempotencyKey() + "~v2")
                .build();
        try {
            return stripe.v2().core().accounts().create(params, own).getId();
        } catch (StripeException e) {
            // This version says it in the code, where the client does not look.
            if ("idempotency_error".equals(e.getCode()) && isUnavailable(e)) {
                throw new IdempotencyException(e.getMessage(), e.getRequestId(), e.getCode(), e.getStatusCode());
            }
            throw e;
        }
    }

    private static Defaults defaults(boolean isIndependent) {
        return Defaults.builder()
                .setResponsibilities(Responsibilities.builder()
                        .setFeesCollector(isIndependent ? FeesCollector.STRIPE : FeesCollector.APPLICATION)
                        .setLossesCollector(isIndependent ? LossesCollector.STRIPE : LossesCollector.APPLICATION)
                        .build())
                .build();
    }

    // The first version assumes the platform's country; this one must be told. If the key may not read it, Stripe's
    // refusal of
    // the account says what is missing.
    private @Nullable Identity identity() throws StripeException {
        var country = ifAvailable(() -> stripe.v1().accounts().retrieveCurrent().getCountry());
        return country == null
                ? null
                : Identity.builder()
                        .setCountry(country.toLowerCase(Locale.ROOT))
                        .build();
    }

    private static <T> @Nullable T ifAvailable(Finder<T> read) throws StripeException {
        try {
            return read.find();
        } catch (StripeException e) {
            if (isUnavailable(e)) {
                return null;
            }
            throw e;
        }
    }

    /** Returns the id of the step's account; null if there is none, or the platform lacks this version. */
    @Nullable
    String find(Marks marks) throws StripeException {
        var page = AccountListParams.builder().setLimit(PAGE).build();
        var found = ifAvailable(() -> marks.find(
                stripe.v2().core().accounts().list(page).autoPagingIterable(),
                one -> one.getCreated() == null ? null : one.getCreated().getEpochSecond(),
                one -> marks.isOfStep(one.getMetadata())));
        return found == null ? null : found.getId();
    }

    /** Returns a link, or null if this version does not have the account. */
    @Nullable
    AccountLink link(NewAccountLink request) throws StripeException {
        var account = ifAvailable(() -> stripe.v2().core().accounts().retrieve(request.account()));
        if (account == null) {
            return null;
        }
        var onboarding = AccountOnboarding.builder()
                // Stripe refuses others than the account has.
                .putExtraParam("configurations", account.getAppliedConfigurations())
                .setRefreshUrl(request.refreshUrl())
                .setReturnUrl(request.returnUrl())
                .build();
        var created = stripe.v2()
                .core()
                .accountLinks()
                .create(AccountLinkCreateParams.builder()
                        .setAccount(request.account())
                        .setUseCase(UseCase.builder()
                                .setType(UseCase.Type.ACCOUNT_ONBOARDING)
                                .setAccountOnboarding(onboarding)
                                .build())
                        .build());
        return new AccountLink(created.getUrl(), created.getExpiresAt());
    }
}
