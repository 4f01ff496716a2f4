package kontor.connectors.money;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** Shippo with one carrier, which takes one parcel at a time. Every purchase that arrives is another label. */
final class FakeShippo extends Vendor {
    /** The fate of a purchase. */
    enum Fate {
        DONE,
        /** There is no answer, and the label is listed after {@link #finish}. */
        SLOW,
        /** The answer is 504, and the label is listed after {@link #finish}. */
        TIMES_OUT,
        /** The answer is 429. */
        LIMITED,
        /** The answer says that the label is queued, and then the carrier refuses it. */
        QUEUED_IN_VAIN
    }

    final Deque<Fate> fates = new ArrayDeque<>();
    volatile boolean keyIsRevoked;

    private final InstantSource clock;
    private final List<ObjectNode> labels = new ArrayList<>();
    private final List<ObjectNode> unlisted = new ArrayList<>();
    private int bought;

    FakeShippo(InstantSource clock) {
        this.clock = clock;
    }

    synchronized int bought() {
        return bought;
    }

    synchronized void finish() {
        labels.addAll(unlisted);
        unlisted.clear();
    }

    synchronized void bury(int count) {
        for (int i = 0; i < count; i++) {
            labels.add(label("other"));
        }
    }

    @Override
    @Nullable
    Answer answer(String request, Map<String, String> query, String body, @Nullable String key) {
        if (keyIsRevoked) {
            return new Answer(401, Json.object(), false);
        }
        var rate = Json.object().put("object_id", "r").put("provider", "USPS");
        return switch (request) {
            case "POST /shipments/" ->
                Answer.ok(Json.object()
                        .set(
                                "rates",
                                Json.of(Json.parse(body).path("parcels").size() > 1 ? List.of() : List.of(rate))));
            case "POST /transactions/" ->
                buy(label(Json.parse(body).path("metadata").asText()));
            case "GET /transactions/" -> Answer.ok(page(Integer.parseInt(query.getOrDefault("page", "1"))));
            default -> Answer.ok(rate);
        };
    }

    private @Nullable Answer buy(ObjectNode label) {
        var fate = fates.isEmpty() ? Fate.DONE : fates.remove();
        if (fate == Fate.LIMITED) {
            return new Answer(429, Json.object(), false);
        }
        if (fate == Fate.QUEUED_IN_VAIN) {
            labels.add(label.deepCopy().put("status", "ERROR"));
            return Answer.ok(label.put("status", "QUEUED"));
        }
        bought++;
        (fate == Fate.DONE ? labels : unlisted).add(label);
        return fate == Fate.SLOW ? null : new Answer(fate == Fate.DONE ? 201 : 504, label, false);
    }

    private ObjectNode label(String metadata) {
        return Json.object()
                .put("status", "SUCCESS")
                .put("rate", "r")
                .put("metadata", metadata)
                .put("object_created", clock.instant().toString());
    }

    private JsonNode page(int number) {
        var page =
                labels.reversed().stream().skip(100L * (number - 1)).limit(100).toList();
        return Json.object()
                .put("next", 100 * number < labels.size() ? "next" : null)
                .set("results", Json.of(page));
    }
}
