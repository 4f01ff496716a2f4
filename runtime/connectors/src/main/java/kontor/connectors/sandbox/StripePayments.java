package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/**
 * Charges of saved payment methods, and refunds. The id of a card payment encodes its amount, so it needs no storage, and any
 * sandbox can refund it.
 */
final class StripePayments {
    private static final Pattern PAID = Pattern.compile("pi_sandbox_[0-9a-z]+_(\\d+)([a-z]{3})");

    private static final int MOST_LISTED = 10;

    /** The amounts of a payment's refunds, by their ids. */
    record Refunds(Map<String, Long> amounts) {
        long total() {
            return amounts.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    record Charge(StripeAttempt attempt, Map<String, String> metadata) {}

    record Charges(List<Charge> newest) {}

    private final SandboxTable<Charges> charged = new SandboxTable<>(null, Charges.class);
    private final SandboxTable<StripeAttempt> debits;
    private final SandboxTable<Refunds> refunds;
    private final SandboxTable<ObjectNode> refundsById = new SandboxTable<>(null, ObjectNode.class);
    private final SandboxTable<Refunds> refundsOfDerived = new SandboxTable<>(null, Refunds.class);
    private final StripeSessions sessions;
    private final StripeEvents events;
    private int taken;

    StripePayments(SandboxFolder folder, StripeSessions sessions, StripeEvents events) {
        this.events = events;
        this.debits = folder.table("debits", StripeAttempt.class);
        this.refunds = folder.table("refunds", Refunds.class);
        this.sessions = sessions;
    }

    int taken() {
        return taken;
    }

    /** Counts a new attempt, and plans its events. */
    void note(StripeAttempt attempt, Map<String, String> metadata) {
        events.plan(attempt, metadata);
        if (attempt.amount() > 0 && attempt.failure() == null) {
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
        requireFittingOptions(form, kind);
        var failure = kind.failure();
        var id = "pi_sandbox_" + SandboxResponse.name("payment", String.valueOf(key))
                + (failure == null && !kind.isDebit() ? "_" + amount + currency : "");
        if (debits.find(id).orElse(null) instanceof StripeAttempt repeated) {
            return repeated.intent(now);
        }
        var attempt = new StripeAttempt(
                id, form.get("customer"), Long.parseLong(amount), currency, method, now, failure, false);
        if (kind.isDebit()) {
            debits.put(id, attempt);
        } else if (failure != null) {
            throw new StripeRefusal(402, failure.json().set("payment_intent", attempt.intent(now)));
        }
        var metadata = StripeJson.metadata(form, "metadata");
        note(attempt, metadata);
        var customer = form.getOrDefault("customer", "");
        var earlier = charged.find(customer).map(Charges::newest).orElse(List.of());
        charged.put(
                customer,
                new Charges(Stream.concat(Stream.of(new Charge(attempt, metadata)), earlier.stream())
                        .limit(MOST_LISTED)
                        .toList()));
        return attempt.intent(now);
    }

    /** Returns the newest charges of a customer's saved methods since the start; none without a customer. */
    Stream<ObjectNode> intents(@Nullable String customer, long now) {
        return Stream.ofNullable(customer)
                .flatMap(id -> charged.find(id).stream())
                .flatMap(charges -> charges.newest().stream())
                .map(charge -> charge.attempt().intent(now).set("metadata", Json.of(charge.metadata())));
    }

    // https://docs.stripe.com/changelog/2023-08-16/automatic-payment-methods
    private static void requireFittingOptions(Map<String, String> form, StripeMethod method) {
        var type = form.get("payment_method_types[0]");
        if (type == null && form.containsKey("error_on_requires_action")) {
            throw StripeRefusal.invalid(
                    "error_on_requires_action", "error_on_requires_action needs payment_method_types.");
        }
        if (type != null && (!type.equals(method.type()) || form.containsKey("automatic_payment_methods[enabled]"))) {
            throw StripeRefusal.invalid(
                    "payment_method_types",
                    "The list must have the method's type, and excludes automatic_payment_methods.");
        }
    }

    /** Finds a payment by its id, or that of its charge, balance transaction or dispute. */
    Optional<StripeAttempt> find(String anyId) {
        var id = anyId.replaceFirst("^(ch|txn|du)_", "pi_");
        return sessions.owning(id)
                .map(StripeSession::attempt)
                .filter(one -> one.id().equals(id))
                .or(() -> debits.find(id))
                .or(() -> derived(id));
    }

    private static Optional<StripeAttempt> derived(String id) {
        var paid = PAID.matcher(id);
        return paid.matches()
                ? Optional.of(new StripeAttempt(
                        id, null, Long.parseLong(paid.group(1)), paid.group(2), StripeMethod.CARD.id, 0, null, false))
                : Optional.empty();
    }

    Optional<ObjectNode> charge(String id, long now) {
        return find(id).map(paid -> paid.charge(now, refundsOf(paid.id()).total()));
    }

    private SandboxTable<Refunds> tableFor(String intent) {
        return derived(intent).isPresent() ? refundsOfDerived : refunds;
    }

    private Refunds refundsOf(String id) {
        return tableFor(id).find(id).orElseGet(() -> new Refunds(Map.of()));
    }

    ObjectNode refund(Map<String, String> form, @Nullable String key, long now) {
        var intent = form.getOrDefault("payment_intent", "");
        var paid = find(intent).orElseThrow(() -> StripeRefusal.missing("payment_intent", intent));
        if (!paid.hasSucceeded(now)) {
            throw StripeRefusal.of(
                    400, "This PaymentIntent (" + intent + ") does not have a successful charge to refund.");
        }
        if (paid.disputed()) {
            throw StripeRefusal.of(400, "The charge has been charged back; cannot issue a refund.")
                    .with("code", "charge_disputed");
        }
        var id = "re_sandbox_" + SandboxResponse.name("refund", String.valueOf(key));
        var before = refundsOf(intent);
        // A request that is repeated after a restart replaces its own refund.
        long left = paid.amount() - before.total() + before.amounts().getOrDefault(id, 0L);
        long amount = Long.parseLong(form.getOrDefault("amount", Long.toString(left)));
        if (amount > left) {
            throw StripeRefusal.invalid(
                    "amount",
                    "Refund amount (" + amount + ") is greater than unrefunded amount on charge (" + left + ")");
        }
        var amounts = new TreeMap<>(before.amounts());
        amounts.put(id, amount);
        tableFor(intent).put(intent, new Refunds(amounts));
        var refund = refund(id)
                .put("amount", amount)
                .put("currency", paid.currency())
                .put("created", now)
                .put("payment_intent", intent);
        refund.set("metadata", Json.of(StripeJson.metadata(form, "metadata")));
        refundsById.put(id, refund.deepCopy());
        return refund;
    }

    /** Returns the refunds of a payment that were made since the start; none without a payment. */
    Stream<ObjectNode> refunds(@Nullable String intent) {
        return Stream.ofNullable(intent)
                .flatMap(id -> refundsOf(id).amounts().keySet().stream())
                .flatMap(id -> refundsById.find(id).stream())
                .map(ObjectNode::deepCopy);
    }

    // Every refund succeeds, also one from before a restart.
    ObjectNode findRefund(String id) {
        return refundsById.find(id).map(ObjectNode::deepCopy).orElseGet(() -> refund(id));
    }

    private static ObjectNode refund(String id) {
        return object("refund", id).put("status", "succeeded").without("livemode");
    }
}
