package kontor.connectors.stripe;

import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import java.io.IOException;
import java.util.Set;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Classifies Stripe's errors (https://docs.stripe.com/error-handling): a permanent refusal, or a failure to be retried with the
 * same idempotency key, under which Stripe replays its earlier response.
 */
final class StripeErrors {
    private static final Set<Integer> TRANSIENT = Set.of(408, 409, 425, 429);
    private final String key;

    StripeErrors(String key) {
        this.key = key;
    }

    /** Returns the refusal to throw, or throws an {@link IOException} if the failure may be transient. */
    KontorException refusal(String operation, StripeException e) throws IOException {
        var status = e.getStatusCode() == null ? 0 : e.getStatusCode();
        if (e instanceof ApiConnectionException || status == 0 || status >= 500 || TRANSIENT.contains(status)) {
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
