package kontor.ingress.routes.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.sdk.AtLeast;
import kontor.sdk.builtin.WebhookSubscription;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of {@code /subscriptions}. */
public final class SubscriptionBodies {
    /** The bodies by their schema names in the OpenAPI document. */
    public static final Map<String, Class<?>> SCHEMAS = new TreeMap<>(Map.of(
            "NewSubscription", Create.class,
            "SubscriptionChange", Change.class,
            "Rotation", Rotate.class,
            "SubscriptionReplay", Replay.class,
            "Skip", Skip.class,
            "Subscription", View.class));

    private SubscriptionBodies() {}

    record Create(
            String url,
            List<String> events,
            @Nullable String description,
            @AtLeast(1) @Nullable Integer queues) {}

    record Change(
            @Nullable String url,
            @Nullable List<String> events,
            @Nullable String description) {}

    record Rotate(@Nullable Duration overlap) {}

    record Replay(Instant since) {}

    record Skip(String delivery) {}

    /**
     * A subscription with its counts of unfinished and of retrying deliveries. The secret is set only when it is new.
     */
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
}
