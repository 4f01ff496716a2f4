package kontor.kernel.builtin;

import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Objects;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.pages.Template;
import org.jspecify.annotations.Nullable;

/** Names a payment on its page and at Stripe. A text in a language is a step, which renders the template {@code kontor-payment.txt}. */
final class PaymentTexts {
    private PaymentTexts() {}

    static @Nullable Locale languageOf(Invoice invoice) {
        return invoice.details() == null ? null : invoice.details().locale();
    }

    static String ofInvoice(Invoice invoice) {
        return ofInvoice(invoice, languageOf(invoice));
    }

    static String ofInvoice(Invoice invoice, @Nullable Locale language) {
        var reference = Objects.requireNonNullElse(invoice.reference(), invoice.id());
        return language == null ? "Invoice " + reference : text("invoice", reference, language);
    }

    static String ofOrder(String order, @Nullable Locale language) {
        return language == null ? "Order " + order : text("order", order, language);
    }

    static String ofMethod(@Nullable Locale language) {
        return language == null ? "Payment method" : text("payment_method", "", language);
    }

    private static String text(String purpose, String reference, Locale language) {
        return Template.of("kontor-payment.txt")
                .forReader(language, ZoneOffset.UTC)
                .with("purpose", purpose)
                .with("reference", reference)
                .render()
                .strip();
    }
}
