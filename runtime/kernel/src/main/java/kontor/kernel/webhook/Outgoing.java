package kontor.kernel.webhook;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Message;
import org.jspecify.annotations.Nullable;

/** The operations of the connector that the rules of subscriptions call, with their requests and results. */
public final class Outgoing {
    /** The connector's name. */
    public static final String CONNECTOR = "webhooks";

    /** {@link EventRef} to {@link Targets}: the subscriptions of an event. */
    public static final String TARGETS = "targets";

    /** {@link Post} to {@link Attempt}: signs an event and posts it. */
    public static final String POST = "post";

    /** {@link Scan} to {@link Page}: reads the message log for a replay. */
    public static final String SCAN = "scan";

    /** {@link NewSecret} to nothing: gives a subscription its first or next secret. No step ever holds a secret. */
    public static final String NEW_SECRET = "newSecret";

    /** A subscription's id to nothing: deletes its secrets. */
    public static final String DELETE_SECRETS = "deleteSecrets";

    /** A subscription's id to nothing: returns when all nodes know which events have subscriptions. */
    public static final String ANNOUNCE = "announce";

    /** A string to nothing: logs a warning. */
    public static final String WARN = "warn";

    private Outgoing() {}

    /** An event in the message log. */
    public record EventRef(String source, String id, String type, String subject) {
        public static EventRef of(Message message) {
            return new EventRef(message.source(), message.id(), message.type(), message.subject());
        }
    }

    /** A subscription and the number of its queues. */
    public record Target(String subscription, int queues) {}

    /** The subscriptions of an event. */
    public record Targets(List<Target> targets) {}

    /** An event to post to a subscription's URL. */
    public record Post(String subscription, String url, String source, String event) {}

    /** The result of an attempt. */
    public enum Result {
        SENT,
        FAILED,
        /** The message log does not have the event. */
        MISSING
    }

    /**
     * The outcome of a post. A failure is a result too, so that the rule can count and show it.
     *
     * @param result its result
     * @param status the partner's HTTP status; null if there was no response
     * @param error the reason why it failed
     * @param retryAfter the time that the partner asked to wait
     */
    public record Attempt(
            Result result,
            @Nullable Integer status,
            @Nullable String error,
            @Nullable Duration retryAfter) {
        /** Returns an attempt that got no response. */
        public static Attempt failed(String error) {
            return new Attempt(Result.FAILED, null, error, null);
        }
    }

    /**
     * A request for the events of some types since a time, between two positions. The positions are null on the first
     * page.
     */
    public record Scan(
            List<String> events,
            Instant since,
            @Nullable Long after,
            @Nullable Long end) {}

    /** Events in the order of the log, the position that was reached, and the position at which the replay ends. */
    public record Page(List<EventRef> events, long after, long end) {}

    /** A subscription, and the time for which its current secret signs along with the new one. */
    public record NewSecret(String subscription, Duration overlap) {}
}
