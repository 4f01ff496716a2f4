package kontor.sdk.builtin;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of one event to one subscription. The event's data stays in the message log.
 *
 * @param id the queue's id and the delivery's number in that queue
 * @param subscription the subscription
 * @param event the id of the event
 * @param source the source of the event
 * @param type the type of the event
 * @param state the state of the delivery
 * @param attempts the number of times that it was posted
 * @param status the HTTP status of the last response
 * @param error the reason why the last attempt failed
 * @param nextAttempt the time of the next retry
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
    /** The state of a delivery. */
    public enum State {
        /** The delivery is waiting for its turn. */
        QUEUED,
        /** An attempt has failed; the rest of its queue waits behind it. */
        RETRYING,
        /** The partner has responded with 2xx. */
        SENT,
        /** An operator has skipped it, or deleted its subscription. */
        SKIPPED,
        /** Its event was deleted from the message log before it could be sent. */
        EXPIRED
    }
}
