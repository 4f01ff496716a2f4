package kontor.connectors.shippo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import kontor.kernel.model.Json;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.ShippoApi.Address;
import kontor.sdk.api.ShippoApi.CustomsItem;

/** Customs declarations in Shippo's format (https://docs.goshippo.com/docs/international_shipping/internationalshipping). */
final class Customs {
    private static final Set<String> CONTENTS = Set.of(
            "DOCUMENTS", "GIFT", "SAMPLE", "MERCHANDISE", "HUMANITARIAN_DONATION", "RETURN_MERCHANDISE", "OTHER");
    // The EU's customs union.
    private static final Set<String> UNION = Set.of(
            "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT", "LU",
            "LV", "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK");

    private Customs() {}

    static JsonNode declaration(ShippoApi.Customs customs, Address from, Address to) {
        var contents = customs.contents().strip().toUpperCase(Locale.ROOT);
        var declaration = Json.object()
                .put("certify", true)
                .put("certify_signer", customs.signer())
                .put("non_delivery_option", "RETURN")
                .put("contents_type", CONTENTS.contains(contents) ? contents : "OTHER");
        if (!CONTENTS.contains(contents) || contents.equals("OTHER")) {
            declaration.put("contents_explanation", customs.contents());
        }
        if (customs.incoterm() != null) {
            declaration.put("incoterm", customs.incoterm());
        }
        if (customs.exportNumber() != null) {
            declaration.put("eel_pfc", "AES_ITN").put("aes_itn", customs.exportNumber());
        } else if (country(from.country()).equals("US")) {
            declaration.put("eel_pfc", country(to.country()).equals("CA") ? "NOEEI_30_36" : "NOEEI_30_37_a");
        }
        var items = declaration.putArray("items");
        customs.items().forEach(item -> items.add(item(item)));
        return declaration;
    }

    private static JsonNode item(CustomsItem item) {
        var json = Json.object()
                .put("description", item.description())
                .put("quantity", item.quantity())
                .put("net_weight", item.weight().toPlainString())
                .put("mass_unit", "kg")
                .put("value_amount", item.value().toPlainString())
                .put("value_currency", item.currency())
                .put("origin_country", item.origin());
        return item.tariffNumber() == null ? json : json.put("tariff_number", item.tariffNumber());
    }

    /** Returns a hint at what a refused shipment needs to cross its border; empty if it lacks nothing or crosses none. */
    static String hint(JsonNode shipment) {
        var from = shipment.path("address_from");
        var to = shipment.path("address_to");
        var places = Set.copyOf(List.of(
                country(from.path("country").asText()),
                country(to.path("country").asText())));
        var complete = from.has("phone") && to.has("phone") && shipment.has("customs_declaration");
        return places.size() == 1 || UNION.containsAll(places) || complete
                ? ""
                : "; it goes from " + from.path("country").asText() + " to "
                        + to.path("country").asText()
                        + ", which takes a phone number in both addresses and a customs declaration";
    }

    private static String country(String given) {
        return given.strip().toUpperCase(Locale.ROOT);
    }
}
