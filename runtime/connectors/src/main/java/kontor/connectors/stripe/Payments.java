package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.CardException;
import com.stripe.exception.StripeException;
import com.stripe.model.Customer;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentListParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.RefundListParams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import kontor.kernel.port.CallAttempt;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.NewRefund;
import kontor.sdk.api.StripeApi.PaymentIntent;
import kontor.sdk.api.StripeApi.Refund;
import kontor.sdk.api.StripeApi.Standing;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Charges and refunds customers. */
final class Payments {
    private static final Logger LOG = LoggerFactory.getLogger(Payments.class);
    private static final String DECLINED = "declined";
    // The states of an intent that was created but never attempted a charge.
    private static final Set<String> UNTRIED = Set.of("requires_confirmation", "canceled");
    private static final Set<String> TAKING = Set.of("succeeded", "processing", "requires_capture");
    private static final Set<String> NOT_GIVEN = Set.of("failed", "canceled");

    private final StripeClient stripe;
    private final Customers customers;
    private final StripeErrors errors;

    /** An amount in minor units. */
    private record Charge(long amount, String currency) {
        boolean is(com.stripe.model.PaymentIntent intent) {
            return Objects.equals(intent.getAmount(), amount) && currency.equalsIgnoreCase(intent.getCurrency());
        }
    }

    Payments(StripeClient stripe, StripeErrors errors) {
        this.stripe = stripe;
        this.customers = new Customers(stripe);
        this.errors = errors;
    }

    PaymentIntent pay(NewPaymentIntent request, CallAttempt attempt) throws StripeException, IOException {
        var amount = Money.minor(request.amount(), request.currency());
        var charge = new Charge(amount, request.currency().strip());
        var named = customers.named(request.customer());
        try {
            var created = IdempotentCreate.create(
                    attempt, () -> unrefunded(tried(attempt, named, charge), request, attempt), () -> {
                        var params = params(request, named, new Marks(attempt))
                                .setAmount(amount)
                                .build();
                        return key -> stripe.v1().paymentIntents().create(params, key);
                    });
            warnIfReused(created, attempt);
            return new PaymentIntent(
                    created.getId(),
                    status(created),
                    Money.major(created.getAmount(), created.getCurrency()),
                    request.customer(),
                    errors.reason(created.getLastPaymentError()),
                    StripeErrors.declineCode(created.getLastPaymentError()));
        } catch (CardException e) {
            return declined(request, e);
        }
    }

    // Nothing at Stripe tells a payment that a restore has lost from one of another installation.
    private static void warnIfReused(com.stripe.model.PaymentIntent intent, CallAttempt attempt) {
        var marks = new Marks(attempt);
        if (!marks.isOfStep(intent.getMetadata()) && marks.hasPurpose(intent.getMetadata(), intent.getCreated())) {
            LOG.warn(
                    "{} nothing was charged for {}, because Stripe already has the payment {} for it, which another run has made."
                            + " That is right after a restore. Otherwise another installation uses this Stripe account with the"
                            + " same ids; give each its own, and charge this order under a new id",
                    Code.PAYMENT_REUSED,
                    attempt.purpose(),
                    intent.getId());
        }
    }

    // Without a payment method and presence the form must never change, since waiting runs repeat it under their keys.
    private PaymentIntentCreateParams.Builder params(NewPaymentIntent request, List<Customer> named, Marks marks)
            throws StripeException {
        var payer = request.paymentMethod() == null
                ? Customers.payer(request.customer(), named)
                : customers.payer(request.customer(), named, request.paymentMethod());
        var params = PaymentIntentCreateParams.builder()
                .setCurrency(request.currency())
                .setCustomer(payer.id())
                .setPaymentMethod(payer.paymentMethod())
                .setDescription(request.description())
                .setConfirm(true)
                .putAllMetadata(request.present() == null ? marks.metadata() : marks.metadataWithLink());
        if (!Boolean.TRUE.equals(request.present()) || !isCard(payer.paymentMethod())) {
            return params.setOffSession(true);
        }
        // There is no page on which to authenticate. Stripe takes this only with an explicit list of methods:
        // https://docs.stripe.com/changelog/2023-08-16/automatic-payment-methods
        return params.setErrorOnRequiresAction(true).addPaymentMethodType("card");
    }

    // Debits and wallets are charged under their saved mandate. On-session they may want a new one, or a redirect.
    private boolean isCard(String method) throws StripeException {
        try {
            var type = stripe.v1().paymentMethods().retrieve(method).getType();
            return type == null || type.equals("card");
        } catch (StripeException e) {
            // Any method can be charged in the customer's absence.
            if (StripeErrors.isUnreadable(e)) {
                return false;
            }
            throw e;
        }
    }

    // The payment of a link that a restore has lost may have been given back, and then pays for nothing.
    private com.stripe.model.@Nullable PaymentIntent unrefunded(
            com.stripe.model.@Nullable PaymentIntent found, NewPaymentIntent request, CallAttempt attempt)
            throws StripeException {
        if (found == null
                || request.present() == null
                || found.getLatestCharge() == null
                || new Marks(attempt).isOfStep(found.getMetadata())) {
            return found;
        }
        return Boolean.TRUE.equals(
                        stripe.v1().charges().retrieve(found.getLatestCharge()).getRefunded())
                ? null
                : found;
    }

