package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/**
 * An invoice whose payment has failed. A business follows {@code $.Debt.status.changes()} to withhold its service while one is overdue.
 *
 * @param id the invoice's id
 * @param account the account of the invoice, which need not be an {@link Account}
 * @param status the status
 */
@Noun
public record Debt(String id, @Indexed String account, Status status) {
    /** The status of a debt. */
    public enum Status {
        /** The customer still has time to pay. */
        DUE,
        /** Every attempt has failed. */
        OVERDUE,
        /** The invoice was paid, voided, credited or deleted. */
        SETTLED
    }

    /** Compares an account's debts with their invoices, and suspends or restores it. */
    @Verb(value = "review", action = true)
    public record Review(@Subject String account) {}
}
