package kontor.ingress.routes.entities;

import io.helidon.http.HeaderNames;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import kontor.ingress.http.PublicPage;
import kontor.ingress.http.Reply;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Payment;
import kontor.sdk.pages.Template;
import org.jspecify.annotations.Nullable;

/**
 * The pages behind a checkout link, from the template {@code kontor-checkout.html}.
 *
 * @param href leads from them to the link itself
 * @param language that of the link, or else that of the browser
 */
record CheckoutPage(
        String href, Instant now, @Nullable Locale language, BiFunction<String, Map<String, ?>, String> texts) {
    Reply invalid() {
        return page(404, view("invalid"));
    }

    Reply unavailable() {
        return page(503, view("unavailable")).with(HeaderNames.RETRY_AFTER, PublicPage.RETRY_SECONDS);
    }

    Reply status(CheckoutLink link) {
        var instructions = link.isOpen() ? link.progress().instructions() : null;
        var currency = Objects.requireNonNullElse(link.currency(), Currency.getInstance("EUR"));
        var amount = link.amount() == null
                ? null
                : link.amount().setScale(currency.getDefaultFractionDigits(), RoundingMode.HALF_UP);
        var template = view(instructions == null ? link.status().name().toLowerCase(Locale.ROOT) : "instructions")
                .with("href", instructions != null && instructions.url().isEmpty() ? null : href)
                .with("pays", amount != null && amount.signum() > 0)
                // The text may name a person, and an old mail must not show it for ever.
                .with("description", now.isBefore(link.expires()) ? link.page().description() : null)
                .with("amount", amount == null ? null : amount.toPlainString())
                .with("currency", currency.getCurrencyCode())
                .with("returnUrl", link.page().returnUrl())
                .with("money", moneyOf(link));
        return page(
                switch (link.status()) {
                    case OPEN, PROCESSING, PAID, SAVED -> 200;
                    case FAILED, EXPIRED, CANCELLED -> 410;
                },
                template);
    }

    // Whether the money goes back is up to the business, so the page promises nothing.
    private static String moneyOf(CheckoutLink link) {
        var payment = link.progress().payment();
        return switch (payment == null ? Payment.Status.DECLINED : payment.status()) {
            case SUCCEEDED -> "arrived";
            case DUE -> payment != null && payment.isRefused() ? "unknown" : "pending";
            // Another intent may have brought money of its own, as for an amount that a restore has lost.
            case DECLINED ->
                link.progress().lapsed() == null
                                && link.progress().booked().stream().allMatch(intent -> intent.equals(link.intent()))
                        ? "none"
                        : "unknown";
        };
    }

    private Template view(String name) {
        return Template.of("kontor-checkout.html")
                .forReader(language, ZoneOffset.UTC)
                .with("view", name);
    }

    private Reply page(int status, Template template) {
        return PublicPage.rendered(status, language, texts.apply(template.file(), template.data()));
    }
}
