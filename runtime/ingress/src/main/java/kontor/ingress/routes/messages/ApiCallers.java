package kontor.ingress.routes.messages;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kontor.ingress.access.Keys;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.Call;
import kontor.ingress.http.PublicPath;
import kontor.ingress.http.RateLimiter;
import kontor.ingress.http.Reply;
import kontor.kernel.model.RuleModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Authenticates and rate-limits the callers of a business's own API. */
public final class ApiCallers {
    private final ApiTokens tokens;
    private final RateLimiter rateLimiter;
    private final Predicate<RuleModel> needsAccount;
    private final List<PublicPath> publicPaths;
    private final AnonymousLimit anonymous;

    public ApiCallers(
            ApiTokens tokens,
            RateLimiter rateLimiter,
            Predicate<RuleModel> needsAccount,
            List<String> publicPaths,
            AnonymousLimit anonymous) {
        this.publicPaths = publicPaths.stream().map(PublicPath::parse).toList();
        this.anonymous = anonymous;
        this.tokens = tokens;
        this.rateLimiter = rateLimiter;
        this.needsAccount = needsAccount;
    }

    /**
     * A caller of {@code /api}.
     *
     * @param account the account; null if the token belongs to none
     * @param token the token's hash; null if a public path is called without one
     */
    record Caller(@Nullable String account, @Nullable String token) {
        /** The scope of the caller's idempotency keys. Only callers without a token share one, which is null. */
        @Nullable
        String owner() {
            return account == null ? token : account;
        }
    }

    /**
     * Authenticates a caller. Refused with KON-1401 without a token unless the path is public, or without a valid one if the rule requires an
     * account, and with KON-1429 over the account's rate limit. Callers without an account share the limit of their
     * address.
     *
     * @param rule the rule that answers the call; null if there is none, which is refused with KON-1423
     */
    Caller authenticate(Call call, @Nullable RuleModel rule) {
        var token = token(call);
        var account = token == null ? null : tokens.account(token);
        rateLimiter.count(() -> account == null ? call.remote() : "/api/" + account);
        if (token == null && !isPublic(call)) {
            throw ApiTokens.unauthenticated();
        }
        if (rule == null) {
            throw new KontorException(
                    Code.UNHANDLED_REQUEST,
                    "no rule of a loaded business answers " + ApiTokens.CALLED + ", so nothing is behind /api");
        }
        if (token == null && needsAccount.test(rule)) {
            throw new KontorException(
                    Code.NOT_AUTHENTICATED,
                    "the path is public, but its rule begins with user.authenticate; send Authorization: Bearer <key or JWT>");
        }
        if (account == null && needsAccount.test(rule)) {
            throw new KontorException(
                    Code.NOT_AUTHENTICATED,
                    "the token belongs to no account: it is wrong, has expired or was deleted; send a valid one as"
                            + " Authorization: Bearer <key or JWT>");
        }
        return new Caller(account, token == null ? null : Keys.hash(token));
    }

    /** Counts a call of a public path without an account, whatever its token, and returns its refusal if it is one too many. */
    Optional<Reply> overLimit(Call call, Caller caller) {
        return caller.account() == null && isPublic(call) ? anonymous.refusal(call) : Optional.empty();
    }

    private boolean isPublic(Call call) {
        var path = call.path().subList(1, call.path().size());
        return publicPaths.stream().anyMatch(one -> one.covers(call.method(), path));
    }

    private static @Nullable String token(Call call) {
        var token = call.bearerToken();
        return token == null || token.isEmpty() ? null : token;
    }
}
