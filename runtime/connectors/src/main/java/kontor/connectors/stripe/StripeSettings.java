package kontor.connectors.stripe;

import java.time.Duration;

/**
 * An account at Stripe.
 *
 * @param key the secret key ({@code sk_...} or {@code rk_...}), from the environment or a file
 * @param url the base URL of Stripe's API, without {@code /v1}
 * @param timeout for connecting, and for an answer
 * @param requestsPerSecond the most requests that the connector sends in a second; 0 for no limit
 */
public record StripeSettings(String key, String url, Duration timeout, int requestsPerSecond) {
    /** Stripe's own API. */
    public static final String DEFAULT_URL = "https://api.stripe.com";

    /** Stripe allows 25 a second for each endpoint, and as many in all to a test key. */
    static final int DEFAULT_RATE = 20;

    /** Creates settings without a limit on the rate. */
    public StripeSettings(String key, String url, Duration timeout) {
        this(key, url, timeout, 0);
    }

    /** The settings without the key. */
    @Override
    public String toString() {
        return "StripeSettings[" + url + ", timeout=" + timeout + "]";
    }
}
