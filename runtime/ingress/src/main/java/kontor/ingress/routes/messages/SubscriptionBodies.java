package kontor.ingress.routes.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.ingress.bodies.Schema;
import kontor.sdk.AtLeast;
import kontor.sdk.builtin.WebhookSubscription;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of {@code /subscriptions}. */
final class SubscriptionBodies {
    private SubscriptionBodies() {}

    @Schema(name = "NewSubscription", shaped = true)
    record Create(
            String url,
            List<String> events,
            @Nullable String description,
            @AtLeast(1) @Nullable Integer queues) {}

    @Schema(name = "SubscriptionChange", shaped = true)
    record Change(
            @Nullable String url,
            @Nullable List<String> events,
            @Nullable String description) {}

    @Schema(name = "Rotation", shaped = true)
    record Rotate(@Nullable Duration overlap) {}

    @Schema(name = "SubscriptionReplay", shaped = true)
    record Replay(Instant since) {}

    @Schema(name = "Skip", shaped = true)
    record Skip(String delivery) {}

    /**
     * A subscription with its counts of unfinished and of retrying deliveries. The secret is set only when it is new.
     */
    @Schema(name = "Subscription", shaped = true)
    record View(
            String id,
            String url,
            List<String> events,
            @Nullable String description,
            int queues,
            WebhookSubscription.State state,
            @Nullable String reason,
            boolean replaying,
            long waiting,
            long retrying,
            @Nullable String secret) {}

    @Schema(name = "Subscriptions", required = true)
    record Views(List<View> items, @Nullable String cursor) {}
}
