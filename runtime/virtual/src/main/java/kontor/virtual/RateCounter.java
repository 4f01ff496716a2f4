package kontor.virtual;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import kontor.kernel.model.Json;
import kontor.kernel.rate.Buckets;
import kontor.sdk.Rate;
import kontor.testkit.virtual.Witness.Call;

/**
 * Counts {@code user.within} as a node does, in virtual time. It differs only in a crash, so that no story depends on one: counts
 * are not lost, and a retried step is counted once.
 */
final class RateCounter {
    private final Buckets buckets = new Buckets();
    private final Map<String, JsonNode> answered = new HashMap<>();

    JsonNode take(Call call, Instant now) {
        return answered.computeIfAbsent(call.key(), _ -> count(call.request(), now));
    }

    private JsonNode count(JsonNode request, Instant now) {
        var rate = Objects.requireNonNull(Json.as(request.path("rate"), Rate.class));
        var nanos = TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
        return Json.of(buckets.take(request.path("key").asText(), rate, nanos));
    }
}
