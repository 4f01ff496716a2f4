package kontor.ingress;

import java.util.function.Predicate;
import kontor.ingress.access.Keys;
import kontor.kernel.model.RuleModel;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Who calls a business's own API, and how often. */
final class ApiCallers {

    private final ApiTokens tokens;
    private final RateLimiter rateLimiter;
    private final Predicate<RuleModel> needsAccount;

    ApiCallers(ApiTokens tokens, RateLimiter rateLimiter, Predicate<RuleModel> needsAccount) {
        this.tokens = tokens;
        this.rateLimiter = rateLimiter;
        this.needsAccount = needsAccount;
    }

    /**
     * Who calls.
     *
     * @param account the account, null where the token stands for none
     * @param token the token's hash
     */
    record Caller(@Nullable String account, String token) {
        /** Whose idempotency keys these are; strangers share none. */
        String owner() {
            return account == null ? token : account;
        }
    }

    /**
     * Finds out who calls the rule that answers, null where there is none (KON-1423). Refused with KON-1401 without a token, or with a wrong one where the rule answers accounts only, and
     * with KON-1429 over the rate of the account; strangers share the rate of their address.
     */
    Caller authenticate(Call call, @Nullable RuleModel rule) {
        var token = token(call);
        var account = token == null ? null : tokens.account(token);
        rateLimiter.count(() -> account == null ? call.remote() : "/api/" + account);
        if (token == null) {
            throw ApiTokens.unauthenticated();
        }
        if (rule == null) {
            throw new KontorException(
                    "KON-1423",
                    "no rule of a loaded business answers " + ApiTokens.CALLED + ", so nothing is behind /api");
        }
        if (account == null && needsAccount.test(rule)) {
            throw new KontorException(
                    "KON-1401",
                    "the token stands for no account: it is wrong, has expired or was deleted; send a valid one as"
                            + " Authorization: Bearer <key or JWT>");
        }
        return new Caller(account, Keys.hash(token));
    }

    private static @Nullable String token(Call call) {
        var token = call.bearerToken();
        return token == null || token.isEmpty() ? null : token;
    }
}
