package kontor.kernel.entity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.StripeCustomer;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Applies the invariants of billing to every writer: rules, requests and imports. */
final class BillingWrites {
    /** Cassandra indexes these texts as they are, and rejects a write with a term of more than 8 KiB. */
    private static final int MAX_INDEXED = 2_000;

    private BillingWrites() {}

    /** Adds to a change what the node notes about it. */
    static void complete(NounModel noun, JsonNode old, ObjectNode change) {
        if (noun.noun().type() == Invoice.class) {
            IssuedInvoices.notePayment(old, change);
        }
    }

    /** Returns the decision, or its refusal. */
    static Decision checked(NounModel noun, String id, EntityState before, Decision decision) {
        if (!noun.shape().isBuiltIn()
                || !(decision instanceof Decision.Happens(var event, var after))
                || Tombstone.is(after)
                || after.state() == null) {
            return decision;
        }
        // Only the change is tested, so that a row of an earlier release can still be paid.
        if (event.kind() != EntityEvent.Kind.DELETED && tooLong(noun, event.change()) instanceof String field) {
            var objection = "has more than " + MAX_INDEXED + " characters in " + field + "; expected an id or a name";
            return unless(objection, Code.VALUE_MISFIT, noun.name(), id, decision);
        }
        var type = noun.noun().type();
        if (type == Invoice.class) {
            return unless(
                    IssuedInvoices.objection(before, event, after), Code.INVOICE_PROTECTED, "invoice", id, decision);
        }
        var write = new PaymentWrites(before.exists() ? before.state() : null, event, after.state());
        if (type == Payment.class) {
            return unless(write.ofPayment(), Code.PAYMENT_PROTECTED, "payment", id, decision);
        }
        if (type == Refund.class) {
            return unless(write.ofRefund(), Code.PAYMENT_PROTECTED, "refund", id, decision);
        }
        return type == StripeCustomer.class
                ? unless(write.ofCustomer(), Code.VALUE_MISFIT, "Stripe customer of", id, decision)
                : decision;
    }

    private static @Nullable String tooLong(NounModel noun, JsonNode change) {
        return noun.indexedBy().stream()
                .flatMap(List::stream)
                .filter(field -> change.path(field).asText().length() > MAX_INDEXED)
                // An @Indexed field has a key of its own, which is a hash if the text is long.
                .filter(field -> noun.field(field) instanceof FieldShape shape && !shape.indexed())
                .findFirst()
                .orElse(null);
    }

    private static Decision unless(@Nullable String objection, Code code, String noun, String id, Decision decision) {
        return objection == null
                ? decision
                : new Decision.Refused(code, "the " + noun + " '" + id + "' " + objection, List.of());
    }
}
