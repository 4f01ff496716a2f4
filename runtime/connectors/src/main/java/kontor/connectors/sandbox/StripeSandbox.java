package kontor.connectors.sandbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import org.apache.commons.collections4.map.LRUMap;
import org.jspecify.annotations.Nullable;

/**
 * Imitates the calls of Stripe's API that the connector makes (https://docs.stripe.com/api). Every customer exists and pays,
 * except that one whose id or mail address contains {@code decline} has Stripe's test card {@code pm_card_chargeDeclined}. A
 * payment's id encodes its amount, so that a refund can be checked even after a restart.
 */
final class StripeSandbox {
    private static final String DECLINED = "pm_card_chargeDeclined";
    private static final Pattern PAID = Pattern.compile("pi_sandbox_[0-9a-z]+_(\\d+)([a-z]{3})");
    private static final Pattern CHARGED = Pattern.compile("ch_sandbox_[0-9a-z]+_(\\d+)([a-z]{3})");
    private static final Pattern QUERY = Pattern.compile("metadata\\['kontor']:'(.*)'");
    private static final List<String> CREATED =
            List.of("v1/payment_intents", "v1/refunds", "v1/transfers", "v1/accounts", "v2/core/accounts");
    private static final int MAX_ENTRIES = 10_000;

    private record SavedResponse(String fingerprint, SandboxResponse response) {}

    private final Map<String, SavedResponse> answered = boundedMap();
    private final Map<String, Long> refunded = boundedMap();
    private int payments;

    private static <V> Map<String, V> boundedMap() {
        return new LRUMap<>(MAX_ENTRIES, 16);
    }

    synchronized int payments() {
        return payments;
    }

    synchronized SandboxResponse answer(SandboxRequest request) {
        if (request.authorization() == null) {
            return error(401, "invalid_request_error", null, "You did not provide an API key.", null);
        }
        var key = request.key();
        if (key == null || !request.method().equals("POST")) {
            return route(request);
        }
        var fingerprint = request.path() + "?" + request.body();
        var before = answered.get(key);
        if (before == null) {
            before = new SavedResponse(fingerprint, route(request));
            answered.put(key, before);
        }
        return before.fingerprint().equals(fingerprint) ? before.response() : otherRequest(key);
    }

    private static SandboxResponse otherRequest(String key) {
        return error(
                400,
                "idempotency_error",
                null,
                "Keys for idempotent requests can only be used with the same parameters they were first used with. Try using"
                        + " a key other than '" + key + "' if you meant to execute a different request.",
                null);
    }

    private SandboxResponse route(SandboxRequest request) {
        var customer = request.after("v1/customers/");
        var intent = request.after("v1/payment_intents/");
        var refund = request.after("v1/refunds/");
        if (request.is("POST", "v1/payment_intents")) {
            return pay(request.form(), request.key());
        } else if (request.is("POST", "v1/refunds")) {
            return refund(request.form(), request.key());
        } else if (request.is("POST", "v1/transfers")) {
            return transfer(request.form(), request.key());
        } else if (request.is("GET", "v1/customers")) {
            return found("list", request.query().getOrDefault("email", ""));
        } else if (request.is("GET", "v1/customers/search")) {
            var query = QUERY.matcher(request.query().getOrDefault("query", ""));
            return found("search_result", query.matches() ? query.group(1) : "");
        } else if (CREATED.stream().anyMatch(path -> request.is("GET", path))) {
            // No key expires here, and ids are derived from keys: repeating a request finds its object.
            return found("list", "");
        } else if (customer != null) {
            return SandboxResponse.json(200, customer(customer, customer));
        } else if (request.after("v1/charges/") instanceof String charge) {
            return charge(charge);
        } else if (intent != null) {
            return intent(intent);
        } else if (refund != null) {
            return SandboxResponse.json(200, object("refund", refund).put("status", "succeeded"));
        }
        return accounts(request);
    }

