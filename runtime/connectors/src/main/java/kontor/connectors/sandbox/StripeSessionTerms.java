package kontor.connectors.sandbox;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import kontor.connectors.stripe.Money;
import org.jspecify.annotations.Nullable;

/**
 * What a Checkout session was created with (https://docs.stripe.com/api/checkout/sessions/create). Times are in epoch seconds.
 *
 * @param amount in minor units; 0 in the mode {@code setup}
 * @param saves whether the payment method is attached to the customer
 */
record StripeSessionTerms(
        @Nullable String customer, long amount, String currency, String title, boolean saves, String successUrl,
        @Nullable String cancelUrl, @Nullable String reference, Map<String, String> metadata, Map<String, String> intentMetadata, long created, long expires) {
    private static final String ITEM = "line_items[0]";
    private static final int MAX_TEXT = 5_000;
    private static final int MAX_REFERENCE = 200;
    // https://docs.stripe.com/currencies#minimum-and-maximum-charge-amounts
    private static final int USUAL_MINIMUM = 50;
    private static final Map<String, Integer> MINIMUM = Map.ofEntries(
            Map.entry("aed", 200), Map.entry("czk", 1_500), Map.entry("dkk", 250), Map.entry("gbp", 30), Map.entry("hkd", 400),
            Map.entry("huf", 17_500), Map.entry("mxn", 1_000), Map.entry("myr", 200), Map.entry("nok", 300), Map.entry("pln", 200),
            Map.entry("ron", 200), Map.entry("sek", 300), Map.entry("thb", 1_000));

    static StripeSessionTerms of(Map<String, String> form, long now) {
        var mode = text(form, "mode", MAX_TEXT);
        var pays = mode.equals("payment");
        if ((!pays && !mode.equals("setup")) || form.containsKey("line_items[1][quantity]")) {
            throw StripeRefusal.invalid("mode", "The sandbox supports the mode setup, and payment with one line item.");
        }
        var currency = text(form, pays ? ITEM + "[price_data][currency]" : "currency", MAX_TEXT);
        if (!currency.matches("[a-z]{3}")) {
            throw StripeRefusal.invalid("currency", "Invalid currency: " + currency + ".");
        }
        return new StripeSessionTerms(
                form.get("customer"),
                pays ? amount(form, currency) : 0,
                currency,
                pays ? text(form, ITEM + "[price_data][product_data][name]", MAX_TEXT) : "Save a payment method",
                !pays || form.containsKey("payment_intent_data[setup_future_usage]"),
                url(form, "success_url"),
                form.containsKey("cancel_url") ? url(form, "cancel_url") : null,
                form.containsKey("client_reference_id") ? text(form, "client_reference_id", MAX_REFERENCE) : null,
                StripeJson.metadata(form, "metadata"),
                StripeJson.metadata(form, mode + "_intent_data[metadata]"),
                now,
                expires(form.get("expires_at"), now));
    }

    String mode() {
        return amount == 0 ? "setup" : "payment";
    }

    static String display(long amount, String currency) {
        return Money.major(amount, currency).toPlainString() + " " + currency.toUpperCase(Locale.ROOT);
    }

    private static long amount(Map<String, String> form, String currency) {
        long amount = Math.multiplyExact(
                Long.parseLong(text(form, ITEM + "[price_data][unit_amount]", MAX_TEXT)),
                Long.parseLong(text(form, ITEM + "[quantity]", MAX_TEXT)));
        int least = MINIMUM.getOrDefault(currency, USUAL_MINIMUM);
        if (amount < least) {
            throw StripeRefusal.of(400, "The Checkout Session's total amount due must add up to at least " + display(least, currency))
                    .with("code", "amount_too_small");
        }
        return amount;
    }

    private static long expires(@Nullable String given, long now) {
        long latest = now + Duration.ofDays(1).toSeconds();
        long expires = given == null ? latest : Long.parseLong(given);
        if (expires > latest || expires < now + Duration.ofMinutes(30).toSeconds()) {
            var bound = expires > latest ? "less than 24 hours" : "at least 30 minutes";
            throw StripeRefusal.invalid("expires_at", "The `expires_at` timestamp must be " + bound + " from Checkout Session creation.");
        }
        return expires;
    }

    private static String url(Map<String, String> form, String parameter) {
        var url = text(form, parameter, MAX_TEXT);
        if (!url.matches("(?i)https?://\\p{Graph}+")) {
            throw StripeRefusal.invalid(parameter, "Not a valid URL").with("code", "url_invalid");
        }
        return url;
    }

    private static String text(Map<String, String> form, String parameter, int most) {
        var text = form.getOrDefault(parameter, "");
        if (text.isEmpty()) {
            throw StripeRefusal.required(parameter);
        }
        if (text.codePoints().count() > most) {
            throw StripeRefusal.invalid(parameter, "Invalid string: must be at most " + most + " characters");
        }
        return text;
    }
}
