package kontor.kernel.model;

import java.util.Collection;
import java.util.Set;
import kontor.kernel.Names;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.StripeCustomer;
import kontor.sdk.builtin.UnmatchedPayment;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;

/**
 * The built-in words that compare the books with Stripe. Their rules call Stripe unasked, so a node has them only if a business uses what
 * they find. A business that predates the nouns may have their names.
 */
final class ReconciliationWords {
    private final boolean disputeTaken;
    private final boolean unmatchedTaken;
    private final boolean customerTaken;
    private final boolean followsPayments;
    private final boolean findsDisputes;
    private final boolean findsUnmatched;
    private final boolean hasWebhooks;

    ReconciliationWords(Collection<Index> indexes, Set<String> used, WebhookWords webhooks, CheckoutWords checkout) {
        disputeTaken = TakenNames.include(indexes, PaymentDispute.class);
        unmatchedTaken = TakenNames.include(indexes, UnmatchedPayment.class);
        hasWebhooks = webhooks.keeps($.Webhook.received);
        customerTaken = TakenNames.include(indexes, StripeCustomer.class);
        followsPayments = usesAny(used, $.Payment)
                || usesAny(used, $.Refund)
                || (checkout.keeps($.CheckoutLink) && usesAny(used, $.CheckoutLink));
        findsDisputes = uses(used, $.Payment.disputed, disputeTaken, $.PaymentDispute)
                || uses(used, $.Payment.disputeEscalated, disputeTaken, $.PaymentDispute)
                || uses(used, $.Payment.disputeClosed, disputeTaken, $.PaymentDispute);
        findsUnmatched = checkout.keeps($.CheckoutLink)
                && (uses(used, $.Payment.unmatched, unmatchedTaken, $.UnmatchedPayment)
                        || (usesAny(used, $.CheckoutLink) && !unmatchedTaken));
    }

    private static boolean uses(Set<String> used, Verb<?> event, boolean taken, Noun<?> needed) {
        if (taken && used.contains(event.name())) {
            throw new KontorException(
                    Code.DUPLICATE_WORD,
                    "a business uses " + event.name() + ", which needs the built-in noun " + needed.name()
                            + ", but a vocabulary has its own noun of that name; give that one another name");
        }
        return used.contains(event.name()) || (!taken && usesAny(used, needed));
    }

    private static boolean usesAny(Set<String> used, Noun<?> noun) {
        return used.stream().anyMatch(verb -> verb.startsWith(noun.name() + "."));
    }

    boolean keeps(Noun<?> noun) {
        return !(disputeTaken && noun.type() == PaymentDispute.class)
                && !(customerTaken && noun.type() == StripeCustomer.class)
                && !(unmatchedTaken && noun.type() == UnmatchedPayment.class);
    }

    boolean keeps(Verb<?> verb) {
        return !disputeTaken || verb.payload() != PaymentDispute.Check.class;
    }

    boolean keeps(String rule) {
        return switch (rule) {
            case Names.RECONCILIATION_RULES + "check" -> !disputeTaken;
            case Names.RECONCILIATION_RULES + "webhook" -> findsDisputes && hasWebhooks;
            case Names.RECONCILIATION_RULES + "disputes" -> findsDisputes;
            case Names.RECONCILIATION_RULES + "checkouts" -> findsUnmatched;
            case Names.RECONCILIATION_RULES + "payments" -> followsPayments;
            case "BuiltIn.Billing.webhook" -> hasWebhooks;
            default -> true;
        };
    }
}
