package kontor.connectors.sandbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/**
 * Imitates the calls of Shippo's API that the connector makes (https://docs.goshippo.com/api-reference). Three carriers quote for
 * each shipment. A shipment's id is derived from its metadata, a rate's from its shipment, and a label's from its rate.
 */
final class ShippoSandbox {
    private static final Pattern RATE = Pattern.compile("(shp_sandbox_[0-9a-f]+)_([0-2])_(\\d+)(?:_(\\d+))?");
    private static final int MAX_LABELS = 1_000;

    /** A carrier's price per parcel and per kilogram, and its delivery time in days. */
    private record Carrier(String name, String service, String base, String kilogram, int days) {}

    private static final List<Carrier> CARRIERS = List.of(
            new Carrier("DHL Express", "Express Worldwide", "18.90", "3.20", 1),
            new Carrier("Deutsche Post", "Paket", "4.90", "1.10", 3),
            new Carrier("UPS", "Standard", "7.50", "1.60", 2));

    private final String url;
    private final Clock clock;
    private final Map<String, ObjectNode> labels = new LinkedHashMap<>();

    ShippoSandbox(String url, Clock clock) {
        this.url = url;
        this.clock = clock;
    }

    synchronized SandboxResponse answer(SandboxRequest request) {
        var label = request.after("labels/");
        if (label != null) {
            return SandboxResponse.text("SANDBOX: this is no label, and no parcel ships.\n" + label + "\n");
        }
        if (request.authorization() == null || !request.authorization().startsWith("ShippoToken ")) {
            return refused(401, "detail", "Authentication credentials were not provided.");
        }
        var rate = request.after("rates/");
        if (request.is("POST", "shipments")) {
            return shipment(request.json());
        } else if (request.is("POST", "transactions")) {
            return buy(request.json());
        } else if (request.is("GET", "transactions")) {
            return bought(request.query().get("rate"));
        } else if (rate != null) {
            var found = rate(rate);
            return found == null ? refused(404, "detail", "Not found.") : SandboxResponse.json(200, found);
        }
        return refused(404, "detail", "Not found.");
    }

    private static SandboxResponse refused(int status, String field, String words) {
        return SandboxResponse.json(
                status, Json.object().set(field, Json.of(field.equals("detail") ? words : List.of(words))));
    }

    private static SandboxResponse shipment(JsonNode request) {
        for (var side : List.of("address_from", "address_to")) {
            for (var field : List.of("street1", "city", "zip", "country")) {
                if (request.path(side).path(field).asText().isBlank()) {
                    return refused(400, side, field + ": This field is required.");
                }
            }
        }
        if (request.path("parcels").isEmpty()) {
            return refused(400, "parcels", "This field is required.");
        }
        var weight = BigDecimal.ZERO;
        for (var parcel : request.path("parcels")) {
            weight = weight.add(new BigDecimal(parcel.path("weight").asText("1")));
        }
        var id = "shp_sandbox_" + SandboxResponse.name(request.path("metadata").asText(), Json.text(request));
        var rates = new ArrayList<JsonNode>();
        for (int i = 0; i < CARRIERS.size(); i++) {
            rates.add(rate(
                    id,
                    i,
                    weight.setScale(3, RoundingMode.UP).unscaledValue().longValue(),
                    request.path("parcels").size()));
        }
        var answer = Json.object()
                .put("object_id", id)
                .put("status", "SUCCESS")
                .put("metadata", request.path("metadata").asText());
        answer.set("messages", Json.of(List.of()));
        answer.set("rates", Json.of(rates));
        return SandboxResponse.json(201, answer);
    }

    private static @Nullable JsonNode rate(String id) {
        var known = RATE.matcher(id);
        return known.matches()
                ? rate(
                        known.group(1),
                        Integer.parseInt(known.group(2)),
                        Long.parseLong(known.group(3)),
                        parcels(known.group(4)))
                : null;
    }

    private static int parcels(@Nullable String given) {
        return given == null ? 1 : Integer.parseInt(given);
    }

    private static ObjectNode rate(String shipment, int number, long grams, int parcels) {
        var carrier = CARRIERS.get(number);
        var amount = new BigDecimal(carrier.base())
                .add(new BigDecimal(carrier.kilogram()).multiply(BigDecimal.valueOf(grams, 3)))
                .setScale(2, RoundingMode.HALF_UP);
        var rate = Json.object()
                .put("object_id", shipment + "_" + number + "_" + grams + (parcels == 1 ? "" : "_" + parcels))
                .put("shipment", shipment)
                .put("amount", amount.toPlainString())
                .put("currency", "EUR")
                .put("provider", carrier.name())
                .put("estimated_days", carrier.days())
                .put("test", true);
        rate.set("servicelevel", Json.object().put("name", carrier.service()));
        return rate;
    }

    private SandboxResponse buy(JsonNode request) {
        var id = request.path("rate").asText();
        var rate = rate(id);
        if (rate == null) {
            return refused(400, "rate", "Rate with supplied object_id not found.");
        }
        var first = label(id, 1, request.path("metadata").asText());
        var known = RATE.matcher(id);
        var parcels = known.matches() ? parcels(known.group(4)) : 1;
        for (int parcel = 2; parcel <= parcels; parcel++) {
            label(id, parcel, request.path("metadata").asText());
        }
        return SandboxResponse.json(201, first);
    }

    // Each parcel has a label of its own, under the same rate.
    private JsonNode label(String rate, int parcel, String metadata) {
        var of = parcel == 1 ? rate : rate + "#" + parcel;
        var label = "lbl_sandbox_" + SandboxResponse.name(of);
        var transaction = Json.object()
                .put("object_id", label)
                .put("status", "SUCCESS")
                .put("rate", rate)
                .put("metadata", metadata)
                .put("object_created", clock.instant().toString())
                .put(
                        "tracking_number",
                        "SANDBOX"
                                + SandboxResponse.name("tracking", of)
                                        .substring(0, 10)
                                        .toUpperCase(Locale.ROOT))
                .put("tracking_status", "UNKNOWN")
                .put("label_url", url + "labels/" + label)
                .putNull("eta")
                .put("test", true);
        transaction.set("messages", Json.of(List.of()));
        labels.putIfAbsent(label, transaction);
        if (labels.size() > MAX_LABELS) {
            labels.remove(labels.keySet().iterator().next());
        }
        return transaction;
    }

    private SandboxResponse bought(@Nullable String rate) {
        var newest = labels.values().stream()
                .filter(label -> rate == null || label.path("rate").asText().equals(rate))
                .toList()
                .reversed();
        return SandboxResponse.json(
                200, Json.object().putNull("next").putNull("previous").set("results", Json.of(newest)));
    }
}
