package kontor.sdk.builtin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A partner's URL that receives the business's events as signed webhooks. It is managed at {@code /subscriptions}, and
 * its secret is stored separately.
 *
 * @param id the id
 * @param url the URL to which events are posted
 * @param events the event types, such as {@code Order.created}, {@code Order.*} or {@code *}
 * @param description a note for operators
 * @param queues the number of queues over which subjects are spread; each has at most one request in flight
 * @param state whether events are sent or only queued
 * @param reason the reason why it is paused, if the node paused it
 * @param replays the number of replays that are still reading the message log
 * @param rotatedAt the time at which its secret was last replaced
 */
@Noun
public record WebhookSubscription(
        String id,
        String url,
        List<String> events,
        @Nullable String description,
        @AtLeast(1) int queues,
        State state,
        @Nullable String reason,
        int replays,
        @Nullable Instant rotatedAt) {
    /** Whether events are sent. */
    public enum State {
        ACTIVE,
        /** Events are queued, and are sent when the subscription is resumed. */
        PAUSED
    }

    /** An operation on a subscription. */
    public enum Operation {
        CREATE,
        CHANGE,
        PAUSE,
        RESUME,
        ROTATE,
        REPLAY,
        SKIP,
        DELETE
    }

    /**
     * A request to {@code /subscriptions}.
     *
     * @param id the subscription
     * @param operation the operation to carry out
     * @param url for {@code create} and {@code change}
     * @param events for {@code create} and {@code change}
     * @param description for {@code create} and {@code change}
     * @param queues for {@code create}
     * @param overlap for {@code rotate}: the time for which the old secret also signs
     * @param since for {@code replay}
     * @param delivery for {@code skip}
     */
    @Verb(value = "manage", reply = WebhookSubscription.class)
    public record Request(
            String id,
            Operation operation,
            @Nullable String url,
            @Nullable List<String> events,
            @Nullable String description,
            @Nullable Integer queues,
            @Nullable Duration overlap,
            @Nullable Instant since,
            @Nullable String delivery) {}

    /**
     * Queues the next page of a replay.
     *
     * @param id the subscription
     * @param since the time from which events are sent again
     * @param after the position in the message log that has been reached; null on the first page
     * @param end the position at which the replay ends; null on the first page
     */
    @Verb(action = true)
    public record Replay(
            String id,
            Instant since,
            @Nullable Long after,
            @Nullable Long end) {}
}
