package kontor.connectors.stripe;

import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.CardException;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import com.stripe.net.StripeResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Classifies Stripe's errors (https://docs.stripe.com/error-handling): a permanent refusal, or a failure to be retried with the
 * same idempotency key, under which Stripe replays its earlier response.
 */
final class StripeErrors {
    /** The code for an object that does not exist. */
    static final String MISSING = "resource_missing";

    // What Stripe says in place of authentication_required to a request with error_on_requires_action.
    private static final Set<String> NOT_AUTHENTICATED =
            Set.of("authentication_not_handled", "requires_action_not_handled");
    private static final Set<Integer> TRANSIENT = Set.of(408, 409, 424, 425, 429);
    private static final int FAILED = 500;

    private final String key;

    StripeErrors(String key) {
        this.key = key;
    }

    /** The meaning of an error for the request that it answers. */
    enum Effect {
        /** It was stopped before its key was looked at. */
        TURNED_AWAY,
        /** It may have arrived, or is still being carried out. */
        UNANSWERED,
        /** Stripe has failed and may yet complete it, or knows its key from another request. */
        UNDECIDED,
        /** The card was tried, and declined. */
        DECLINED,
        /** It was refused. */
        REFUSED
    }

    static Effect effect(StripeException e) {
        if (e instanceof CardException) {
            return Effect.DECLINED;
        }
        var status = e.getStatusCode() == null ? 0 : e.getStatusCode();
        return switch (status) {
            case 401, 403, 425, 429 -> Effect.TURNED_AWAY;
            case 408, 409 -> Effect.UNANSWERED;
            case 424 -> Effect.UNDECIDED;
            default -> {
                if (status >= FAILED || e instanceof IdempotencyException) {
                    yield Effect.UNDECIDED;
                }
                yield status < 400 ? Effect.UNANSWERED : Effect.REFUSED;
            }
        };
    }

    /** Whether Stripe says that this is its saved answer to an earlier request. */
    static boolean isReplayed(StripeException e) {
        return e.getStripeError() != null && isReplayed(e.getStripeError().getLastResponse());
    }

    static boolean isReplayed(@Nullable StripeResponse response) {
        return response != null
                && response.headers()
                        .firstValue("Idempotent-Replayed")
                        .filter("true"::equals)
                        .isPresent();
    }

    /** Whether Stripe asks for fewer requests. It does so before it carries one out. */
    static boolean isRateLimited(StripeException e) {
        return Objects.equals(e.getStatusCode(), 429);
    }

    /** Whether this is the failure that Stripe saves for a key; the higher statuses come from its gateways. */
    static boolean isSavedFailure(StripeException e) {
        return Objects.equals(e.getStatusCode(), FAILED);
    }

    /** Returns the answer to a request, or null if Stripe does not know the object that it names. */
    static <T> @Nullable T unlessMissing(IdempotentCreate.Finder<T> request) throws StripeException {
        try {
            return request.find();
        } catch (StripeException e) {
            // A proxy's 404 has no error of Stripe in it.
            if (MISSING.equals(e.getCode()) || (Objects.equals(e.getStatusCode(), 404) && e.getStripeError() != null)) {
                return null;
            }
            throw e;
        }
    }

    /** Whether an object does not exist, or a restricted key may not read it. */
    static boolean isUnreadable(StripeException e) {
        return Objects.equals(e.getStatusCode(), 403) || Objects.equals(e.getStatusCode(), 404);
    }

    /** Returns the bank's code for a decline, or else Stripe's. */
    static @Nullable String declineCode(@Nullable StripeError error) {
        if (error == null) {
            return null;
        }
        if (isNotAuthenticated(error)) {
            return "authentication_required";
        }
        return error.getDeclineCode() == null ? error.getCode() : error.getDeclineCode();
    }

    private static boolean isNotAuthenticated(StripeError error) {
        return NOT_AUTHENTICATED.contains(String.valueOf(error.getDeclineCode()))
                || NOT_AUTHENTICATED.contains(String.valueOf(error.getCode()));
    }

    @Nullable
    String reason(@Nullable StripeError error) {
        if (error == null) {
            return null;
        }
        // Stripe's text for this decline is addressed to programmers.
        return isNotAuthenticated(error) ? "The bank asks for authentication." : mask(error.getMessage());
    }

    /** Returns the refusal to throw, or throws an {@link IOException} if the failure may be transient. */
    KontorException refusal(String operation, StripeException e) throws IOException {
        var status = e.getStatusCode() == null ? 0 : e.getStatusCode();
        if (e instanceof ApiConnectionException || status < 400 || status >= FAILED || TRANSIENT.contains(status)) {
            throw new IOException("Stripe could not answer " + operation + (status == 0 ? "" : " (HTTP " + status + ")")
                    + ": " + describe(e));
        }
        if (status == 401 || status == 403) {
            return new KontorException(
                    Code.STRIPE_KEY_REFUSED,
                    "Stripe refuses the key (HTTP " + status + "): " + describe(e)
                            + "; fix KONTOR_STRIPE_KEY or stripe.key-file");
        }
        if (e instanceof IdempotencyException) {
            return new KontorException(
                    Code.STRIPE_KEY_REUSED,
                    "Stripe has seen another " + operation + " under the same idempotency key: " + describe(e)
                            + "; check at Stripe what an earlier attempt did");
        }
        return new KontorException(
                Code.STRIPE_REFUSED, "Stripe refuses " + operation + code(e) + ": " + describe(e) + hint(operation, e));
    }

    private static String hint(String operation, StripeException e) {
        if ("identity_country_required".equals(e.getCode())) {
            return "; an account gets the platform's country: let the key read the platform's own account";
        }
        return operation.equals("transfer") && "balance_insufficient".equals(e.getCode())
                ? "; a new payment's money takes days to become available: name the payment in the transfer to avoid the wait"
                : "";
    }

    private static String code(StripeException e) {
        return e.getCode() == null ? "" : " (" + e.getCode() + ")";
    }

    private String describe(StripeException e) {
        // The client's own message says where to get help; the cause says what happened.
        if (e instanceof ApiConnectionException && e.getCause() != null) {
            return mask(e.getCause().getMessage());
        }
        var error = e.getStripeError();
        return mask(error == null || error.getMessage() == null ? e.getMessage() : error.getMessage());
    }

    String mask(@Nullable String text) {
        return text == null || text.isBlank() ? "no reason given" : text.strip().replace(key, "***");
    }
}
