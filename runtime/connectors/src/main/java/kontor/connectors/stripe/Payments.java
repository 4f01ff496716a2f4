package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.CardException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentListParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.RefundListParams;
import java.util.Objects;
import java.util.Set;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.NewRefund;
import kontor.sdk.api.StripeApi.PaymentIntent;
import kontor.sdk.api.StripeApi.Refund;
import kontor.sdk.api.StripeApi.Standing;
import org.jspecify.annotations.Nullable;

/** Charges and refunds customers. */
final class Payments {
    private static final long PAGE = 100;
    private static final String DECLINED = "declined";
    // The states of an intent that was created but never attempted a charge.
    private static final Set<String> UNTRIED = Set.of("requires_confirmation", "canceled");

    private final StripeClient stripe;
    private final Customers customers;
    private final Once once;
    private final StripeErrors errors;

    Payments(StripeClient stripe, Once once, StripeErrors errors) {
        this.stripe = stripe;
        this.customers = new Customers(stripe);
        this.once = once;
        this.errors = errors;
    }

    PaymentIntent pay(NewPaymentIntent wanted, String step) throws StripeException {
        var amount = Money.minor(wanted.amount(), wanted.currency());
        var payer = customers.find(wanted.customer());
        var params = PaymentIntentCreateParams.builder()
                .setAmount(amount)
                .setCurrency(wanted.currency())
                .setCustomer(payer.id())
                .setPaymentMethod(payer.paymentMethod())
                .setDescription(wanted.description())
                .setConfirm(true)
                .setOffSession(true)
                .putMetadata(Once.STEP, step)
                .build();
        try {
            var made = once.make(
                    step,
                    key -> stripe.v1().paymentIntents().create(params, key),
                    () -> tried(step, payer.id(), amount));
            return new PaymentIntent(
                    made.getId(),
                    status(made),
                    Money.major(made.getAmount(), made.getCurrency()),
                    wanted.customer(),
                    reason(made.getLastPaymentError()));
        } catch (CardException e) {
            return declined(wanted, e);
        }
    }

    private com.stripe.model.@Nullable PaymentIntent tried(String step, String customer, long amount)
            throws StripeException {
        var made = Once.of(
                step,
                stripe.v1()
                        .paymentIntents()
                        .list(PaymentIntentListParams.builder()
                                .setCustomer(customer)
                                .setLimit(PAGE)
                                .build()));
        return made == null
                        || !Objects.equals(made.getAmount(), amount)
                        || UNTRIED.contains(made.getStatus())
                        || made.getStatus().equals("requires_payment_method") && made.getLastPaymentError() == null
                ? null
                : made;
    }

    private static String status(com.stripe.model.PaymentIntent made) {
        return made.getStatus().equals("requires_payment_method") ? DECLINED : made.getStatus();
    }

    private @Nullable String reason(@Nullable StripeError error) {
        return error == null ? null : errors.hidden(error.getMessage());
    }

    private PaymentIntent declined(NewPaymentIntent wanted, CardException e) {
        var error = e.getStripeError();
        var intent = error == null ? null : error.getPaymentIntent();
        var id = intent == null ? e.getCharge() : intent.getId();
        return new PaymentIntent(
                id == null ? "unknown" : id,
                DECLINED,
                wanted.amount(),
                wanted.customer(),
                errors.hidden(error == null ? e.getMessage() : error.getMessage()));
    }

    Refund refund(NewRefund wanted, String step) throws StripeException {
        // The size of a minor unit depends on the payment's currency.
        var paid = stripe.v1().paymentIntents().retrieve(wanted.paymentIntent());
        var params = RefundCreateParams.builder()
                .setPaymentIntent(wanted.paymentIntent())
                .setAmount(Money.minor(wanted.amount(), paid.getCurrency()))
                .putMetadata(Once.STEP, step)
                .build();
        var made = once.make(
                step,
                key -> stripe.v1().refunds().create(params, key),
                () -> Once.of(
                        step,
                        stripe.v1()
                                .refunds()
                                .list(RefundListParams.builder()
                                        .setPaymentIntent(wanted.paymentIntent())
                                        .setLimit(PAGE)
                                        .build())));
        return new Refund(
                made.getId(),
                Objects.requireNonNullElse(made.getStatus(), "succeeded"),
                Money.major(made.getAmount(), made.getCurrency()),
                wanted.paymentIntent());
    }

    Standing payment(String id) throws StripeException {
        var intent = stripe.v1().paymentIntents().retrieve(id);
        return new Standing(intent.getId(), status(intent), reason(intent.getLastPaymentError()));
    }

    Standing refund(String id) throws StripeException {
        var refund = stripe.v1().refunds().retrieve(id);
        return new Standing(
                refund.getId(),
                Objects.requireNonNullElse(refund.getStatus(), "succeeded"),
                refund.getFailureReason() == null ? refund.getPendingReason() : refund.getFailureReason());
    }
}
