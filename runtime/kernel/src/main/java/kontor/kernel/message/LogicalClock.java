package kontor.kernel.message;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import kontor.kernel.port.Store;
import org.jetbrains.annotations.ApiStatus;

/**
 * A hybrid logical clock that stamps the messages of a node ({@link Message#accepted()}), so that a later message never
 * has an earlier stamp. A stamp is the wall clock's time as long as that moves forward. While the wall clock is behind
 * a stamp that the node has issued or seen, stamps count up from that one in nanoseconds. Thread-safe.
 */
public final class LogicalClock {
    /**
     * A stamp further ahead came from a broken clock. Following it would misdate messages, and delay their pruning, by
     * as much.
     */
    private static final Duration MAX_AHEAD = Duration.ofDays(7);

    /** Messages are stored nearly in the order of their stamps: the highest is among the newest. */
    private static final int NEWEST = 100;

    private final AtomicReference<Instant> highest = new AtomicReference<>(Instant.MIN);

    private final UnaryOperator<Instant> refined;

    public LogicalClock() {
        this(UnaryOperator.identity());
    }

    /** Creates the clock of a node in virtual time, where successive actions have the same time and must be told apart. */
    @ApiStatus.Internal
    public LogicalClock(UnaryOperator<Instant> refined) {
        this.refined = refined;
    }

    /** Continues after the newest stamps in a store. */
    public CompletionStage<Void> resume(Store store) {
        // Not decrypted, because one lost key must not keep a node from starting.
        return store.asStored()
                .messages(null, null, NEWEST, null)
                .thenAccept(page ->
                        page.items().forEach(logged -> observe(logged.message().accepted())));
    }

    /** Returns the next stamp, given the wall clock's time. */
    public Instant stamp(Instant time) {
        var wall = refined.apply(time);
        return highest.updateAndGet(
                last -> last.isAfter(wall) && last.isBefore(wall.plus(MAX_AHEAD)) ? last.plusNanos(1) : wall);
    }

    /** Observes a stamp of another node or an earlier process, so that later stamps do not precede it. */
    public void observe(Instant stamp) {
        highest.updateAndGet(last -> stamp.isAfter(last) ? stamp : last);
    }
}
