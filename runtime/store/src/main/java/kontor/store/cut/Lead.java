package kontor.store.cut;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cut.Board.Posted;
import kontor.store.cut.Order.Phase;
import kontor.store.spi.Timing;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The right to give orders, which one backup has at a time. It is lost as soon as another backup takes the next order's number. */
final class Lead implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lead.class);
    private static final Duration RENEWAL = Duration.ofSeconds(2);

    /** Another backup whose order is not repeated for this long is taken for dead. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(200);

    private final Board board;
    private final Timing timing;
    private long number;
    private volatile boolean lost;

    /** Null before the first attempt, and after the last. */
    private @Nullable Order order;

    private Lead(Board board, Timing timing, long number) {
        this.board = board;
        this.timing = timing;
        this.number = number;
    }

    /** Waits until it is clear that no other backup runs. Refused with KON-3770 if one does. */
    static Lead take(Board board, Timing timing) {
        var last = board.lastOrder();
        var since = timing.elapsed();
        while (isOpen(last) && !timing.passed(SILENCE, since)) {
            timing.pause(POLL);
            var next = board.lastOrder();
            if (!next.equals(last) && isOpen(next)) {
                throw taken();
            }
            last = next;
        }
        return new Lead(board, timing, last.map(Posted::number).orElse(0L));
    }

    private static boolean isOpen(Optional<Posted> last) {
        return last.isPresent() && last.get().order().phase() != Phase.END;
    }

    /** Tells the nodes to note their writes for a new attempt, and returns its id. */
    String begin() {
        long lastNode = board.lastNode();
        var first = new Order(UUID.randomUUID().toString(), Phase.NOTE, 0, 0);
        long lastOrder;
        synchronized (this) {
            lastOrder = number;
            post(first);
        }
        timing.later(RENEWAL, () -> renew(first.attempt()));
        board.clear(lastOrder, lastNode);
        return first.attempt();
    }

    /** Tells the nodes to hold their writes back, and returns the number of the hold. */
    synchronized int hold(Duration limit) {
        var last = current();
        post(new Order(last.attempt(), Phase.HOLD, last.hold() + 1, limit.toMillis()));
        return last.hold() + 1;
    }

    synchronized void release() {
        post(current().in(Phase.NOTE));
    }

    /** Refused with KON-3770 if another backup has taken over. */
    void check() {
        if (lost) {
            throw taken();
        }
    }

    private Order current() {
        if (order == null) {
            throw new IllegalStateException("no attempt has begun");
        }
        return order;
    }

    private void post(Order next) {
        lost = lost || !board.post(number + 1, next);
        check();
        number++;
        order = next;
    }

    private synchronized void renew(String attempt) {
        if (order == null || lost || !order.attempt().equals(attempt)) {
            return;
        }
        try {
            post(order);
        } catch (KontorException e) {
            LOG.debug("the order of the backup was not repeated", e);
        }
        timing.later(RENEWAL, () -> renew(attempt));
    }

    /** Lets the nodes go. If that fails they go by themselves, and the next backup clears their reports. */
    @Override
    public synchronized void close() {
        var last = order;
        try {
            if (last != null && !lost) {
                post(last.in(Phase.END));
                board.clearReports(last.attempt());
            }
        } catch (KontorException e) {
            LOG.debug("the end of the backup was not posted", e);
        }
        order = null;
    }

    private static KontorException taken() {
        return new KontorException(
                Code.BACKUP_UNDER_WAY, "another backup of this store is running; let it finish, and then try again");
    }
}
