package kontor.connectors.stripe;

import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.AdaptivePricing;
import com.stripe.param.checkout.SessionCreateParams.LineItem;
import com.stripe.param.checkout.SessionCreateParams.LineItem.PriceData;
import com.stripe.param.checkout.SessionCreateParams.Mode;
import com.stripe.param.checkout.SessionCreateParams.PaymentIntentData;
import com.stripe.param.checkout.SessionCreateParams.SetupIntentData;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeCheckout.NewSession;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;

/** The parameters of a new Checkout session. */
final class SessionRequest {
    // Stripe takes 30 minutes to 24 hours by its own clock, which may differ.
    private static final Duration SHORTEST = Duration.ofMinutes(40);
    private static final Duration LONGEST = Duration.ofHours(23);
    private static final int MAX_NAME = 250;

    /** Some accounts have this on by default. It makes Stripe the seller, which adds its own tax. */
    static final String MANAGED_PAYMENTS = "managed_payments";

    private SessionRequest() {}

    /** Returns the parameters; {@code optsOut} switches {@link #MANAGED_PAYMENTS} off. */
    static SessionCreateParams of(NewSession wanted, String step, Instant now, boolean optsOut) {
        var metadata = Marks.ofSession(wanted, step);
        var name = name(wanted);
        var params = SessionCreateParams.builder()
                .setCustomer(wanted.customer())
                .setSuccessUrl(wanted.url() + StripeCheckout.RETURNED)
                .setCancelUrl(encoded(wanted.page().returnUrl()))
                .setExpiresAt(expiry(wanted.expires(), now))
                .putAllMetadata(metadata);
        if (wanted.page().locale() instanceof Locale language) {
            params.setLocale(pageLanguage(language));
        }
        if (optsOut) {
            params.putExtraParam(MANAGED_PAYMENTS, Map.of("enabled", false));
        }
        if (wanted.amount() == null) {
            return params.setMode(Mode.SETUP)
                    .setCurrency(wanted.currency())
                    .setSetupIntentData(SetupIntentData.builder()
                            .setDescription(name)
                            .putAllMetadata(metadata)
                            .build())
                    .build();
        }
        var price = PriceData.builder()
                .setCurrency(wanted.currency())
                .setUnitAmount(Money.minor(wanted.amount(), wanted.currency()))
                .setProductData(PriceData.ProductData.builder().setName(name).build())
                .build();
        var intent = PaymentIntentData.builder().setDescription(name).putAllMetadata(metadata);
        if (wanted.page().saveMethod()) {
            intent.setSetupFutureUsage(PaymentIntentData.SetupFutureUsage.OFF_SESSION);
        }
        return params.setMode(Mode.PAYMENT)
                .addLineItem(
                        LineItem.builder().setQuantity(1L).setPriceData(price).build())
                .setPaymentIntentData(intent.build())
                // The account's settings must not change the amount or the currency.
                .setAdaptivePricing(AdaptivePricing.builder().setEnabled(false).build())
                .build();
    }

    // Stripe refuses a language that its page does not have.
    private static SessionCreateParams.Locale pageLanguage(Locale language) {
        return Stream.of(language.toLanguageTag(), language.getLanguage())
                .flatMap(tag -> Stream.of(SessionCreateParams.Locale.values())
                        .filter(known -> known.getValue().equals(tag)))
                .findFirst()
                .orElse(SessionCreateParams.Locale.AUTO);
    }

    // Stripe takes only ASCII in a URL.
    private static @Nullable String encoded(@Nullable String url) {
        var parsed = url == null || url.matches("\\p{ASCII}*") ? null : HttpUrl.parse(url);
        return parsed == null ? url : parsed.toString();
    }

    private static String name(NewSession wanted) {
        var description = wanted.page().description().strip();
        var name = description.isEmpty() ? wanted.link() : description;
        return name.codePointCount(0, name.length()) <= MAX_NAME
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MAX_NAME - 1)) + "…";
    }

    // Null stands for 24 hours. The time is rounded up, since a link replaces a session that ends before it does.
    private static @Nullable Long expiry(Instant ofLink, Instant now) {
        if (ofLink.isAfter(now.plus(LONGEST))) {
            return null;
        }
        return Math.max(ofLink.getEpochSecond() + 1, now.plus(SHORTEST).getEpochSecond());
    }
}
