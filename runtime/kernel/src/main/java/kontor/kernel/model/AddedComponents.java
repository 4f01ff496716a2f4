package kontor.kernel.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import kontor.sdk.StoredFile;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.StripeApi;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email;
import org.jspecify.annotations.Nullable;

/**
 * Omits null components that later releases added to connector requests. During a rolling upgrade, a node of the
 * earlier release compares a request with the recorded one by its JSON text.
 */
final class AddedComponents {
    private AddedComponents() {}

    private interface Transfer {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String paymentIntent();
    }

    private interface Address {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String phone();

        @JsonInclude(Include.NON_NULL)
        @Nullable
        String email();
    }

    private interface Shipment {
        @JsonInclude(Include.NON_NULL)
        ShippoApi.@Nullable Customs customs();
    }

    private interface Return extends Shipment {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String carrier();
    }

    private interface Attachments {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        List<StoredFile> attachments();
    }

    static JsonMapper.Builder omitWhenNull(JsonMapper.Builder mapper) {
        return mapper.addMixIn(StripeApi.NewTransfer.class, Transfer.class)
                .addMixIn(ShippoApi.Address.class, Address.class)
                .addMixIn(ShippoApi.NewShipment.class, Shipment.class)
                .addMixIn(ShippoApi.NewReturn.class, Return.class)
                .addMixIn(Email.Mail.class, Attachments.class)
                .addMixIn(Delivery.class, Attachments.class);
    }
}
