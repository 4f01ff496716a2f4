package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.kernel.model.Json;

/** The connected accounts of the imitated Stripe, and transfers to them. */
final class StripeAccounts {
    private StripeAccounts() {}

    static ObjectNode transfer(SandboxRequest request, StripePayments payments) {
        var form = request.form();
        var destination = form.getOrDefault("destination", "");
        if (!destination.startsWith("acct_")) {
            throw StripeRefusal.missing("destination", destination);
        }
        long amount = Long.parseLong(form.getOrDefault("amount", "0"));
        if (payments.find(form.getOrDefault("source_transaction", "")).filter(source -> amount > source.amount()).isPresent()) {
            throw StripeRefusal.invalid("amount", "Transfers using this transaction as a source must not exceed the source amount.");
        }
        return object("transfer", "tr_sandbox_" + SandboxResponse.name("transfer", String.valueOf(request.key())))
                .put("amount", amount)
                .put("currency", form.get("currency"))
                .put("destination", destination);
    }

    // As on a new platform, accounts are created only through the second version, and the first one reports on them.
    static ObjectNode answer(SandboxRequest request) {
        if (request.is("POST", "v1/accounts") || request.is("POST", "v1/account_links")) {
            throw List.of("custom", "express", "standard").contains(request.form().getOrDefault("type", "standard"))
                            || request.form().containsKey("account")
                    ? StripeRefusal.of(400, "Accounts v1 is not enabled on this platform.")
                    : StripeRefusal.invalid("type", "Invalid type: must be one of custom, express, or standard");
        } else if (request.is("POST", "v2/core/accounts")) {
            return account("acct_sandbox" + SandboxResponse.name("account", String.valueOf(request.key())));
        } else if (request.is("POST", "v2/core/account_links")) {
            return link(request.json().at("/use_case/account_onboarding/return_url").asText());
        } else if (request.is("GET", "v1/account")) {
            return object("account", "acct_sandbox").put("country", "DE");
        } else if (request.after("v1/accounts/") instanceof String id) {
            return onboarded(object("account", id));
        } else if (request.after("v2/core/accounts/") instanceof String id) {
            return account(id);
        }
        throw StripeRefusal.unrecognized(request);
    }

    private static ObjectNode account(String id) {
        return object("v2.core.account", id).set("applied_configurations", Json.of(List.of("merchant", "recipient")));
    }

    // Every account is onboarded from the start.
    private static ObjectNode onboarded(ObjectNode account) {
        account.set("capabilities", Json.object().put("card_payments", "active").put("transfers", "active"));
        return account.put("payouts_enabled", true);
    }

    // There is nothing to fill in, so the link leads straight back.
    private static ObjectNode link(String back) {
        if (back.isEmpty()) {
            throw StripeRefusal.required("return_url");
        }
        return Json.object().put("object", "v2.core.account_link").put("url", back).put("expires_at", "2100-01-01T00:00:00.000Z");
    }
}
