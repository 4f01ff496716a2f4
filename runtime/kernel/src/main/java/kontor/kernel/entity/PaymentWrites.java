package kontor.kernel.entity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.message.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a write from storing money that nothing will move, or from denying money that Stripe has moved. Each check returns its objection,
 * or null.
 *
 * @param old null if the entity is new
 * @param row its fields afterwards, or its last ones if it is deleted
 */
record PaymentWrites(@Nullable JsonNode old, EntityEvent event, JsonNode row) {
    static boolean isBuiltIn(@Nullable Cause cause) {
        return cause != null && String.valueOf(cause.rule()).startsWith(Names.BUILT_IN_RULES);
    }

    // Only the given rows of a rehearsal have no cause.
    private boolean isTrusted() {
        return event.cause() == null || isBuiltIn(event.cause());
    }

    @Nullable
    String ofPayment() {
        if (isTrusted()) {
            return null;
        }
        if (event.kind() == EntityEvent.Kind.DELETED) {
            return isPending(row, "intent")
                    ? "is under way at Stripe, so it cannot be deleted; send Payment.check to learn its outcome"
                    : null;
        }
        if (hasSucceeded("intent")
                && (changes("status", "amount", "currency", "intent") || replaces("invoice", "order"))) {
            return "has succeeded at Stripe, so its status, amount, intent and purpose cannot change; send Refund.process to give it back."
                    + " After a lost dispute, set its invoice to open and send Payment.charge";
        }
        if (becomesInFlight("intent")) {
            return "would be due, but nothing would collect it; send Payment.charge or Payment.process, or give the intent of a debit that is under way";
        }
        return changes("amount") && row.path("amount").decimalValue().signum() < 0
                ? "has a negative amount; send Refund.process to give money back"
                : null;
    }

    @Nullable
    String ofRefund() {
        if (isTrusted()) {
            return null;
        }
        if (event.kind() == EntityEvent.Kind.DELETED) {
            return isPending(row, "reference")
                    ? "is under way at Stripe, so it cannot be deleted; send Payment.check to learn its outcome"
                    : null;
        }
        if (hasSucceeded("reference") && changes("status", "amount", "currency", "reference", "order")) {
            return "has succeeded at Stripe, so it cannot change; send Payment.check if it has failed since, or Refund.process for another refund";
        }
        if (old != null && isPending(old, "reference") && has(row, "refused") && row.hasNonNull("reference")) {
            return "is under way at Stripe; cancel it there, and send Payment.check";
        }
        if (becomesInFlight("reference")) {
            return "would be due, but nothing would pay it out; send Refund.process. Store only money that has gone back in another way, as succeeded";
        }
        return changes("amount", "status")
                        && !has(row, "refused")
                        && row.path("amount").decimalValue().signum() <= 0
                ? "has the amount " + row.path("amount") + "; expected more than nothing"
                : null;
    }

    @Nullable
    String ofCustomer() {
        if (event.kind() == EntityEvent.Kind.DELETED) {
            return null;
        }
        if (!row.path("customer").asText().matches("cus_\\S+")) {
            return "is " + row.path("customer") + "; expected Stripe's id, which begins with cus_";
        }
        return row.hasNonNull("paymentMethod")
                        && !row.path("paymentMethod").asText().matches("(?!cus_)[a-z]+_\\S+")
                ? "has the payment method " + row.path("paymentMethod")
                        + "; expected Stripe's id, such as pm_..., or null for the customer's default"
                : null;
    }

    private boolean hasSucceeded(String idAtStripe) {
        return old != null && has(old, "succeeded") && old.hasNonNull(idAtStripe);
    }

    private boolean changes(String... fields) {
        return Stream.of(fields).anyMatch(event.change()::has);
    }

    private boolean replaces(String... fields) {
        return Stream.of(fields).anyMatch(field -> old != null && old.hasNonNull(field) && changes(field));
    }

    // Billing takes such a row for the work of a run that has not got its answer yet.
    private boolean becomesInFlight(String idAtStripe) {
        return isInFlight(row, idAtStripe) && (old == null || !isInFlight(old, idAtStripe));
    }

    private static boolean isInFlight(JsonNode money, String idAtStripe) {
        return has(money, "due") && !money.hasNonNull(idAtStripe) && !money.hasNonNull("error");
    }

    private static boolean isPending(JsonNode money, String idAtStripe) {
        return has(money, "due") && money.hasNonNull(idAtStripe);
    }

    private static boolean has(JsonNode money, String status) {
        return money.path("status").asText().equals(status);
    }
}
