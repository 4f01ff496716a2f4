package kontor.kernel.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import kontor.kernel.guard.Workers.Sign;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GuardTest {
    private static final long MILLI = 1_000_000;

    private final Semaphore never = new Semaphore(0);
    private final Scripted workers = new Scripted();
    private final Guard guard = new Guard(workers);

    /** Real threads, whose looks take no time. A call that is to block says so. */
    private static final class Scripted implements Workers {
        volatile boolean blocks;
        int calls;

        @Override
        public void execute(Runnable task) {
            calls++;
            blocks = false;
            Thread.ofPlatform().daemon().start(task);
        }

        @Override
        public boolean endsWithin(CountDownLatch ended, Duration time) {
            Thread.yield();
            return ended.getCount() == 0;
        }

        @Override
        @SuppressWarnings("NullAway") // As under a debugger, until the call blocks.
        public Sign look(Thread worker) {
            return blocks ? new Sign(false, 0) : null;
        }

        @Override
        public StackTraceElement[] stack(Thread worker) {
            return new StackTraceElement[0];
        }

        @Override
        public void interrupt(Thread worker) {
            worker.interrupt();
        }
    }

    @AfterEach
    void release() {
        never.release(1_000);
    }

    private static Message message(String id) {
        return Message.of(id, "/test", "Order.placed", id, Instant.EPOCH, Json.object(), id);
    }

    private void block(String id) {
        assertThatThrownBy(() -> guard.call("one", "rule", message(id), () -> {
                    workers.blocks = true;
                    never.acquireUninterruptibly();
                    return 0;
                }))
                .hasMessageStartingWith("was blocked");
    }

    @Test
    void aMessageWhoseCallHasNotEndedCostsNoSecondThread() {
        block("m");
        block("m");

        assertThat(workers.calls).isEqualTo(1);
        assertThat(guard.call("one", "rule", message("other"), () -> 7)).isEqualTo(7);
    }

    @Test
    void aRuleThatHoldsTooManyThreadsIsNotCalledUntilItsNextRelease() {
        IntStream.range(0, Guard.MAX_UNENDED).forEach(i -> block("m" + i));

        assertThatThrownBy(() -> guard.call("one", "rule", message("m"), () -> 7))
                .hasMessageStartingWith("was not called, because 32 calls");
        assertThat(guard.call("one", "other rule", message("m"), () -> 7)).isEqualTo(7);
        assertThat(guard.call("two", "rule", message("m"), () -> 7)).isEqualTo(7);
    }

    /** Returns the number of the look at which a call is given up. */
    private static int looks(IntFunction<Sign> signs) {
        var patience = new Patience(Duration.ofSeconds(3));
        return IntStream.range(1, 10_000)
                .filter(look -> patience.after(signs.apply(look)) != null)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aLoopIsGivenUpByItsProcessorTime() {
        assertThat(looks(look -> new Sign(true, look * 100 * MILLI))).isEqualTo(31);
        assertThat(looks(look -> new Sign(true, look * 10 * MILLI))).isEqualTo(301);
    }

    @Test
    void codeThatSeldomGetsAProcessorHasAMinute() {
        assertThat(looks(look -> new Sign(true, look / 20 * MILLI))).isEqualTo(600);
    }

    @Test
    void aBlockIsGivenUpWhetherItSleepsInALoopOrReadsASocket() {
        assertThat(looks(look -> new Sign(false, look * MILLI))).isEqualTo(30);
        assertThat(looks(_ -> new Sign(true, MILLI))).isEqualTo(90);
    }
}
