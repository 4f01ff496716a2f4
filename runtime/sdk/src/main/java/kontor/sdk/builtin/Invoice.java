package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Unique;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * An amount that an account owes. All its amounts have as many decimal places as its currency.
 *
 * @param id the id, which is {@code <account>:<period>} if there is a period
 * @param account the account that is billed
 * @param amount the amount to pay: the sum of the items, plus the tax on net prices, plus the rounding
 * @param items the lines of the invoice
 * @param status the status of the invoice
 * @param period the billing period, such as {@code 2026-11}
 * @param currency the currency; null for euros
 * @param prices whether the items include tax; null if none has a tax rate
 * @param net the sum of the items without tax; null if none has a tax rate
 * @param tax the tax of all rates; null if no item has one
 * @param taxes the tax for each rate, the lowest first; null if no item has one
 * @param rounding the difference that made the amount a multiple of {@link Create#roundTo}; null without that
 * @param series the series in which the invoice is numbered; null if it has no number
 * @param number its number in the series
 * @param reference the series and the number, such as {@code 2026-17}
 */
@Noun
public record Invoice(
        String id,
        @Indexed String account,
        BigDecimal amount,
        List<Item> items,
        @Indexed Status status,
        @Nullable String period,
        @Nullable Currency currency,
        @Nullable Prices prices,
        @Nullable BigDecimal net,
        @Nullable BigDecimal tax,
        @Nullable List<Tax> taxes,
        @Nullable BigDecimal rounding,
        @Nullable String series,
        @Nullable Long number,
        @Indexed @Unique @Nullable String reference) {
    /** Creates an invoice in euros, without tax or a number. */
    public Invoice(
            String id, String account, BigDecimal amount, List<Item> items, Status status, @Nullable String period) {
        this(id, account, amount, items, status, period, null, null, null, null, null, null, null, null, null);
    }

    /** The status of an invoice. */
    public enum Status {
        OPEN,
        PAID,
        VOID
    }

    /** The meaning of the amounts of items that have a tax rate. */
    public enum Prices {
        /** The tax is added to them. */
        NET,
        /** They include the tax. */
        GROSS
    }

    /**
     * One line of an invoice.
     *
     * @param description the goods or service billed
     * @param amount the amount of the whole line
     * @param units the number of units, if they are counted
     * @param taxRate the tax rate in percent, such as {@code 8.1}; null if the line is not taxed
     */
    public record Item(
            String description,
            BigDecimal amount,
            @Nullable Long units,
            @Nullable BigDecimal taxRate) {
        /** Creates a line that is not taxed. */
        public Item(String description, BigDecimal amount, @Nullable Long units) {
            this(description, amount, units, null);
        }

        /** Returns a copy with a tax rate in percent: {@code taxed("8.1")}. */
        public Item taxed(String percent) {
            return new Item(description, amount, units, new BigDecimal(percent));
        }
    }

    /**
     * The tax on all items of one rate. It is computed from their sum, and rounded once, half up.
     *
     * @param rate the rate in percent
     * @param net the sum of these items without tax
     * @param amount the tax
     */
    public record Tax(BigDecimal rate, BigDecimal net, BigDecimal amount) {}

    /**
     * Creates an invoice. Amounts may have more decimal places than the currency: the sum is rounded half up, and the
     * items are rounded so that they add up to it. An amount that is not the sum of the items is refused.
     *
     * @param account the account that is billed
     * @param amount the sum of the items, so without the tax on net prices
     * @param items the lines of the invoice
     * @param period the billing period, without a colon; a second request for the same account and period returns the
     *     first invoice
     * @param currency the currency; null for euros
     * @param prices whether the items include tax; required if one has a tax rate
     * @param roundTo the amount to pay becomes the nearest multiple of this, such as 0.05 for Swiss cash
     * @param series gives the invoice the next number of this series, such as {@code 2026}: up to 40 letters, digits,
     *     dots, dashes and underscores
     */
    @Verb(value = "create", reply = Invoice.class)
    public record Create(
            @Subject String account,
            BigDecimal amount,
            @Nullable List<Item> items,
            @Nullable String period,
            @Nullable Currency currency,
            @Nullable Prices prices,
            @Nullable BigDecimal roundTo,
            @Nullable String series) {
        /** Creates a request for an invoice in euros, without tax or a number. */
        public Create(String account, BigDecimal amount, @Nullable List<Item> items, @Nullable String period) {
            this(account, amount, items, period, null, null, null, null);
        }

        /** Returns a request for an invoice of these items, in the currency of an ISO 4217 code such as {@code CHF}. */
        public static Create of(String account, String currency, List<Item> items) {
            var sum = items.stream().map(Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
            return new Create(account, sum, items, null, Currency.getInstance(currency), null, null, null);
        }

        /** Returns a copy whose items are net or gross. */
        public Create withPrices(Prices other) {
            return new Create(account, amount, items, period, currency, other, roundTo, series);
        }

        /** Returns a copy for a billing period, so that the account is billed once for it. */
        public Create forPeriod(String other) {
            return new Create(account, amount, items, other, currency, prices, roundTo, series);
        }

        /** Returns a copy whose amount to pay is rounded to a multiple of this: {@code roundedTo("0.05")}. */
        public Create roundedTo(String multiple) {
            return new Create(account, amount, items, period, currency, prices, new BigDecimal(multiple), series);
        }

        /** Returns a copy that gets the next number of a series. */
        public Create inSeries(String other) {
            return new Create(account, amount, items, period, currency, prices, roundTo, other);
        }
    }

    /**
     * Stores an invoice under the next number of its series. The node sends it for a {@link Create} with a series.
     *
     * @param series the series
     * @param draft the invoice without its number
     */
    @Verb(value = "issue", reply = Invoice.class)
    public record Issue(@Subject String series, Invoice draft) {}
}
