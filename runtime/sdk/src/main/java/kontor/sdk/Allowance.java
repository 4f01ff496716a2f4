package kontor.sdk;

import java.time.Duration;

/**
 * The result of {@code user.within}.
 *
 * @param allowed whether this use is within the rate
 * @param limit the number of uses that the rate allows per period
 * @param remaining the number of uses that are still available now
 * @param retryAfter the time until the next use is allowed; zero if this one was allowed
 */
public record Allowance(boolean allowed, long limit, long remaining, Duration retryAfter) {}
