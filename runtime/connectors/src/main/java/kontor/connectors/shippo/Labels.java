package kontor.connectors.shippo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.port.CallAttempt;
import kontor.sdk.KontorException;
import kontor.sdk.api.ShippoApi.Label;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Buys labels, each once (see {@link Purchases}). */
final class Labels {
    private final ShippoClient shippo;
    private final NewestLabels newest;

    Labels(ShippoClient shippo) {
        this.shippo = shippo;
        this.newest = new NewestLabels(shippo, System::nanoTime);
    }

    /**
     * Purchased labels.
     *
     * @param shipment Shippo's id of the shipment
     * @param carrier the carrier's name
     * @param transaction Shippo's record of the purchase
     * @param days the carrier's delivery time, if it gives one
     * @param parcels a label for each parcel
     */
    record Purchase(
            String shipment,
            String carrier,
            JsonNode transaction,
            @Nullable Integer days,
            List<Label> parcels) {
        String trackingNumber() {
            return transaction.path("tracking_number").asText();
        }

        @Nullable
        String url() {
            return text(transaction.path("label_url"));
        }

        /** Returns the expected day of arrival: the carrier's estimate for this parcel, or else by its usual delivery time. */
        @Nullable
        LocalDate arrival() {
            var eta = day(text(transaction.path("eta")));
            var bought = day(text(transaction.path("object_created")));
            return eta != null || bought == null || days == null ? eta : bought.plusDays(days);
        }
    }

    /** Returns the carrier of a shipment, or null if its label is not among the newest. */
    @Nullable
    String carrier(String trackingNumber) throws IOException {
        var label = newest.tracked(trackingNumber);
        return label == null ? null : text(shippo.get("rates/" + rateOf(label)).path("provider"));
    }

    /**
     * Returns the labels that this step has already bought, or else buys them at the cheapest rate.
     *
     * @param carrier the required carrier, null for any
     */
    Purchase buy(ObjectNode shipment, @Nullable String carrier, CallAttempt attempt) throws IOException {
        var purchases = new Purchases(shippo, newest, attempt);
        // An earlier attempt may have begun to ship the parcels separately.
        return purchases.earlier(1) == null
                ? buy(shipment, carrier, purchases, Purchases.WHOLE)
                : oneByOne(shipment, carrier, purchases);
    }

    private Purchase buy(ObjectNode shipment, @Nullable String carrier, Purchases purchases, int number)
            throws IOException {
        var before = purchases.earlier(number);
        if (before != null) {
            return bought(before, shippo.get("rates/" + rateOf(before)), shipment);
        }
        purchases.requireNoDoubt();
        var made = shippo.post("shipments/", shipment.put("metadata", purchases.mark(number)));
        var rate = cheapest(made, carrier);
        if (rate == null && isDivisible(shipment)) {
            return oneByOne(shipment, carrier, purchases);
        }
        if (rate == null) {
            throw noRate(made, carrier, shipment);
        }
        var purchase = bought(purchases.buy(number, rate), rate, shipment);
        purchases.completed();
        return purchase;
    }

    // A customs declaration covers all parcels together.
    private static boolean isDivisible(JsonNode shipment) {
        return shipment.path("parcels").size() > 1 && !shipment.has("customs_declaration");
    }

    // Some carriers, such as USPS, accept several parcels only as separate shipments.
    private Purchase oneByOne(ObjectNode shipment, @Nullable String carrier, Purchases purchases) throws IOException {
        var labels = new ArrayList<Label>();
        Purchase first = null;
        for (var parcel : shipment.path("parcels")) {
            var number = labels.size() + 1;
            var single = shipment.deepCopy();
            single.putArray("parcels").add(parcel);
            var bought = buy(single, first == null ? carrier : first.carrier(), purchases, number);
            first = first == null ? bought : first;
            labels.addAll(bought.parcels());
        }
        var whole = Objects.requireNonNull(first);
        return new Purchase(whole.shipment(), whole.carrier(), whole.transaction(), whole.days(), labels);
    }

    private static String rateOf(JsonNode transaction) {
        var rate = transaction.path("rate");
        return rate.isObject() ? rate.path("object_id").asText() : rate.asText();
    }

    private Purchase bought(JsonNode transaction, JsonNode rate, JsonNode shipment) throws IOException {
        var status = transaction.path("status").asText();
        if (status.equals("ERROR")) {
            throw new KontorException(
                    Code.SHIPPO_REFUSED,
                    "the carrier refuses the label: " + messages(transaction) + Customs.hint(shipment));
        }
        if (!status.equals("SUCCESS")) {
            throw notReady(status);
        }
        return new Purchase(
                rate.path("shipment").asText(),
                rate.path("provider").asText(),
                transaction,
                rate.path("estimated_days").isInt()
                        ? rate.path("estimated_days").intValue()
                        : null,
                parcels(transaction, rate, shipment.path("parcels").size()));
    }

    private static IOException notReady(String status) {
        return new IOException("the label is not ready yet: Shippo says " + status);
    }

    // A purchase returns the first parcel's label; the others have transactions of their own with the same rate.
    private List<Label> parcels(JsonNode transaction, JsonNode rate, int count) throws IOException {
        if (count <= 1) {
            return List.of(label(transaction));
        }
        var listed = shippo.get("transactions/?rate=" + rate.path("object_id").asText() + "&results=" + (count + 1));
        var labels = new ArrayList<Label>();
        labels.add(label(transaction));
        for (var one : listed.path("results")) {
            var status = one.path("status").asText();
            if (status.equals("QUEUED") || status.equals("WAITING")) {
                throw notReady(status);
            }
            var label = label(one);
            if (status.equals("SUCCESS") && !labels.contains(label)) {
                labels.add(label);
            }
        }
        return labels;
    }

    private static Label label(JsonNode transaction) {
        return new Label(transaction.path("tracking_number").asText(), text(transaction.path("label_url")));
    }

    private static @Nullable JsonNode cheapest(JsonNode made, @Nullable String carrier) {
        JsonNode best = null;
        for (var rate : made.path("rates")) {
            if ((carrier == null
                            || carrier.equalsIgnoreCase(rate.path("provider").asText()))
                    && (best == null || amount(rate).compareTo(amount(best)) < 0)) {
                best = rate;
            }
        }
        return best;
    }

    private static KontorException noRate(JsonNode made, @Nullable String carrier, JsonNode shipment) {
        return new KontorException(
                Code.NO_CARRIER,
                (carrier == null ? "no carrier offers" : carrier + " does not offer") + " to carry this shipment: "
                        + messages(made) + Customs.hint(shipment));
    }

    private static BigDecimal amount(JsonNode rate) {
        return new BigDecimal(rate.path("amount").asText("0"));
    }

    private static String messages(JsonNode answer) {
        var words = new ArrayList<String>();
        answer.path("messages")
                .forEach(message -> words.add(message.path("text").asText()));
        return words.isEmpty() ? "no reason given" : String.join("; ", words);
    }

    private static @Nullable String text(JsonNode node) {
        return node.isTextual() && !node.asText().isBlank() ? node.asText() : null;
    }

    private static @Nullable LocalDate day(@Nullable String time) {
        try {
            return time == null || time.length() < 10 ? null : LocalDate.parse(time.substring(0, 10));
        } catch (DateTimeParseException e) {
            return null;
        }
    }
}
