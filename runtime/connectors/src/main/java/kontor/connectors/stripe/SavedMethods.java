package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentMethod;
import com.stripe.model.StripeObject;
import com.stripe.model.checkout.Session;
import com.stripe.param.CustomerUpdateParams;
import com.stripe.param.PaymentIntentRetrieveParams;
import com.stripe.param.SetupIntentRetrieveParams;
import java.util.Objects;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** Makes the payment method of a Checkout session its customer's default, which Stripe does not do. */
final class SavedMethods {
    private final StripeClient stripe;

    /** The method that a customer has chosen, and when its intent was created. */
    private record Choice(@Nullable String method, long created) {}

    SavedMethods(StripeClient stripe) {
        this.stripe = stripe;
    }

    /** Returns whether the method can be charged again. */
    boolean keep(String sessionId) throws StripeException {
        try {
            return keep(stripe.v1().checkout().sessions().retrieve(sessionId));
        } catch (StripeException e) {
            // The method has just been detached, or cannot be a default. The payment still has to be booked.
            if (StripeErrors.effect(e) == StripeErrors.Effect.REFUSED) {
                return false;
            }
            throw e;
        }
    }

    private boolean keep(Session session) throws StripeException {
        var choice = choice(session);
        var method = method(choice.method());
        // Stripe does not attach a single-use method.
        if (method == null || method.getCustomer() == null) {
            return false;
        }
        var settings = stripe.v1().customers().retrieve(session.getCustomer()).getInvoiceSettings();
        var current = method(settings == null ? null : settings.getDefaultPaymentMethod());
        // A debit succeeds after days, in which the customer may have saved something else.
        if (current == null || time(current.getCreated()) <= Math.max(choice.created(), time(method.getCreated()))) {
            var wanted = CustomerUpdateParams.InvoiceSettings.builder()
                    .setDefaultPaymentMethod(method.getId())
                    .build();
            stripe.v1()
                    .customers()
                    .update(
                            session.getCustomer(),
                            CustomerUpdateParams.builder()
                                    .setInvoiceSettings(wanted)
                                    .build());
        }
        return true;
    }

    private Choice choice(Session session) throws StripeException {
        if (session.getSetupIntent() != null) {
            var expanded = SetupIntentRetrieveParams.builder()
                    .addExpand("latest_attempt")
                    .build();
            var setup = stripe.v1().setupIntents().retrieve(session.getSetupIntent(), expanded);
            return new Choice(
                    reusable(setup.getLatestAttemptObject(), setup.getPaymentMethod()), time(setup.getCreated()));
        }
        var expanded =
                PaymentIntentRetrieveParams.builder().addExpand("latest_charge").build();
        var payment = stripe.v1().paymentIntents().retrieve(session.getPaymentIntent(), expanded);
        return new Choice(
                reusable(payment.getLatestChargeObject(), payment.getPaymentMethod()), time(payment.getCreated()));
    }

    // iDEAL, Bancontact and Sofort work once, and leave a SEPA debit. The library has a class for each.
    private static @Nullable String reusable(@Nullable StripeObject attempt, @Nullable String used) {
        if (attempt == null) {
            return used;
        }
        var generated =
                Json.parse(attempt.toJson()).path("payment_method_details").findPath("generated_sepa_debit");
        return generated.isTextual() ? generated.asText() : used;
    }

    private @Nullable PaymentMethod method(@Nullable String id) throws StripeException {
        return id == null
                ? null
                : StripeErrors.unlessMissing(() -> stripe.v1().paymentMethods().retrieve(id));
    }

    private static long time(@Nullable Long created) {
        return Objects.requireNonNullElse(created, 0L);
    }
}
