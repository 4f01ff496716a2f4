package kontor.examples.vocabulary;

import java.time.LocalDate;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * The billing of a paid newsletter subscription. A {@link Person} without one is never billed.
 *
 * @param id the account of its invoices, and the id of the link that saves its payment method
 * @param person the reader's id
 * @param status the status
 * @param until the first day that has not been billed; null if no month is running
 * @param overdue whether an invoice is overdue
 */
@Noun
public record Readership(
        String id,
        @Indexed String person,
        Status status,
        @Indexed @Nullable LocalDate until,
        boolean overdue) {
    /** The status of a readership. */
    public enum Status {
        /** The reader has been asked for a payment method. */
        INVITED,
        /** It is renewed every month. */
        ACTIVE,
        CANCELLED
    }

    /** Stops the renewals. The reader keeps the month that is paid, and then gets the free edition. */
    @Verb(value = "cancel", action = true)
    public record Cancel(@Subject String person) {}

    /** Bills a month if one is due, and gives the reader the edition that they have paid for. */
    @Verb(value = "review", action = true)
    public record Review(@Subject String id) {}
}
