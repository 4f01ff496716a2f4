package kontor.connectors.shippo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import kontor.kernel.port.CallAttempt;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the newest labels. Shippo allows 50 listings a minute, 10 with a test token, so steps share a listing for a few
 * seconds. A repeated step needs a listing of its own, back to its first attempt, which may have bought a label.
 */
final class NewestLabels {
    /** The number of labels that are searched at least. */
    static final int MAX_LABELS = 200;

    private static final long SHARED = Duration.ofSeconds(10).toNanos();
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(10);

    private final ShippoClient shippo;
    private final LongSupplier nanos;
    private @Nullable Listing last;

    private record Listing(long since, List<JsonNode> labels) {}

    NewestLabels(ShippoClient shippo, LongSupplier nanos) {
        this.shippo = shippo;
        this.nanos = nanos;
    }

    /** Returns the labels among which those of the step's earlier attempts are, newest first. */
    List<JsonNode> of(CallAttempt attempt) throws IOException {
        return attempt.isRepeated() ? listed(attempt.times().step().minus(CLOCKS_DIFFER)) : shared();
    }

    /** Returns the label with this tracking number, or null if it is not among the newest. */
    @Nullable
    JsonNode tracked(String number) throws IOException {
        return shared().reversed().stream()
                .filter(label -> number.equals(label.path("tracking_number").asText()))
                .findFirst()
                .orElse(null);
    }

    private synchronized List<JsonNode> shared() throws IOException {
        var now = nanos.getAsLong();
        if (last == null || now - last.since > SHARED) {
            last = new Listing(now, listed(Instant.MAX));
        }
        return last.labels;
    }

    /** Whether a label is older than this time; so it is, if Shippo does not say. */
    static boolean isBefore(JsonNode label, Instant time) {
        try {
            return Instant.parse(label.path("object_created").asText()).isBefore(time);
        } catch (DateTimeParseException _) {
            return true;
        }
    }

    // Shippo returns at most 100 per page, however many are requested.
    private List<JsonNode> listed(Instant backTo) throws IOException {
        var labels = new ArrayList<JsonNode>();
        for (int page = 1; labels.size() < MAX_LABELS || !isBefore(labels.getLast(), backTo); page++) {
            var answer = shippo.get("transactions/?results=" + MAX_LABELS + (page == 1 ? "" : "&page=" + page));
            answer.path("results").forEach(labels::add);
            if (!answer.path("next").isTextual() || answer.path("results").isEmpty()) {
                break;
            }
        }
        return labels;
    }
}
