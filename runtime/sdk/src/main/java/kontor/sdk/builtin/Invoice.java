package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.util.List;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * An amount that an account owes.
 *
 * @param id the id, which is {@code <account>:<period>} if there is a period
 * @param account the account that is billed
 * @param amount the sum of the items, with two decimal places
 * @param items the lines of the invoice
 * @param status the status of the invoice
 * @param period the billing period, such as {@code 2026-11}
 */
@Noun
public record Invoice(
        String id,
        @Indexed String account,
        BigDecimal amount,
        List<Item> items,
        @Indexed Status status,
        @Nullable String period) {
    /** The status of an invoice. */
    public enum Status {
        OPEN,
        PAID,
        VOID
    }

    /**
     * One line of an invoice.
     *
     * @param description the goods or service billed
     * @param amount the amount, with two decimal places
     * @param units the number of units, if they are counted
     */
    public record Item(
            String description, BigDecimal amount, @Nullable Long units) {}

    /**
     * Creates an invoice in euros. Amounts may have more than two decimal places: the total is rounded half up, and the
     * items are rounded so that they add up to it. An amount that is not the sum of the items is refused.
     *
     * @param account the account that is billed
     * @param amount the total
     * @param items the lines of the invoice
     * @param period the billing period, without a colon; a second request for the same account and period returns the
     *     first invoice
     */
    @Verb(value = "create", reply = Invoice.class)
    public record Create(
            @Subject String account,
            BigDecimal amount,
            @Nullable List<Item> items,
            @Nullable String period) {}
}
