package kontor.connectors.shippo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the newest labels. Shippo allows 50 listings a minute, 10 with a test token, so steps share a listing for a few
 * seconds. A retried step needs a listing newer than its last attempt, which may have bought a label.
 */
final class NewestLabels {
    /** The number of labels that are searched. */
    static final int MAX_LABELS = 200;

    private static final long SHARED = Duration.ofSeconds(10).toNanos();
    private static final int MAX_STEPS = 10_000;

    private final ShippoClient shippo;
    private final LongSupplier nanos;
    private final Map<String, Long> lastAttempts = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > MAX_STEPS;
        }
    };
    private @Nullable Listing last;

    private record Listing(long since, List<JsonNode> labels) {}

    NewestLabels(ShippoClient shippo, LongSupplier nanos) {
        this.shippo = shippo;
        this.nanos = nanos;
    }

    /** Returns the label that an earlier attempt of the step has bought, or null. */
    synchronized @Nullable JsonNode of(String step) throws IOException {
        var before = lastAttempts.get(step);
        return find(
                before == null ? nanos.getAsLong() - SHARED : before,
                label -> step.equals(label.path("metadata").asText())
                        && !label.path("status").asText().equals("ERROR"));
    }

    /** Returns the label with this tracking number, or null if it is not among the newest. */
    synchronized @Nullable JsonNode tracked(String number) throws IOException {
        return find(
                nanos.getAsLong() - SHARED,
                label -> number.equals(label.path("tracking_number").asText()));
    }

    /** Records that an attempt of the step has ended, with any outcome. */
    synchronized void attemptEnded(String step) {
        lastAttempts.put(step, nanos.getAsLong());
    }

    private @Nullable JsonNode find(long since, Predicate<JsonNode> wanted) throws IOException {
        if (last == null || last.since - since < 0) {
            var now = nanos.getAsLong();
            last = new Listing(now, listed());
        }
        // The oldest match is the first parcel's label, which has the number of the whole shipment.
        return last.labels.stream().filter(wanted).reduce((_, older) -> older).orElse(null);
    }

    // Shippo returns at most 100 per page, however many are requested.
    private List<JsonNode> listed() throws IOException {
        var labels = new ArrayList<JsonNode>();
        for (int page = 1; labels.size() < MAX_LABELS; page++) {
            var answer = shippo.get("transactions/?results=" + MAX_LABELS + (page == 1 ? "" : "&page=" + page));
            answer.path("results").forEach(labels::add);
            if (!answer.path("next").isTextual() || answer.path("results").isEmpty()) {
                break;
            }
        }
        return labels;
    }
}
