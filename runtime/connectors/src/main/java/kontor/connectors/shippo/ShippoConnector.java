package kontor.connectors.shippo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import kontor.connectors.Spending;
import kontor.kernel.model.Json;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Connector;
import kontor.sdk.KontorException;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.ShippoApi.Address;
import kontor.sdk.api.ShippoApi.NewReturn;
import kontor.sdk.api.ShippoApi.NewShipment;
import kontor.sdk.api.ShippoApi.Parcel;
import kontor.sdk.api.ShippoApi.ReturnLabel;
import kontor.sdk.api.ShippoApi.Shipment;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Shippo: creates shipments with the cheapest label, and return labels. */
public final class ShippoConnector implements Connector {
    /** The name by which rules call it. */
    public static final String NAME = "shippo";

    private final @Nullable Labels labels;

    /** Creates the connector. With null settings, every call is refused (KON-4310). */
    public ShippoConnector(@Nullable ShippoSettings settings) {
        labels = settings == null ? null : new Labels(new ShippoClient(settings));
    }

    @Override
    public String name() {
        return NAME;
    }

    /**
     * {@code createShipment}, {@code createReturnLabel}: the records of {@link kontor.sdk.api.ShippoApi}. Refused with KON-4310
     * (not configured), KON-4311 (the key is not accepted), KON-4312 (no carrier offers a rate), KON-4313 (a parcel), KON-4320
     * (Shippo or the carrier refuses), KON-4002 (another operation).
     */
    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) throws IOException {
        return Json.of(Spending.<Object>once("Shippo", idempotencyKey, attempt -> switch (operation) {
            case "createShipment" -> shipment(given(request, NewShipment.class), attempt);
            case "createReturnLabel" -> returned(given(request, NewReturn.class), attempt);
            default -> throw Connector.unknownOperation(NAME, operation, "createShipment, createReturnLabel");
        }));
    }

    private static <T> T given(JsonNode request, Class<T> type) {
        return Objects.requireNonNull(Json.as(request, type));
    }

    private Labels required() {
        if (labels == null) {
            throw new KontorException(
                    Code.SHIPPO_NOT_CONFIGURED,
                    "Shippo is not configured; set KONTOR_SHIPPO_KEY, or name a file in shippo.key-file");
        }
        return labels;
    }

    private Shipment shipment(NewShipment request, CallAttempt attempt) throws IOException {
        var labels = required();
        var shipment = shipment(request.from(), request.to(), request.parcels(), request.customs());
        var bought = labels.buy(shipment, null, attempt);
        return new Shipment(
                bought.shipment(),
                bought.trackingNumber(),
                bought.carrier(),
                bought.url(),
                bought.arrival(),
                bought.parcels());
    }

    // Shippo swaps the addresses of a return itself, so the request describes the outbound shipment.
    private ReturnLabel returned(NewReturn request, CallAttempt attempt) throws IOException {
        var labels = required();
        var outbound = shipment(request.to(), request.from(), request.parcels(), request.customs());
        outbound.set("extra", Json.object().put("is_return", true));
        var carrier = request.carrier() == null ? labels.carrier(request.trackingNumber()) : request.carrier();
        var bought = labels.buy(outbound, carrier, attempt);
        return new ReturnLabel(
                bought.shipment(),
                bought.trackingNumber(),
                Objects.requireNonNullElse(bought.url(), ""),
                bought.parcels());
    }

    private static ObjectNode shipment(
            Address from, Address to, List<Parcel> parcels, ShippoApi.@Nullable Customs customs) {
        var shipment = Json.object().put("async", false);
        shipment.set("address_from", Parcels.address(from));
        shipment.set("address_to", Parcels.address(to));
        shipment.set("parcels", Parcels.of(parcels));
        if (customs != null) {
            shipment.set("customs_declaration", Customs.declaration(customs, from, to));
        }
        return shipment;
    }
}