    // The name may by now stand for another customer as well, or for nobody: then everybody's payments are searched.
    private com.stripe.model.@Nullable PaymentIntent tried(CallAttempt attempt, List<Customer> named, Charge charge)
            throws StripeException {
        var marks = new Marks(attempt);
        for (var customer : named) {
            var found = tried(marks, PaymentIntentListParams.builder().setCustomer(customer.getId()), charge);
            if (found != null) {
                return found;
            }
        }
        return named.isEmpty() && attempt.doubt().isOpen()
                ? tried(marks, PaymentIntentListParams.builder(), charge)
                : null;
    }

    private com.stripe.model.@Nullable PaymentIntent tried(
            Marks marks, PaymentIntentListParams.Builder of, Charge charge) throws StripeException {
        return marks.find(
                stripe.v1().paymentIntents().list(of.setLimit(Marks.PAGE).build()),
                com.stripe.model.PaymentIntent::getCreated,
                one -> marks.isOfStep(one.getMetadata())
                        ? wasTried(one)
                        : marks.hasPurpose(one.getMetadata(), one.getCreated())
                                && !marks.isAccounted(one.getId())
                                && charge.is(one)
                                && TAKING.contains(one.getStatus()));
    }

    private static boolean wasTried(com.stripe.model.PaymentIntent intent) {
        return intent.getStatus().equals("requires_payment_method")
                ? intent.getLastPaymentError() != null
                : !UNTRIED.contains(intent.getStatus());
    }

    private static String status(com.stripe.model.PaymentIntent created) {
        return created.getStatus().equals("requires_payment_method") ? DECLINED : created.getStatus();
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
                error == null ? errors.mask(e.getMessage()) : errors.reason(error),
                StripeErrors.declineCode(error));
    }

    Refund refund(NewRefund request, CallAttempt attempt) throws StripeException, IOException {
        var marks = new Marks(attempt);
        var passed = new ArrayList<com.stripe.model.Refund>();
        var created = IdempotentCreate.create(attempt, () -> given(marks, request, passed::add), () -> {
            if (attempt.accounted() != null) {
                passed.forEach(other -> requireAccounted(other, marks));
            }
            // The size of a minor unit depends on the payment's currency.
            var paid = stripe.v1().paymentIntents().retrieve(request.paymentIntent());
            var params = RefundCreateParams.builder()
                    .setPaymentIntent(request.paymentIntent())
                    .setAmount(Money.minor(request.amount(), paid.getCurrency()))
                    .putAllMetadata(marks.metadata())
                    .build();
            return key -> stripe.v1().refunds().create(params, key);
        });
        return new Refund(
                created.getId(),
                Objects.requireNonNullElse(created.getStatus(), "succeeded"),
                Money.major(created.getAmount(), created.getCurrency()),
                request.paymentIntent());
    }

    // Staff may have done by hand what they saw waiting for its retry.
    private static void requireAccounted(com.stripe.model.Refund other, Marks marks) {
        if (Marks.refund(other.getMetadata()) == null && isGiven(other) && !marks.isAccounted(other.getId())) {
            throw new KontorException(
                    Code.STRIPE_REFUSED,
                    "the refund " + other.getId()
                            + " was made at Stripe while this one waited; ask again if this one is still owed");
        }
    }

    private static boolean isGiven(com.stripe.model.Refund refund) {
        return !NOT_GIVEN.contains(String.valueOf(refund.getStatus()));
    }

    // The refunds of one payment are all this installation's, however old they are.
    private com.stripe.model.@Nullable Refund given(
            Marks marks, NewRefund request, Consumer<com.stripe.model.Refund> passed) throws StripeException {
        var ofPayment = RefundListParams.builder()
                .setPaymentIntent(request.paymentIntent())
                .setLimit(Marks.PAGE)
                .build();
        return marks.find(stripe.v1().refunds().list(ofPayment), com.stripe.model.Refund::getCreated, one -> {
            passed.accept(one);
            return marks.isOfStep(one.getMetadata())
                    || (marks.hasPurpose(one.getMetadata(), null)
                            && Money.major(one.getAmount(), one.getCurrency()).compareTo(request.amount()) == 0
                            && isGiven(one));
        });
    }

    Standing payment(String id) throws StripeException {
        var intent = stripe.v1().paymentIntents().retrieve(id);
        var error = intent.getLastPaymentError();
        return new Standing(intent.getId(), status(intent), errors.reason(error), StripeErrors.declineCode(error));
    }

    Standing refund(String id) throws StripeException {
        var refund = stripe.v1().refunds().retrieve(id);
        return new Standing(
                refund.getId(),
                Objects.requireNonNullElse(refund.getStatus(), "succeeded"),
                refund.getFailureReason() == null ? refund.getPendingReason() : refund.getFailureReason());
    }
}
