package kontor.ingress.http;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kontor.kernel.rate.Buckets;
import kontor.sdk.KontorException;
import kontor.sdk.Rate;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Applies {@code http.limits.per-second} to each caller, with {@link Buckets} that the threads of all requests share. */
public final class RateLimiter {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final @Nullable Rate rate;
    private final LongSupplier nanos;
    private final Buckets buckets = new Buckets();

    /** There is no limit if {@code perSecond} is 0, or more than the clock can tell apart. */
    public RateLimiter(int perSecond, LongSupplier nanos) {
        this.rate = perSecond <= 0 || perSecond > SECOND.toNanos() ? null : new Rate(perSecond, SECOND);
        this.nanos = nanos;
    }

    /** Counts one request. Refused (KON-1429) over the limit. */
    public void count(Supplier<String> caller) {
        if (rate != null && !take(caller.get(), rate)) {
            throw new KontorException(
                    Code.RATE_EXCEEDED,
                    "more than " + rate.amount() + " requests in a second (http.limits.per-second); slow down");
        }
    }

    private synchronized boolean take(String caller, Rate allowed) {
        return buckets.take(caller, allowed, nanos.getAsLong()).allowed();
    }
}
