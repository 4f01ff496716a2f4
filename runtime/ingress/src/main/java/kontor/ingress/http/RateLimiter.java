package kontor.ingress.http;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Limits each caller's requests per second, with a burst of up to one second's worth. */
public final class RateLimiter {
    private static final long SECOND = 1_000_000_000L;
    private static final int MAX_CALLERS = 10_000;

    private final int perSecond;
    private final LongSupplier nanos;
    // For each caller, the time by which all its requests so far would have been sent at the permitted rate.
    private final ConcurrentHashMap<String, AtomicLong> due = new ConcurrentHashMap<>();

    public RateLimiter(int perSecond, LongSupplier nanos) {
        this.perSecond = perSecond;
        this.nanos = nanos;
    }

    /** Counts one request. Refused (KON-1429) over the limit. */
    public void count(Supplier<String> caller) {
        if (perSecond <= 0) {
            return;
        }
        if (due.size() > MAX_CALLERS) {
            due.clear();
        }
        long now = nanos.getAsLong();
        long step = SECOND / perSecond;
        var callerDue = due.computeIfAbsent(caller.get(), _ -> new AtomicLong(now));
        while (true) {
            long at = callerDue.get();
            long ahead = Math.max(at - now, 0) + step;
            if (ahead > SECOND) {
                throw refused();
            }
            if (callerDue.compareAndSet(at, now + ahead)) {
                return;
            }
        }
    }

    private KontorException refused() {
        return new KontorException(
                Code.RATE_EXCEEDED,
                "more than " + perSecond + " requests in a second (http.limits.per-second); slow down");
    }
}
