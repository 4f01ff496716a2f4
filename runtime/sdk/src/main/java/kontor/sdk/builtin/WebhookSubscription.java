package kontor.sdk.builtin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A partner's address that gets the business's events as signed webhooks. It is changed at {@code /subscriptions}; its secret is
 * kept apart.
 *
 * @param id the id
 * @param url where the events are posted
 * @param events their types, as {@code Order.created}, {@code Order.*} or {@code *}
 * @param description a note for operators
 * @param queues over how many queues the subjects are spread; each has one request under way at most
 * @param state whether events are sent or only queued
 * @param reason why it was paused, where the node has paused it
 * @param replays how many replays are still reading the message log
 * @param rotatedAt when its secret was last replaced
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
        /** Events are queued, and sent when it is resumed. */
        PAUSED
    }

    /** What is done with a subscription. */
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
     * A call of {@code /subscriptions}.
     *
     * @param id the subscription
     * @param operation what is done
     * @param url for {@code create} and {@code change}
     * @param events for {@code create} and {@code change}
     * @param description for {@code create} and {@code change}
     * @param queues for {@code create}
     * @param overlap for {@code rotate}: how long the old secret signs, too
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
     * The next page of a replay.
     *
     * @param id the subscription
     * @param since from when on events are sent again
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
