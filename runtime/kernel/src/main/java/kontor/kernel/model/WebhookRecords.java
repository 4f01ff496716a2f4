package kontor.kernel.model;

import java.util.List;
import kontor.sdk.builtin.Webhook;
import kontor.sdk.builtin.WebhookDelivery;
import kontor.sdk.builtin.WebhookQueue;
import kontor.sdk.builtin.WebhookSubscription;

/** The records of the built-in words of webhooks. */
final class WebhookRecords {
    static final List<Class<?>> NOUNS = List.of(WebhookSubscription.class, WebhookQueue.class, WebhookDelivery.class);

    private static final List<Class<?>> VERBS =
            List.of(WebhookSubscription.Request.class, WebhookSubscription.Replay.class, WebhookQueue.Deliver.class);

    private WebhookRecords() {}

    static boolean isInternal(Class<?> record) {
        return record == Webhook.Received.class || isOutgoing(record);
    }

    static boolean isChained(Class<?> payload) {
        return payload == WebhookQueue.Deliver.class || payload == WebhookSubscription.Replay.class;
    }

    static boolean isOutgoing(Class<?> record) {
        return NOUNS.contains(record) || VERBS.contains(record);
    }

    /**
     * Whether {@code $.everything} excludes a verb. A rule that reacted to each delivery with an event would loop
     * forever.
     */
    static boolean isBookkeeping(VerbModel verb) {
        var record = verb.shape().type();
        return isChained(record) || record == WebhookQueue.class || record == WebhookDelivery.class;
    }
}
