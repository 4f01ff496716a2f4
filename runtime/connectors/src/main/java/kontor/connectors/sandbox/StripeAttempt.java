package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import kontor.connectors.sandbox.StripeMethod.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The last attempt of a payment intent or setup intent. Its status follows from the time, and its charge, balance transaction and
 * dispute share its id but for the prefix. Times are in epoch seconds.
 *
 * @param amount in minor units; 0 for a setup intent
 * @param failure shows at once for a card, and on settlement for a debit
 */
record StripeAttempt(
        String id,
        @Nullable String customer,
        long amount,
        String currency,
        String method,
        long created,
        @Nullable Failure failure,
        boolean disputed) {
    private static final Duration DEBIT_TAKES = Duration.ofMinutes(1);

    StripeMethod kind() {
        return StripeMethod.of(method).orElse(StripeMethod.CARD);
    }

    boolean declined() {
        return failure != null && !kind().isDebit();
    }

    boolean debits() {
        return amount > 0 && kind().isDebit();
    }

    boolean isPending(long now) {
        return debits() && now < settles();
    }

    long settles() {
        return created + DEBIT_TAKES.toSeconds();
    }

    boolean hasSucceeded(long now) {
        return failure == null && !isPending(now);
    }

    ObjectNode intent(long now) {
        var json = object(amount == 0 ? "setup_intent" : "payment_intent", id)
                .put("created", created)
                .put("customer", customer);
        json.putArray("payment_method_types").add(kind().type());
        if (failure == null || isPending(now)) {
            json.put("status", isPending(now) ? "processing" : "succeeded").put("payment_method", method);
        } else {
            json.put("status", "requires_payment_method")
                    .set(amount == 0 ? "last_setup_error" : "last_payment_error", failure.json());
        }
        return amount == 0
                ? json.put("usage", "off_session")
                : withAmount(json)
                        .put("capture_method", "automatic")
                        .put("confirmation_method", "automatic")
                        .put("amount_received", hasSucceeded(now) ? amount : 0)
                        .put("latest_charge", idOf("ch"));
    }

    ObjectNode charge(long now, long refunded) {
        var paid = hasSucceeded(now);
        var json = withAmount(object("charge", idOf("ch")))
                .put("payment_intent", id)
                .put("customer", customer)
                .put("status", paid ? "succeeded" : isPending(now) ? "pending" : "failed")
                .put("paid", paid)
                .put("captured", paid)
                .put("amount_captured", paid ? amount : 0)
                .put("amount_refunded", refunded)
                .put("refunded", refunded == amount)
                .put("disputed", disputed)
                .put("balance_transaction", paid ? idOf("txn") : null);
        json.putObject("billing_details");
        json.putObject("metadata");
        return json;
    }

    // The account settles in every currency, and pays no fees.
    ObjectNode balanceTransaction() {
        var json = withAmount(object("balance_transaction", idOf("txn")))
                .put("source", idOf("ch"))
                .put("type", debits() ? "payment" : "charge")
                .put("balance_type", "payments")
                .put("reporting_category", "charge")
                .put("status", "available")
                .put("available_on", created)
                .put("fee", 0)
                .put("net", amount);
        json.putArray("fee_details");
        return json.without("livemode");
    }

    ObjectNode dispute() {
        var json = withAmount(object("dispute", idOf("du")))
                .put("charge", idOf("ch"))
                .put("payment_intent", id)
                .put("reason", "fraudulent")
                .put("status", "needs_response")
                .put("is_charge_refundable", false);
        json.putObject("evidence_details")
                .put("due_by", created + Duration.ofDays(7).toSeconds())
                .put("has_evidence", false)
                .put("past_due", false)
                .put("submission_count", 0)
                .putObject("enhanced_eligibility");
        json.putObject("evidence").putObject("enhanced_evidence");
        json.putObject("metadata");
        json.putArray("balance_transactions");
        json.putArray("enhanced_eligibility_types");
        return json;
    }

    private ObjectNode withAmount(ObjectNode json) {
        return json.put("amount", amount).put("currency", currency).put("created", created);
    }

    private String idOf(String prefix) {
        return id.replaceFirst("^pi", prefix);
    }
}
