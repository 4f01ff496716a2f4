package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Charges of saved payment methods, and refunds. The id of a card payment encodes its amount, so it needs no storage, and any
 * sandbox can refund it.
 */
final class StripePayments {
    private static final Pattern PAID = Pattern.compile("pi_sandbox_[0-9a-z]+_(\\d+)([a-z]{3})");

    /** The amounts of a payment's refunds, by their ids. */
    record Refunds(Map<String, Long> amounts) {
        long total() {
            return amounts.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private final SandboxTable<StripeAttempt> debits;
    private final SandboxTable<Refunds> refunds;
    private final StripeSessions sessions;
    private int taken;

    StripePayments(@Nullable Path folder, StripeSessions sessions) {
        this.debits = new SandboxTable<>(folder, "debits", StripeAttempt.class);
        this.refunds = new SandboxTable<>(folder, "refunds", Refunds.class);
        this.sessions = sessions;
    }

    int taken() {
        return taken;
    }

    void count(@Nullable StripeAttempt attempt) {
        if (attempt != null && attempt.amount() > 0 && attempt.failure() == null) {
            taken++;
        }
    }

    ObjectNode pay(Map<String, String> form, @Nullable String key, long now) {
        var amount = form.getOrDefault("amount", "");
        var currency = form.getOrDefault("currency", "");
        if (!amount.matches("[1-9]\\d{0,11}") || !currency.matches("[a-z]{3}")) {
            throw StripeRefusal.invalid("amount", "Invalid amount or currency: '" + amount + " " + currency + "'");
        }
        var method = form.getOrDefault("payment_method", "");
        var kind = StripeMethod.of(method).orElse(StripeMethod.CARD);
        var failure = kind.failure();
        var id = "pi_sandbox_" + SandboxResponse.name("payment", String.valueOf(key)) + (failure == null ? "_" + amount + currency : "");
        if (debits.find(id).orElse(null) instanceof StripeAttempt repeated) {
            return repeated.intent(now);
        }
        var attempt = new StripeAttempt(id, form.get("customer"), Long.parseLong(amount), currency, method, now, failure, false);
        if (kind.isDebit()) {
            debits.put(id, attempt);
        } else if (failure != null) {
            throw new StripeRefusal(402, failure.json().set("payment_intent", attempt.intent(now)));
        }
        count(attempt);
        return attempt.intent(now);
    }

    /** Finds a payment by its id, or that of its charge, balance transaction or dispute. */
    Optional<StripeAttempt> find(String anyId) {
        var id = anyId.replaceFirst("^(ch|txn|du)_", "pi_");
        return sessions.owning(id).map(StripeSession::attempt).filter(one -> one.id().equals(id)).or(() -> debits.find(id)).or(() -> derived(id));
    }

    private static Optional<StripeAttempt> derived(String id) {
        var paid = PAID.matcher(id);
        return paid.matches()
                ? Optional.of(new StripeAttempt(id, null, Long.parseLong(paid.group(1)), paid.group(2), StripeMethod.CARD.id, 0, null, false))
                : Optional.empty();
    }

    Optional<ObjectNode> charge(String id, long now) {
        return find(id).map(paid -> paid.charge(now, refundsOf(paid.id()).total()));
    }

    private Refunds refundsOf(String id) {
        return refunds.find(id).orElseGet(() -> new Refunds(Map.of()));
    }

    ObjectNode refund(Map<String, String> form, @Nullable String key, long now) {
        var intent = form.getOrDefault("payment_intent", "");
        var paid = find(intent).orElseThrow(() -> StripeRefusal.missing("payment_intent", intent));
        if (!paid.hasSucceeded(now)) {
            throw StripeRefusal.of(400, "This PaymentIntent (" + intent + ") does not have a successful charge to refund.");
        }
        if (paid.disputed()) {
            throw StripeRefusal.of(400, "The charge has been charged back; cannot issue a refund.").with("code", "charge_disputed");
        }
        var id = "re_sandbox_" + SandboxResponse.name("refund", String.valueOf(key));
        var before = refundsOf(intent);
        // A request that is repeated after a restart replaces its own refund.
        long left = paid.amount() - before.total() + before.amounts().getOrDefault(id, 0L);
        long amount = Long.parseLong(form.getOrDefault("amount", Long.toString(left)));
        if (amount > left) {
            throw StripeRefusal.invalid("amount", "Refund amount (" + amount + ") is greater than unrefunded amount on charge (" + left + ")");
        }
        var amounts = new TreeMap<>(before.amounts());
        amounts.put(id, amount);
        refunds.put(intent, new Refunds(amounts));
        return object("refund", id).put("amount", amount).put("currency", paid.currency()).put("created", now).put("payment_intent", intent).put("status", "succeeded");
    }
}
