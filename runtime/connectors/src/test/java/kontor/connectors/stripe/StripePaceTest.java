package kontor.connectors.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.connectors.stripe.StripePace.Lane;
import kontor.kernel.port.Connector.NotYet;
import org.junit.jupiter.api.Test;

class StripePaceTest {
    private static final long SECOND = 1_000_000_000;
    private static final int RATE = 20;

    private final AtomicLong nanos = new AtomicLong();
    private final SplittableRandom random = new SplittableRandom(1);
    private final StripePace pace = new StripePace(RATE, nanos::get, random::nextDouble);

    @Test
    void tenThousandRenewalsKeepStripeBusyAndAreRarelyPostponedAndACustomerNever() {
        var arrivals = new PriorityQueue<Long>();
        IntStream.range(0, 10_000).forEach(_ -> arrivals.add(0L));
        var ends = new PriorityQueue<Long>();
        long busyUntil = 0;
        int postponed = 0;

        while (!arrivals.isEmpty()) {
            nanos.set(arrivals.remove());
            for (; !ends.isEmpty() && ends.element() <= nanos.get(); ends.remove()) {
                pace.leave(Lane.MONEY);
            }
            pace.enter(Lane.CUSTOMER);
            pace.leave(Lane.CUSTOMER);
            try {
                pace.enter(Lane.MONEY);
                busyUntil = Math.max(busyUntil, nanos.get()) + 3 * SECOND / RATE;
                ends.add(busyUntil);
            } catch (NotYet e) {
                postponed++;
                arrivals.add(nanos.get() + (long) (e.pause().toNanos() * (1 + random.nextDouble() / 2)));
            }
        }

        assertThat(busyUntil / SECOND).isBetween(1_500L, 1_600L);
        assertThat(postponed).isLessThan(40_000);
    }

    @Test
    void aRefusalSlowsTheNodeDownOncePerSecondAndItRecovers() {
        assertThat(Stream.of(Lane.MONEY, Lane.MONEY).map(pace::refused))
                .allMatch(wait -> wait.pause().toSeconds() >= 1);
        assertThat(pace.rate()).isEqualTo(14);

        nanos.addAndGet(60 * SECOND);

        assertThat(pace.rate()).isEqualTo(RATE);
    }

    @Test
    void aFullLaneLeavesTheOthersFree() {
        IntStream.range(0, RATE).forEach(_ -> pace.enter(Lane.MONEY));

        assertThatThrownBy(() -> pace.enter(Lane.MONEY))
                .isInstanceOf(NotYet.class)
                .hasMessageContaining("stripe.requests-per-second");
        pace.enter(Lane.OTHER);
    }

    @Test
    void oneRequestLeavesInEachIntervalAndThatOfACustomerFirst() throws InterruptedException {
        var sent = new CopyOnWriteArrayList<Lane>();
        pace.awaitTurn(Lane.MONEY);
        var renewal = waiting(Lane.MONEY, sent);
        var customer = waiting(Lane.CUSTOMER, sent);
        assertThat(sent).isEmpty();

        nanos.addAndGet(SECOND / RATE);
        customer.join();
        assertThat(sent).containsExactly(Lane.CUSTOMER);
        nanos.addAndGet(SECOND / RATE);
        renewal.join();

        assertThat(sent).containsExactly(Lane.CUSTOMER, Lane.MONEY);
    }

    private Thread waiting(Lane lane, List<Lane> sent) throws InterruptedException {
        var thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                pace.awaitTurn(lane);
                sent.add(lane);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            thread.join(1);
        }
        return thread;
    }
}