    private static SandboxResponse unrecognized(SandboxRequest request) {
        return error(
                404,
                "invalid_request_error",
                null,
                "Unrecognized request URL (" + request.method() + ": /" + request.path() + ").",
                null);
    }

    private static ObjectNode object(String kind, String id) {
        return Json.object().put("id", id).put("object", kind).put("livemode", false);
    }

    private SandboxResponse found(String kind, String name) {
        var data = name.isEmpty()
                ? List.of()
                : List.of(customer(
                        "cus_sandbox_" + (declines(name) ? "declined" : "") + SandboxResponse.name(name), name));
        return SandboxResponse.json(
                200,
                Json.object()
                        .put("object", kind)
                        .put("url", "/v1/customers")
                        .put("has_more", false)
                        .set("data", Json.of(data)));
    }

    private static boolean declines(String name) {
        return name.toLowerCase(Locale.ROOT).contains("decline");
    }

    private static JsonNode customer(String id, String name) {
        return object("customer", id)
                .put("email", name.contains("@") ? name : null)
                .set(
                        "invoice_settings",
                        Json.object().put("default_payment_method", declines(name) ? DECLINED : "pm_card_visa"));
    }

    private SandboxResponse pay(Map<String, String> form, @Nullable String key) {
        var amount = form.getOrDefault("amount", "");
        var currency = form.getOrDefault("currency", "");
        if (!amount.matches("[1-9]\\d{0,11}") || !currency.matches("[a-z]{3}")) {
            return invalid("amount", "Invalid amount or currency: '" + amount + " " + currency + "'");
        }
        var name = "pi_sandbox_" + SandboxResponse.name("payment", String.valueOf(key));
        var method = form.getOrDefault("payment_method", "");
        if (method.equals(DECLINED) || declines(form.getOrDefault("customer", ""))) {
            var declined = intent(name, Long.parseLong(amount), currency, "requires_payment_method");
            return error(402, "card_error", "card_declined", "Your card was declined.", declined);
        }
        payments++;
        return SandboxResponse.json(
                200,
                intent(name + "_" + amount + currency, Long.parseLong(amount), currency, "succeeded")
                        .put("customer", form.get("customer"))
                        .put("payment_method", method));
    }

    private static ObjectNode intent(String id, long amount, String currency, String status) {
        return object("payment_intent", id)
                .put("amount", amount)
                .put("currency", currency)
                .put("latest_charge", id.replaceFirst("^pi_", "ch_"))
                .put("status", status);
    }

    private static SandboxResponse intent(String id) {
        var paid = PAID.matcher(id);
        return paid.matches()
                ? SandboxResponse.json(200, intent(id, Long.parseLong(paid.group(1)), paid.group(2), "succeeded"))
                : missing("payment_intent", id);
    }

    private static SandboxResponse charge(String id) {
        var charged = CHARGED.matcher(id);
        return charged.matches()
                ? SandboxResponse.json(
                        200,
                        object("charge", id)
                                .put("amount", Long.parseLong(charged.group(1)))
                                .put("currency", charged.group(2)))
                : missing("charge", id);
    }

    private SandboxResponse refund(Map<String, String> form, @Nullable String key) {
        var id = form.getOrDefault("payment_intent", "");
        var paid = PAID.matcher(id);
        if (!paid.matches()) {
            return missing("payment_intent", id);
        }
        long left = Long.parseLong(paid.group(1)) - refunded.getOrDefault(id, 0L);
        long amount = Long.parseLong(form.getOrDefault("amount", Long.toString(left)));
        if (amount > left) {
            return invalid(
                    "amount",
                    "Refund amount (" + amount + ") is greater than unrefunded amount on charge (" + left + ")");
        }
        refunded.merge(id, amount, Long::sum);
        return SandboxResponse.json(
                200,
                object("refund", "re_sandbox_" + SandboxResponse.name("refund", String.valueOf(key)))
                        .put("amount", amount)
                        .put("currency", paid.group(2))
                        .put("payment_intent", id)
                        .put("status", "succeeded"));
    }

