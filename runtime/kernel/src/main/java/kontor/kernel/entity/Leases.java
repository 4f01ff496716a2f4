package kontor.kernel.entity;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Keeps abandoned requests from the entities of one incarnation of a shard. It holds at most one lease for each calling shard, so
 * a request of a new generation revokes all earlier ones, wherever they are. Safe for all threads.
 */
@ApiStatus.Internal
public final class Leases {
    private final Map<Integer, Granted> granted = new ConcurrentHashMap<>();
    private final AtomicLong numbers;

    private record Granted(long generation, long number) {}

    /** Numbers its leases from {@code nonce}, which must be far from that of any other incarnation. */
    public Leases(long nonce) {
        this.numbers = new AtomicLong(nonce);
    }

    /** Notes that a request has arrived. If it is a late one, it only makes the current generation ask for a new lease. */
    public void arrived(@Nullable Sender sender) {
        if (sender != null) {
            var current = granted.get(sender.shard());
            if (current != null && current.generation() != sender.generation()) {
                granted.remove(sender.shard(), current);
            }
        }
    }

    /**
     * Returns null if a request may begin, or else the lease with which a caller that still waits can send it again. The request of an
     * older node has no sender, and may always begin.
     */
    public Sender.@Nullable Lease refusal(@Nullable Sender sender, Instant now) {
        if (sender == null || isAwaited(sender, now)) {
            return null;
        }
        var current = granted.computeIfAbsent(
                sender.shard(), _ -> new Granted(sender.generation(), numbers.incrementAndGet()));
        return new Sender.Lease(current.generation(), current.number(), now);
    }

    private boolean isAwaited(Sender sender, Instant now) {
        var waits = sender.waits();
        if (waits != null) {
            return waits.getAsBoolean();
        }
        var lease = sender.lease();
        return lease != null
                && new Granted(lease.generation(), lease.number()).equals(granted.get(sender.shard()))
                && Duration.between(lease.sentAt(), now).abs().compareTo(sender.patience()) < 0;
    }
}
