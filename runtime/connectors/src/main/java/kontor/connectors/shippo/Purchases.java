package kontor.connectors.shippo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Doubt.Level;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * The purchases of one attempt of a step. Shippo takes no idempotency key, so each label carries the step's key as metadata, and
 * is looked for before it is bought. That a label is not listed does not prove that a purchase without an answer has failed.
 */
final class Purchases {
    /** The number of the purchase for all parcels; those for single parcels count from 1. */
    static final int WHOLE = 0;

    // An attempt that was cut off may not have got to its purchase. If it did, Shippo lists that by this time.
    private static final Duration IN_FLIGHT = Duration.ofMinutes(2);

    private final ShippoClient shippo;
    private final CallAttempt attempt;
    private final List<JsonNode> listed;

    Purchases(ShippoClient shippo, NewestLabels newest, CallAttempt attempt) throws IOException {
        this.shippo = shippo;
        this.attempt = attempt;
        this.listed = newest.of(attempt);
        var doubt = attempt.doubt();
        if (doubt.level() == Level.UNDECIDED && doubt.cutOff() == null && isListed(doubt.number(), doubt.since())) {
            attempt.report(doubt.settled());
        }
    }

    /** Returns the metadata of a purchase. */
    String mark(int purchase) {
        return attempt.doubt().step() + (purchase == WHOLE ? "" : "#" + purchase);
    }

    // A failed label that is older than the purchase is that of another attempt.
    private boolean isListed(int purchase, Instant sent) {
        return earlier(purchase) != null
                || listed.stream()
                        .anyMatch(label ->
                                mark(purchase).equals(label.path("metadata").asText())
                                        && !NewestLabels.isBefore(label, sent));
    }

    /** Returns the label of an earlier attempt, or null. Of several, the oldest has the number of the whole shipment. */
    @Nullable
    JsonNode earlier(int purchase) {
        return listed.reversed().stream()
                .filter(label -> mark(purchase).equals(label.path("metadata").asText())
                        && !label.path("status").asText().equals("ERROR"))
                .findFirst()
                .orElse(null);
    }

    /** Fails while an earlier attempt may yet turn out to have bought a label. */
    void requireNoDoubt() throws IOException {
        var doubt = attempt.doubt();
        if (doubt.cutOff() != null
                && doubt.cutOff().plus(IN_FLIGHT).isAfter(attempt.times().now())) {
            throw new IOException("the attempt of " + doubt.cutOff() + " was cut off, and its label may still come");
        }
        if (doubt.level() == Level.UNDECIDED && !doubt.waived()) {
            throw new IOException("Shippo lists no label for the purchase of " + doubt.since());
        }
        attempt.report(doubt.settled());
    }

    /** Buys a label at this rate, and returns Shippo's record of it. */
    JsonNode buy(int purchase, JsonNode rate) throws IOException {
        var unsent = attempt.doubt().before(purchase);
        var order = Json.object()
                .put("rate", rate.path("object_id").asText())
                .put("label_file_type", "PDF")
                .put("metadata", mark(purchase))
                .put("async", false);
        attempt.report(unsent.raised(Level.UNDECIDED, attempt.times().now()));
        try {
            var transaction = shippo.post("transactions/", order);
            if (transaction.path("status").asText().equals("ERROR")) {
                attempt.report(unsent);
            }
            return transaction;
        } catch (KontorException e) {
            attempt.report(unsent);
            throw e;
        } catch (ShippoClient.NotTaken e) {
            attempt.report(unsent);
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Notes that the last purchase has all its labels. */
    void completed() {
        attempt.report(attempt.doubt().settled());
    }
}
