package kontor.kernel.model;

import java.util.Collection;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.InvoiceNumbering;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;

/**
 * The built-in words that number invoices. A business that predates them may have a noun of the same name. It then
 * keeps it, and the node numbers no invoices.
 */
final class NumberingWords {
    private static final String RULE = "BuiltIn.Billing.issue";

    private final boolean taken;

    NumberingWords(Collection<Index> indexes) {
        taken = TakenNames.include(indexes, InvoiceNumbering.class);
    }

    /** Whether only the node sends this verb. */
    static boolean isInternal(Verb<?> verb) {
        return verb.payload() == Invoice.Issue.class;
    }

    boolean keeps(Noun<?> noun) {
        return !taken || noun.type() != InvoiceNumbering.class;
    }

    boolean keeps(String rule) {
        return !taken || !rule.equals(RULE);
    }
}
