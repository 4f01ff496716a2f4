package kontor.connectors.stripe;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kontor.kernel.port.Connector;

/**
 * Keeps a node's requests to a rate (https://docs.stripe.com/rate-limits). Only a few calls of each lane are under way, and the runs of the
 * others are postponed. Those runs then hold no memory, can be paused or cancelled, and have sent nothing if the node dies.
 */
final class StripePace {
    /** Each kind of call has its own queue, so that a flood of one delays the others little. */
    enum Lane {
        /** A customer waits for it. Its requests go first. */
        CUSTOMER,
        /** It moves money in the customer's absence. */
        MONEY,
        OTHER
    }

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(20);
    private static final int REQUESTS_PER_CALL = 3;

    /** The shard adds up to half to a pause, and the last run should still be back before its lane is empty. */
    private static final double SPREAD = 0.6;

    private static final double SLOWDOWN = 0.7;
    private static final double RECOVERY_PER_SECOND = 0.02;

    private final int limit;
    private final LongSupplier nanos;
    private final DoubleSupplier chance;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<Lane, Queue> queues = new EnumMap<>(Lane.class);
    private double slowedTo;
    private long slowedAt;
    private long nextRequest;
    private int waitingCustomers;

    private static final class Queue {
        /** When the postponed calls come back. */
        final PriorityQueue<Long> postponed = new PriorityQueue<>();

        int underWay;
    }

    /** Creates a pace of so many requests per second; 0 sets no limit. */
    StripePace(int limit, LongSupplier nanos, DoubleSupplier chance) {
        this.limit = limit;
        this.nanos = nanos;
        this.chance = chance;
        this.slowedTo = limit;
        this.slowedAt = nanos.getAsLong() - SECOND;
        this.nextRequest = nanos.getAsLong();
    }

    private Queue queue(Lane lane) {
        return queues.computeIfAbsent(lane, _ -> new Queue());
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    double rate() {
        return locked(() ->
                Math.min(limit, slowedTo + limit * RECOVERY_PER_SECOND * (nanos.getAsLong() - slowedAt) / SECOND));
    }

    /** Begins a call, or throws its postponement. */
    void enter(Lane lane) {
        locked(() -> {
            if (limit > 0 && queue(lane).underWay >= rate()) {
                throw postponed(
                        lane,
                        "the node keeps to " + limit + " requests a second at Stripe (stripe.requests-per-second)");
            }
            return queue(lane).underWay++;
        });
    }

    void leave(Lane lane) {
        locked(() -> queue(lane).underWay--);
    }

    /** Slows down after a 429, and returns the postponement of its call. Other programs may use the account's limit too. */
    Connector.NotYet refused(Lane lane) {
        return locked(() -> {
            long now = nanos.getAsLong();
            if (now - slowedAt >= SECOND) {
                slowedTo = Math.max(1, rate() * SLOWDOWN);
                slowedAt = now;
            }
            return postponed(lane, "Stripe has answered 429 (too many requests)");
        });
    }

    // The calls come back spread over the time that those before them need.
    private Connector.NotYet postponed(Lane lane, String reason) {
        var postponed = queue(lane).postponed;
        long now = nanos.getAsLong();
        while (!postponed.isEmpty() && postponed.element() - now < 0) {
            postponed.remove();
        }
        double backlog = (double) postponed.size()
                * REQUESTS_PER_CALL
                * SECOND
                / (limit > 0 ? rate() : StripeSettings.DEFAULT_RATE);
        long pause =
                SECOND + (long) (chance.getAsDouble() * Math.min(SPREAD * backlog, (double) LONGEST_PAUSE.toNanos()));
        postponed.add(now + pause);
        return new Connector.NotYet(reason + ", so the call waits; that uses up no attempt", Duration.ofNanos(pause));
    }

    /** Waits until a request may be sent. */
    void awaitTurn(Lane lane) throws InterruptedException {
        if (limit == 0) {
            return;
        }
        int own = lane == Lane.CUSTOMER ? 1 : 0;
        lock.lock();
        waitingCustomers += own;
        try {
            for (long wait = timeToWait(lane); wait > 0; wait = timeToWait(lane)) {
                changed.awaitNanos(wait);
            }
            nextRequest = nanos.getAsLong() + (long) (SECOND / rate());
        } finally {
            waitingCustomers -= own;
            changed.signalAll();
            lock.unlock();
        }
    }

    private long timeToWait(Lane lane) {
        return lane != Lane.CUSTOMER && waitingCustomers > 0 ? SECOND : nextRequest - nanos.getAsLong();
    }
}
