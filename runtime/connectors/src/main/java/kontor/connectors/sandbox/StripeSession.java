package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/**
 * A Checkout session. It contains its intent, so one write completes both.
 *
 * @param name what its id and those of its intent and payment method are made from
 * @param attempt null until the customer submits something
 */
record StripeSession(String name, StripeSessionTerms terms, Stage stage, @Nullable StripeAttempt attempt) {
    /** How far it has come. An open session also expires with time. */
    enum Stage {
        OPEN,
        EXPIRED,
        /** Complete, with an outcome of which the node is still to be told. */
        UNANNOUNCED,
        COMPLETE
    }

    String id() {
        return "cs_sandbox_" + name;
    }

    StripeSession at(Stage next) {
        return new StripeSession(name, terms, next, attempt);
    }

    String status(long now) {
        return switch (stage) {
            case OPEN -> now < terms.expires() ? "open" : "expired";
            case EXPIRED -> "expired";
            case UNANNOUNCED, COMPLETE -> "complete";
        };
    }

    String successUrl() {
        return terms.successUrl().replace("{CHECKOUT_SESSION_ID}", id());
    }

    /** Returns the session after the customer's attempt. A declined card leaves it open. */
    StripeSession tried(StripeMethod method, StripeMethod.@Nullable Failure failure, boolean disputed, long now) {
        var intent = terms.amount() == 0 ? "seti_sandbox_" + name : "pi_sandbox_" + name + "_" + terms.amount() + terms.currency() + "_checkout";
        var tried = new StripeAttempt(intent, terms.customer(), terms.amount(), terms.currency(), method.id + "_sandbox_" + name, now, failure, disputed);
        var next = tried.debits() || disputed ? Stage.UNANNOUNCED : Stage.COMPLETE;
        return new StripeSession(name, terms, tried.declined() ? Stage.OPEN : next, tried);
    }

    Optional<ObjectNode> intent(long now) {
        return Optional.ofNullable(attempt).map(tried -> {
            var json = tried.intent(now);
            json.set("metadata", Json.of(terms.intentMetadata()));
            if (terms.amount() > 0 && terms.saves()) {
                json.put("setup_future_usage", "off_session");
            }
            return status(now).equals("expired") ? json.put("status", "canceled") : json;
        });
    }

    Optional<ObjectNode> method() {
        return Optional.ofNullable(attempt)
                .map(tried -> tried.kind().json(tried.method(), terms.saves() && tried.failure() == null ? terms.customer() : null, tried.created()));
    }

    ObjectNode json(Supplier<String> pages, long now) {
        var json = object("checkout.session", id())
                .put("mode", terms.mode())
                .put("status", status(now))
                .put("url", status(now).equals("open") ? pages.get() + id() : null)
                .put("customer", terms.customer())
                .put("currency", terms.currency())
                .put("client_reference_id", terms.reference())
                .put("success_url", terms.successUrl())
                .put("cancel_url", terms.cancelUrl())
                .put("created", terms.created())
                .put("expires_at", terms.expires())
                .put(terms.mode() + "_intent", attempt == null ? null : attempt.id());
        json.set("metadata", Json.of(terms.metadata()));
        json.putArray("payment_method_types").add("card").add("sepa_debit");
        json.putObject("automatic_tax").put("enabled", false);
        json.putObject("custom_text");
        json.putArray("custom_fields");
        json.putArray("shipping_options");
        return terms.amount() == 0
                ? json.put("payment_status", "no_payment_required")
                : json.put("amount_total", terms.amount()).put("payment_status", attempt != null && attempt.hasSucceeded(now) ? "paid" : "unpaid");
    }
}
