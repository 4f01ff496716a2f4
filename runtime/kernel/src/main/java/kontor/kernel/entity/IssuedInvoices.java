package kontor.kernel.entity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.message.Cause;
import org.jspecify.annotations.Nullable;

/** Keeps every write from turning an invoice into one that does not add up, or that differs from the one that was issued. */
final class IssuedInvoices {
    private static final String BILLING_RULES = "BuiltIn.Billing.";
    private static final String PAID_BEFORE_VOID = "paidBeforeVoid";
    private static final Set<String> MONEY =
            Set.of("amount", "currency", "items", "prices", "net", "tax", "taxes", "rounding");

    private IssuedInvoices() {}

    /** Makes the change that voids a paid invoice say so, for good. Nothing else shows money that was paid outside Stripe. */
    static void notePayment(JsonNode old, ObjectNode change) {
        change.remove(PAID_BEFORE_VOID);
        if (isVoid(change) && old.path("status").asText().equals("paid") && old.hasNonNull("period")) {
            change.put(PAID_BEFORE_VOID, true);
        }
    }

    /** Returns why an event must not happen to an invoice; null if it may. */
    static @Nullable String objection(EntityState before, EntityEvent event, EntityState after) {
        var old = before.state();
        var invoice = after.state();
        if (invoice == null || Tombstone.is(after)) {
            return null;
        }
        return switch (event.kind()) {
            // Applications have always been free to store amounts of their own beside untaxed lines.
            case CREATED ->
                isCorrection(invoice) && !mayCorrect(event.cause())
                        ? "would be a credit note or have one; send Invoice.credit"
                        : invoice.hasNonNull("reference") || invoice.hasNonNull("tax") ? mismatch(invoice) : null;
            case UPDATED -> old == null ? null : ofChange(old, event, invoice);
            case DELETED -> isCorrection(invoice) ? "is a credit note or has one, so it cannot be deleted" : null;
        };
    }

    // An import brings invoices together with their credit notes.
    private static boolean mayCorrect(@Nullable Cause cause) {
        return cause == null
                || String.valueOf(cause.rule()).startsWith(BILLING_RULES)
                || String.valueOf(cause.event()).contains("import/");
    }

    private static @Nullable String ofChange(JsonNode old, EntityEvent event, JsonNode invoice) {
        var fields = new TreeSet<String>();
        event.change().fieldNames().forEachRemaining(fields::add);
        fields.remove(PAID_BEFORE_VOID);
        if (fields.remove("status") && ofStatus(old, invoice) instanceof String objection) {
            return objection;
        }
        if (PaymentWrites.isBuiltIn(event.cause()) && (fields.isEmpty() || fields.equals(Set.of("credited")))) {
            return isVoid(old) && fields.contains("credited") ? "is void, and cannot be credited" : null;
        }
        if (fields.isEmpty()) {
            return null;
        }
        if (old.hasNonNull("reference") || isCorrection(old) || isCorrection(invoice)) {
            return "has been issued, so only its status can change, and not " + String.join(", ", fields) + remedy(old);
        }
        if (old.hasNonNull("series")
                && old.hasNonNull("number")
                && (fields.contains("series") || fields.contains("number"))) {
            return "has been numbered, so its series and number cannot change" + remedy(old);
        }
        if (!old.path("status").asText().equals("open") && fields.stream().anyMatch(MONEY::contains)) {
            return "is " + old.path("status").asText() + ", so its amounts cannot change" + remedy(old);
        }
        return mismatch(old) == null || invoice.hasNonNull("reference") ? mismatch(invoice) : null;
    }

    private static String remedy(JsonNode invoice) {
        if (isVoid(invoice) || invoice.hasNonNull("corrects")) {
            return "; create another invoice";
        }
        return invoice.path("status").asText().equals("open") && !isCorrection(invoice)
                ? "; void it and create another, or send Invoice.credit"
                : "; send Invoice.credit, and refund the credit note if it stays open. Once all is credited, you can create another invoice";
    }

    private static @Nullable String ofStatus(JsonNode old, JsonNode invoice) {
        if (isVoid(invoice) && isCorrection(old)) {
            return "is a credit note or has one, so it cannot be voided; credit the rest, or create another invoice";
        }
        return isVoid(old) && old.hasNonNull("period")
                ? "is void, and its period may have been billed again; send Invoice.create once more"
                : null;
    }

    private static boolean isVoid(JsonNode invoice) {
        return invoice.path("status").asText().equals("void");
    }

    private static boolean isCorrection(JsonNode invoice) {
        return invoice.hasNonNull("corrects") || invoice.hasNonNull("credited");
    }

    private static @Nullable String mismatch(JsonNode invoice) {
        var gross = number(invoice, "amount").subtract(number(invoice, "rounding"));
        var tax = number(invoice, "tax");
        var lines = invoice.path("prices").asText().equals("net") ? gross.subtract(tax) : gross;
        if (!invoice.path("items").isEmpty() && sum(invoice.path("items")).compareTo(lines) != 0) {
            return wrong("its items come to", sum(invoice.path("items")), lines);
        }
        if (invoice.hasNonNull("net") && number(invoice, "net").add(tax).compareTo(gross) != 0) {
            return wrong(
                    "its net amount and tax come to", number(invoice, "net").add(tax), gross);
        }
        return invoice.hasNonNull("taxes") && sum(invoice.path("taxes")).compareTo(tax) != 0
                ? wrong("its taxes come to", sum(invoice.path("taxes")), tax)
                : null;
    }

    private static String wrong(String part, BigDecimal found, BigDecimal expected) {
        return "would not add up: " + part + " " + found.toPlainString() + " instead of " + expected.toPlainString()
                + "; send Invoice.create, which computes the totals";
    }

    private static BigDecimal sum(JsonNode lines) {
        return lines.valueStream().map(line -> number(line, "amount")).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal number(JsonNode object, String field) {
        return object.path(field).decimalValue();
    }
}
