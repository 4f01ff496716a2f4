package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import kontor.kernel.model.Json;

/**
 * The undelivered events of the imitated Stripe (https://docs.stripe.com/api/events). Only debits and disputes have any. A card
 * payment has none, so a customer who never returns is left to the node's poll.
 */
final class StripeEvents {
    private static final Duration UNTIL_DISPUTE = Duration.ofSeconds(5);

    private final SandboxFolder folder;
    private final SandboxTable<JsonNode> planned;

    StripeEvents(SandboxFolder folder) {
        this.folder = folder;
        planned = folder.table("events", JsonNode.class);
    }

    void plan(StripeAttempt attempt, Map<String, String> metadata) {
        if (attempt.debits()) {
            var type = attempt.failure() == null ? "payment_intent.succeeded" : "payment_intent.payment_failed";
            plan(type, attempt.settles(), attempt.intent(attempt.settles()).set("metadata", Json.of(metadata)));
        } else if (attempt.disputed()) {
            plan("charge.dispute.created", attempt.created() + UNTIL_DISPUTE.toSeconds(), attempt.dispute());
        }
    }

    private void plan(String type, long due, ObjectNode subject) {
        var id = "evt_sandbox_" + SandboxResponse.name(subject.path("id").asText());
        var event = object("event", id).put("type", type).put("created", due).put("pending_webhooks", 1);
        event.putObject("data").set("object", subject);
        planned.put(id, event);
    }

    void deliver(long now, Consumer<JsonNode> receiver) {
        for (var event : folder.exclusively(() ->
                planned.all().filter(one -> one.path("created").asLong() <= now).toList())) {
            // Outside the lock, because the receiver asks the sandbox.
            receiver.accept(event);
            var _ = folder.exclusively(() -> planned.remove(event.path("id").asText()));
        }
    }
}
