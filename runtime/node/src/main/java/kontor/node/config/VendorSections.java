package kontor.node.config;

import kontor.connectors.shippo.ShippoSettings;
import kontor.connectors.stripe.StripeSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads {@code stripe} and {@code shippo}: the vendor accounts. */
final class VendorSections {
    private VendorSections() {}

    static @Nullable StripeSettings stripe(ConfigSource source) {
        var key = source.secret("stripe.key-file");
        return key == null
                ? null
                : new StripeSettings(
                        key,
                        source.text("stripe.url"),
                        source.duration("stripe.timeout"),
                        source.number("stripe.requests-per-second"));
    }

    static @Nullable ShippoSettings shippo(ConfigSource source) {
        var key = source.secret("shippo.key-file");
        return key == null
                ? null
                : new ShippoSettings(key, source.text("shippo.url"), source.duration("shippo.timeout"));
    }

    /**
     * Refuses (KON-1232) to ship real parcels while payments are simulated, which one forgotten variable could cause.
     */
    static void refuseUnpaid(
            @Nullable StripeSettings stripe, @Nullable ShippoSettings shippo, Environment environment) {
        var ships = shippo != null && shippo.key().startsWith("shippo_live_");
        var madeUp = stripe == null
                ? environment == Environment.DEVELOPMENT
                : stripe.key().matches("[a-z]+_test_.*");
        if (ships && madeUp) {
            throw new KontorException(
                    Code.LIVE_SHIPPING_WITHOUT_PAYMENTS,
                    "the key for Shippo is a live one, but payments are simulated ("
                            + (stripe == null ? "there is no key for Stripe" : "the key for Stripe is a test key")
                            + "): unpaid parcels would be shipped; give KONTOR_STRIPE_KEY a live key, or"
                            + " KONTOR_SHIPPO_KEY a test key");
        }
    }
}
