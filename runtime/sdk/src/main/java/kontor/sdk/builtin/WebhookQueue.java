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
 * @param added the number of deliveries ever added to it
 * @param waiting the number of unfinished deliveries, which are the last ones added
 */
@Noun
public record WebhookQueue(String id, String subscription, long added, long waiting) {
    /**
     * Attempts the first waiting delivery. A message whose number or attempts are out of date is ignored.
     *
     * @param id the queue
     * @param number the number of the intended delivery; null for whichever is first
     * @param attempts the number of attempts that it has had; null for any number
     * @param since the time of its first attempt; null before that attempt
     * @param skip whether to skip the delivery instead
     */
    @Verb(action = true)
    public record Deliver(
            String id,
            @Nullable Long number,
            @Nullable Integer attempts,
            @Nullable Instant since,
            boolean skip) {}
}
