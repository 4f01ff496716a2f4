package kontor.sdk.words;

import java.time.Duration;
import java.util.Optional;
import kontor.sdk.Retry;
import org.jspecify.annotations.Nullable;

/**
 * The options of a long step: {@code heartbeat(seconds(30)).retry(Retry.times(5))}.
 *
 * @param interval the longest time that an attempt may go without a sign of life
 * @param timeout the limit of a whole attempt; null for none
 * @param retry null if the rule's policy applies
 */
public record Heartbeat(
        Duration interval,
        @Nullable Duration timeout,
        @Nullable Retry retry) {
    /** Returns a copy with a limit for each attempt. */
    public Heartbeat timeout(Duration limit) {
        return new Heartbeat(interval, limit, retry);
    }

    /** Returns a copy with a retry policy in place of the rule's. */
    public Heartbeat retry(Retry policy) {
        return new Heartbeat(interval, timeout, policy);
    }

    /** What the body of a long step reports to, from any thread. */
    public interface Progress {
        /** Returns what this or an earlier attempt has saved last. */
        <P> Optional<P> last(Class<P> type);

        /**
         * Saves a position, such as a line number or a cursor, and returns once that is durable. It also counts as a heartbeat.
         *
         * @throws InterruptedException if the attempt has been given up
         */
        void save(Object position) throws InterruptedException;

        /**
         * Reports that the body is alive. This costs no write.
         *
         * @throws InterruptedException if the attempt has been given up
         */
        void beat() throws InterruptedException;
    }
}
