package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.StripeApi;
import org.junit.jupiter.api.Test;

/** Steps that were recorded before a request had a component are still the same. */
class AddedComponentsTest {
    private static final ShippoApi.Address ADA =
            new ShippoApi.Address("Ada", "Hauptstr. 1", "Berlin", null, "10115", "DE");
    private static final String WRITTEN = "{\"name\":\"Ada\",\"street1\":\"Hauptstr. 1\",\"city\":\"Berlin\","
            + "\"state\":null,\"zip\":\"10115\",\"country\":\"DE\"}";

    @Test
    void anAddedComponentIsOmittedWhileNull() {
        var transfer = new StripeApi.NewTransfer(new BigDecimal("8.50"), "eur", "acct_1");
        var shipment = new ShippoApi.NewShipment(ADA, ADA, List.of());
        var returned = new ShippoApi.NewReturn("JJD01", ADA, ADA, List.of());

        assertThat(Json.text(Json.of(transfer)))
                .isEqualTo("{\"amount\":8.50,\"currency\":\"eur\",\"destination\":\"acct_1\"}");
        assertThat(Json.text(Json.of(shipment)))
                .isEqualTo("{\"to\":" + WRITTEN + ",\"from\":" + WRITTEN + ",\"parcels\":[]}");
        assertThat(Json.text(Json.of(returned)))
                .isEqualTo("{\"trackingNumber\":\"JJD01\",\"from\":" + WRITTEN + ",\"to\":" + WRITTEN
                        + ",\"parcels\":[]}");
    }

    @Test
    void anAddedComponentWithAValueIsWritten() {
        var transfer = new StripeApi.NewTransfer(BigDecimal.ONE, "eur", "acct_1", "pi_1");

        assertThat(Json.of(transfer).path("paymentIntent").asText()).isEqualTo("pi_1");
        assertThat(Json.of(ADA.withPhone("+49 1")).path("phone").asText()).isEqualTo("+49 1");
    }
}
