package kontor.sdk.api;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * The client for Shippo: shipments, labels and tracking numbers.
 *
 * <p>A call is refused with KON-4320 if Shippo or the carrier rejects it, with KON-4312 if no carrier takes the
 * shipment, and with KON-4313 if a parcel lacks its weight or dimensions. Without an API key, a node in development
 * uses a sandbox, and a node in production refuses the call (KON-4310).
 */
public final class ShippoApi {
    private static final String NAME = "shippo";

    /**
     * A postal address, with Shippo's field names.
     *
     * @param country the two-letter code
     * @param phone required for both parties if the shipment crosses a customs border
     */
    public record Address(
            String name,
            String street1,
            String city,
            @Nullable String state,
            String zip,
            String country,
            @Nullable String phone,
            @Nullable String email) {
        /** Creates an address for shipments that cross no customs border. */
        public Address(String name, String street1, String city, @Nullable String state, String zip, String country) {
            this(name, street1, city, state, zip, country, null, null);
        }

        /** Returns a copy with a phone number. */
        public Address withPhone(String number) {
            return new Address(name, street1, city, state, zip, country, number, email);
        }

        /** Returns a copy with a mail address. */
        public Address withEmail(String address) {
            return new Address(name, street1, city, state, zip, country, phone, address);
        }
    }

    /**
     * A parcel.
     *
     * @param weight in kilograms
     * @param dimensions length x width x height in centimetres, such as {@code 10x10x5}
     */
    public record Parcel(BigDecimal weight, String dimensions) {}

    /**
     * The customs declaration of a shipment.
     *
     * @param signer the person responsible for the declaration
     * @param items the goods in the shipment
     * @param contents the kind of goods: {@code MERCHANDISE}, {@code RETURN_MERCHANDISE}, {@code GIFT}, {@code SAMPLE},
     *     {@code DOCUMENTS}, {@code HUMANITARIAN_DONATION}, or your own description
     * @param incoterm the party that pays the duties: {@code DDP} for the sender, {@code DAP} or {@code DDU} for the
     *     recipient; null for the carrier's default
     * @param exportNumber the AES ITN, which exports from the United States require above 2,500 dollars
     */
    public record Customs(
            String signer,
            List<CustomsItem> items,
            String contents,
            @Nullable String incoterm,
            @Nullable String exportNumber) {
        /** Creates a declaration for goods that were sold. */
        public Customs(String signer, List<CustomsItem> items) {
            this(signer, items, "MERCHANDISE", null, null);
        }
    }

    /**
     * One line of a customs declaration: goods of one kind.
     *
     * @param description a description that a customs officer understands
     * @param quantity the number of units
     * @param weight the total weight, in kilograms
     * @param value the total value
     * @param currency the currency of the value
     * @param origin the two-letter code of the country of manufacture
     * @param tariffNumber the Harmonized System code, which most carriers require
     */
    public record CustomsItem(
            String description,
            int quantity,
            BigDecimal weight,
            BigDecimal value,
            String currency,
            String origin,
            @Nullable String tariffNumber) {}

    /**
     * A request for a shipment.
     *
     * @param customs the declaration, if the shipment crosses a customs border
     */
    public record NewShipment(
            Address to,
            Address from,
            List<Parcel> parcels,
            @Nullable Customs customs) {
        /** Creates a request for a shipment that crosses no customs border. */
        public NewShipment(Address to, Address from, List<Parcel> parcels) {
            this(to, from, parcels, null);
        }
    }

    /**
     * The label of one parcel.
     *
     * @param trackingNumber the carrier's number
     * @param url the URL of the label
     */
    public record Label(String trackingNumber, @Nullable String url) {}

    /**
     * A shipment whose labels have been bought.
     *
     * @param id Shippo's id of the shipment
     * @param trackingNumber the carrier's number for the first parcel
     * @param carrier the carrier's name
     * @param labelUrl the URL of the first label
     * @param estimatedDelivery the expected day of arrival, if the carrier gives one
     * @param labels one for each parcel
     */
    public record Shipment(
            String id,
            String trackingNumber,
            String carrier,
            @Nullable String labelUrl,
            @Nullable LocalDate estimatedDelivery,
            List<Label> labels) {
        /** Derives a single label from the tracking number and URL if the list of labels is missing or empty. */
        public Shipment {
            labels = allOr(labels, trackingNumber, labelUrl);
        }

        /** Creates a shipment of one parcel. */
        public Shipment(
                String id,
                String trackingNumber,
                String carrier,
                @Nullable String labelUrl,
                @Nullable LocalDate estimatedDelivery) {
            this(id, trackingNumber, carrier, labelUrl, estimatedDelivery, List.of());
        }
    }

    private static List<Label> allOr(@Nullable List<Label> labels, String trackingNumber, @Nullable String url) {
        return labels == null || labels.isEmpty() ? List.of(new Label(trackingNumber, url)) : List.copyOf(labels);
    }

    /**
     * A request for a return label. The label is for the outbound carrier, because no other carrier accepts the parcel.
     *
     * @param trackingNumber the tracking number of the outbound shipment
     * @param from the sender of the return, who received the outbound shipment
     * @param to the destination of the return, which is the origin of the outbound shipment
     * @param parcels the parcels that are returned
     * @param carrier the outbound carrier; null to look it up among the newest labels
     * @param customs the declaration, if the return crosses a customs border
     */
    public record NewReturn(
            String trackingNumber,
            Address from,
            Address to,
            List<Parcel> parcels,
            @Nullable String carrier,
            @Nullable Customs customs) {
        /** Creates a request for the domestic return of a recent shipment. */
        public NewReturn(String trackingNumber, Address from, Address to, List<Parcel> parcels) {
            this(trackingNumber, from, to, parcels, null, null);
        }
    }

    /**
     * The labels of a return.
     *
     * @param id Shippo's id of the shipment
     * @param trackingNumber the carrier's number for the first parcel
     * @param labelUrl the URL of the first label
     * @param labels one for each parcel
     */
    public record ReturnLabel(String id, String trackingNumber, String labelUrl, List<Label> labels) {
        /** Derives a single label from the tracking number and URL if the list of labels is missing or empty. */
        public ReturnLabel {
            labels = allOr(labels, trackingNumber, labelUrl);
        }

        /** Creates the return label of one parcel. */
        public ReturnLabel(String id, String trackingNumber, String labelUrl) {
            this(id, trackingNumber, labelUrl, List.of());
        }
    }

    /** Creates a shipment and buys its cheapest labels, one for each parcel. */
    public Shipment createShipment(NewShipment wanted) {
        return Run.current().call(NAME, "createShipment", wanted, Shipment.class);
    }

    /** Creates a shipment that crosses no customs border, and buys its cheapest labels. */
    public Shipment createShipment(Address to, Address from, List<Parcel> parcels) {
        return createShipment(new NewShipment(to, from, parcels));
    }

    /** Creates a label with which the recipient of a shipment can return it. */
    public ReturnLabel createReturnLabel(NewReturn wanted) {
        return Run.current().call(NAME, "createReturnLabel", wanted, ReturnLabel.class);
    }
}
