package kontor.sdk.builtin;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * One event on its way to one subscription. The event's data stays in the message log.
 *
 * @param id the queue's id and the number in it
 * @param subscription the subscription
 * @param event the id of the event
 * @param source the source of the event
 * @param type the type of the event
 * @param state where it stands
 * @param attempts how often it was posted
 * @param status the HTTP status of the last answer
 * @param error why the last attempt failed
 * @param nextAttempt when it is retried
 */
@Noun
public record WebhookDelivery(
        String id,
        @Indexed String subscription,
        String event,
        String source,
        String type,
        @Indexed State state,
        int attempts,
        @Nullable Integer status,
        @Nullable String error,
        @Nullable Instant nextAttempt) {
    /** Where a delivery stands. */
    public enum State {
        /** It waits for its turn. */
        QUEUED,
        /** An attempt has failed; the rest of its queue waits behind it. */
        RETRYING,
        /** The partner has answered with 2xx. */
        SENT,
        /** An operator has given it up, or deleted its subscription. */
        SKIPPED,
        /** Its event was deleted from the message log before it could be sent. */
        EXPIRED
    }
}
