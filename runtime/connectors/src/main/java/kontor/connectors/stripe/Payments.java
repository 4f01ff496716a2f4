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
    private final IdempotentCreate idempotent;
    private final StripeErrors errors;

    Payments(StripeClient stripe, IdempotentCreate idempotent, StripeErrors errors) {
        this.stripe = stripe;
        this.customers = new Customers(stripe);
        this.idempotent = idempotent;
        this.errors = errors;
    }

    PaymentIntent pay(NewPaymentIntent request, String step) throws StripeException {
        var amount = Money.minor(request.amount(), request.currency());
        var payer = customers.find(request.customer());
        var params = PaymentIntentCreateParams.builder()
                .setAmount(amount)
                .setCurrency(request.currency())
                .setCustomer(payer.id())
                .setPaymentMethod(payer.paymentMethod())
                .setDescription(request.description())
                .setConfirm(true)
                .setOffSession(true)
                .putMetadata(IdempotentCreate.STEP, step)
                .build();
        try {
            var created = idempotent.create(
                    step,
                    key -> stripe.v1().paymentIntents().create(params, key),
                    () -> tried(step, payer.id(), amount));
            return new PaymentIntent(
                    created.getId(),
                    status(created),
                    Money.major(created.getAmount(), created.getCurrency()),
                    request.customer(),
                    reason(created.getLastPaymentError()));
        } catch (CardException e) {
            return declined(request, e);
        }
    }

    private com.stripe.model.@Nullable PaymentIntent tried(String step, String customer, long amount)
            throws StripeException {
        var created = IdempotentCreate.findIn(
                step,
                stripe.v1()
                        .paymentIntents()
                        .list(PaymentIntentListParams.builder()
                                .setCustomer(customer)
                                .setLimit(PAGE)
                                .build()));
        return created == null
                        || !Objects.equals(created.getAmount(), amount)
                        || UNTRIED.contains(created.getStatus())
                        || created.getStatus().equals("requires_payment_method")
                                && created.getLastPaymentError() == null
                ? null
                : created;
    }

    private static String status(com.stripe.model.PaymentIntent created) {
        return created.getStatus().equals("requires_payment_method") ? DECLINED : created.getStatus();
    }

    private @Nullable String reason(@Nullable StripeError error) {
        return error == null ? null : errors.mask(error.getMessage());
    }

    private PaymentIntent declined(NewPaymentIntent request, CardException e) {
        var error = e.getStripeError();
        var intent = error == null ? null : error.getPaymentIntent();
        var id = intent == null ? e.getCharge() : intent.getId();
        return new PaymentIntent(
                id == null ? "unknown" : id,
                DECLINED,
                request.amount(),
                request.customer(),
                errors.mask(error == null ? e.getMessage() : error.getMessage()));
    }

    Refund refund(NewRefund request, String step) throws StripeException {
        // The size of a minor unit depends on the payment's currency.
        var paid = stripe.v1().paymentIntents().retrieve(request.paymentIntent());
        var params = RefundCreateParams.builder()
                .setPaymentIntent(request.paymentIntent())
                .setAmount(Money.minor(request.amount(), paid.getCurrency()))
                .putMetadata(IdempotentCreate.STEP, step)
                .build();
        var created = idempotent.create(
                step,
                key -> stripe.v1().refunds().create(params, key),
                () -> IdempotentCreate.findIn(
                        step,
                        stripe.v1()
                                .refunds()
                                .list(RefundListParams.builder()
                                        .setPaymentIntent(request.paymentIntent())
                                        .setLimit(PAGE)
                                        .build())));
        return new Refund(
                created.getId(),
                Objects.requireNonNullElse(created.getStatus(), "succeeded"),
                Money.major(created.getAmount(), created.getCurrency()),
                request.paymentIntent());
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