    private static SandboxResponse transfer(Map<String, String> form, @Nullable String key) {
        var destination = form.getOrDefault("destination", "");
        if (!destination.startsWith("acct_")) {
            return missing("destination", destination);
        }
        var charged = CHARGED.matcher(form.getOrDefault("source_transaction", ""));
        if (charged.matches() && Long.parseLong(form.getOrDefault("amount", "0")) > Long.parseLong(charged.group(1))) {
            return invalid("amount", "Transfers using this transaction as a source must not exceed the source amount.");
        }
        return SandboxResponse.json(
                200,
                object("transfer", "tr_sandbox_" + SandboxResponse.name("transfer", String.valueOf(key)))
                        .put("amount", Long.parseLong(form.getOrDefault("amount", "0")))
                        .put("currency", form.get("currency"))
                        .put("destination", destination));
    }

    // As on a new platform, accounts are created only through the second version, and the first one reports on them.
    private static SandboxResponse accounts(SandboxRequest request) {
        var first = request.after("v1/accounts/");
        var second = request.after("v2/core/accounts/");
        if (request.is("POST", "v1/accounts") || request.is("POST", "v1/account_links")) {
            return List.of("custom", "express", "standard")
                                    .contains(request.form().getOrDefault("type", "standard"))
                            || request.form().containsKey("account")
                    ? error(400, "invalid_request_error", null, "Accounts v1 is not enabled on this platform.", null)
                    : invalid("type", "Invalid type: must be one of custom, express, or standard");
        } else if (request.is("POST", "v2/core/accounts")) {
            return account("acct_sandbox" + SandboxResponse.name("account", String.valueOf(request.key())));
        } else if (request.is("POST", "v2/core/account_links")) {
            return accountLink(
                    request.json().at("/use_case/account_onboarding/return_url").asText());
        } else if (request.is("GET", "v1/account")) {
            return SandboxResponse.json(200, object("account", "acct_sandbox").put("country", "DE"));
        } else if (first != null) {
            return SandboxResponse.json(200, onboarded(object("account", first)));
        }
        return second == null ? unrecognized(request) : account(second);
    }

    private static SandboxResponse account(String id) {
        return SandboxResponse.json(
                200,
                object("v2.core.account", id).set("applied_configurations", Json.of(List.of("merchant", "recipient"))));
    }

    // Every account is onboarded from the start.
    private static ObjectNode onboarded(ObjectNode account) {
        account.set("capabilities", Json.object().put("card_payments", "active").put("transfers", "active"));
        return account.put("payouts_enabled", true);
    }

    // There is nothing to fill in, so the link leads straight back.
    private static SandboxResponse accountLink(String back) {
        return back.isEmpty()
                ? invalid("return_url", "Missing required param: return_url.")
                : SandboxResponse.json(
                        200,
                        Json.object()
                                .put("object", "v2.core.account_link")
                                .put("url", back)
                                .put("expires_at", "2100-01-01T00:00:00.000Z"));
    }

    private static SandboxResponse missing(String what, String id) {
        return error(404, "invalid_request_error", "resource_missing", "No such " + what + ": '" + id + "'", null);
    }

    private static SandboxResponse invalid(String parameter, String message) {
        return error(400, "invalid_request_error", "parameter_invalid_" + parameter, message, null);
    }

    private static SandboxResponse error(
            int status, String type, @Nullable String code, String message, @Nullable ObjectNode intent) {
        var error = Json.object().put("type", type).put("message", message);
        if (code != null) {
            error.put("code", code);
        }
        if (intent != null) {
            error.put("decline_code", "generic_decline");
            error.set("payment_intent", intent);
        }
        return SandboxResponse.json(status, Json.object().set("error", error));
    }
}
