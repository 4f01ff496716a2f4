package kontor.sdk.builtin;

import java.time.Instant;
import kontor.sdk.Noun;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * One queue of a subscription. Its deliveries are numbered from 1, and sent one after the other.
 *
 * @param id the subscription's id and the queue's number
 * @param subscription the subscription
 * @param added how many deliveries it has ever had
 * @param waiting how many of them, at its end, are not finished
 */
@Noun
public record WebhookQueue(String id, String subscription, long added, long waiting) {
    /**
     * Attempts the first waiting delivery. A message whose number or attempts do not fit any more is ignored.
     *
     * @param id the queue
     * @param number the delivery that is meant; null for whichever is first
     * @param attempts the attempts that it has had; null for any number
     * @param since since when it has been attempted; null before the first attempt
     * @param skip whether it is given up instead
     */
    @Verb(action = true)
    public record Deliver(
            String id,
            @Nullable Long number,
            @Nullable Integer attempts,
            @Nullable Instant since,
            boolean skip) {}
}
