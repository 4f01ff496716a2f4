package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.Optional;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** The ways to pay, after Stripe's test methods (https://docs.stripe.com/testing). A method's id begins with that of its kind. */
enum StripeMethod {
    CARD("pm_card_visa", "4242"),
    SECURE_CARD("pm_card_authenticationRequired", "3184"),
    DECLINED_CARD("pm_card_chargeDeclined", "0002"),
    EXPIRED_CARD("pm_card_chargeDeclinedExpiredCard", "0069"),
    DEBIT("pm_successDelayed_de", "3003"),
    FAILING_DEBIT("pm_failedDelayed_de", "3004");

    final String id;
    private final String last4;

    StripeMethod(String id, String last4) {
        this.id = id;
        this.last4 = last4;
    }

    static Optional<StripeMethod> of(String id) {
        return Arrays.stream(values()).filter(kind -> (id + "_").startsWith(kind.id + "_")).findFirst();
    }

    boolean isDebit() {
        return this == DEBIT || this == FAILING_DEBIT;
    }

    String type() {
        return isDebit() ? "sepa_debit" : "card";
    }

    /** Returns why a charge fails in the customer's absence, or null if it succeeds. */
    @Nullable
    Failure failure() {
        return switch (this) {
            case CARD, DEBIT -> null;
            case SECURE_CARD -> new Failure("authentication_required", "authentication_required", "Your card was declined. This transaction requires authentication.");
            case DECLINED_CARD -> new Failure("card_declined", "generic_decline", "Your card was declined.");
            case EXPIRED_CARD -> new Failure("expired_card", "expired_card", "Your card has expired.");
            case FAILING_DEBIT -> new Failure("insufficient_funds", "insufficient_funds", "The customer's account has insufficient funds to cover this payment.");
        };
    }

    ObjectNode json(String methodId, @Nullable String customer, long created) {
        var json = object("payment_method", methodId).put("type", type()).put("customer", customer).put("created", created);
        json.putObject("billing_details");
        var details = json.putObject(type()).put("last4", last4);
        if (!isDebit()) {
            details.put("brand", "visa").put("funding", "credit").put("exp_month", 12).put("exp_year", 2099);
        }
        return json;
    }

    /** Why an attempt has failed. */
    record Failure(String code, @Nullable String declineCode, String message) {
        ObjectNode json() {
            var json = Json.object().put("code", code).put("message", message);
            return declineCode == null ? json.put("type", "invalid_request_error") : json.put("type", "card_error").put("decline_code", declineCode);
        }
    }
}
