package kontor.kernel.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import kontor.sdk.StoredFile;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.StripeApi;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.InvoiceNumbering;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.Refund;
import org.jspecify.annotations.Nullable;

/**
 * Omits null components that later releases added to requests of connectors and built-in verbs. During a rolling upgrade, a node of the
 * earlier release compares a request with the recorded one by its JSON text.
 */
final class AddedComponents {
    private AddedComponents() {}

    private interface Transfer {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String paymentIntent();
    }

    private interface Declined {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String declineCode();
    }

    private interface Linked extends Declined {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String link();
    }

    private interface Voided {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        Boolean paidBeforeVoid();
    }

    private interface Staged {
        @JsonInclude(Include.NON_NULL)
        PaymentDispute.@Nullable Stage stage();
    }

    private interface InLanguage {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        Locale locale();
    }

    private interface LinkPage extends InLanguage {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        Boolean refundLateMoney();
    }

    private interface Formatted {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String format();
    }

    private interface LinkRequest extends LinkPage {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        Duration validFor();
    }

    private interface LinkProgress {
        @JsonInclude(Include.NON_NULL)
        CheckoutLink.@Nullable Instructions instructions();

        @JsonInclude(Include.NON_NULL)
        @Nullable
        List<String> lapsed();
    }

    private interface Charge {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        String paymentMethod();

        @JsonInclude(Include.NON_NULL)
        @Nullable
        Boolean present();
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

    private interface InCurrency {
        @JsonInclude(Include.NON_NULL)
        @Nullable
        Currency currency();
    }

    private interface NewInvoice extends InCurrency {
        @JsonSerialize(contentConverter = EarlierItem.class)
        @Nullable
        List<Invoice.Item> items();

        @JsonInclude(Include.NON_NULL)
        Invoice.@Nullable Prices prices();

        @JsonInclude(Include.NON_NULL)
        @Nullable
        BigDecimal roundTo();

        @JsonInclude(Include.NON_NULL)
        @Nullable
        String series();

        @JsonInclude(Include.NON_NULL)
        Invoice.@Nullable Details details();

        @JsonInclude(Include.NON_NULL)
        @Nullable
        String numberFormat();
    }

    // Only in the request: a template needs every component of an invoice's items.
    private static final class EarlierItem extends StdConverter<Invoice.Item, Object> {
        private record Untaxed(
                String description,
                BigDecimal amount,
                @Nullable Long units) {}

        private record Taxed(
                String description,
                BigDecimal amount,
                @Nullable Long units,
                BigDecimal taxRate) {}

        @Override
        public Object convert(Invoice.Item item) {
            if (item.unitPrice() != null) {
                return item;
            }
            return item.taxRate() == null
                    ? new Untaxed(item.description(), item.amount(), item.units())
                    : new Taxed(item.description(), item.amount(), item.units(), item.taxRate());
        }
    }

    static JsonMapper.Builder omitWhenNull(JsonMapper.Builder mapper) {
        return mapper.addMixIn(StripeApi.NewTransfer.class, Transfer.class)
                .addMixIn(StripeApi.NewPaymentIntent.class, Charge.class)
                .addMixIn(StripeApi.PaymentIntent.class, Declined.class)
                .addMixIn(StripeApi.Standing.class, Declined.class)
                .addMixIn(Payment.class, Linked.class)
                .addMixIn(Payment.Disputed.class, Staged.class)
                .addMixIn(PaymentDispute.class, Staged.class)
                .addMixIn(CheckoutLink.Request.class, LinkRequest.class)
                .addMixIn(CheckoutLink.Progress.class, LinkProgress.class)
                .addMixIn(CheckoutLink.Page.class, LinkPage.class)
                .addMixIn(Invoice.Details.class, InLanguage.class)
                .addMixIn(Invoice.Issue.class, Formatted.class)
                .addMixIn(InvoiceNumbering.class, Formatted.class)
                .addMixIn(ShippoApi.Address.class, Address.class)
                .addMixIn(ShippoApi.NewShipment.class, Shipment.class)
                .addMixIn(ShippoApi.NewReturn.class, Return.class)
                .addMixIn(Email.Mail.class, Attachments.class)
                .addMixIn(Delivery.class, Attachments.class)
                .addMixIn(Invoice.class, Voided.class)
                .addMixIn(Invoice.Create.class, NewInvoice.class)
                .addMixIn(Payment.Process.class, InCurrency.class)
                .addMixIn(Refund.Process.class, InCurrency.class);
    }
}
