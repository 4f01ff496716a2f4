package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import kontor.sdk.Indexed;
import kontor.sdk.IndexedBy;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Unique;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * An amount that an account owes, or a credit note for such an invoice, whose amounts are negative. All amounts have as many decimal
 * places as the currency. Once an invoice has a number, only its status can be changed.
 *
 * @param id the id, which is {@code <account>:<period>} if there is a period, with {@code ~2} and so on for a replacement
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
 * @param details the dates, parties and remarks that a VAT invoice needs; null if none were given
 * @param credited the sum of its credit notes, as a positive amount; null if it has none
 * @param corrects for a credit note, the id of its invoice
 * @param correctsReference for a credit note, the reference of its invoice, if that has one
 * @param roundTo the multiple that its amount was rounded to, as those of its credit notes will be; null if that is not known
 * @param paidBeforeVoid true if it has a period, and was paid when it was voided; otherwise null. The node sets it
 */
@Noun
@IndexedBy({"series", "number"})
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
        @Indexed @Unique @Nullable String reference,
        @Nullable Details details,
        @Nullable BigDecimal credited,
        @Indexed @Nullable String corrects,
        @Nullable String correctsReference,
        @Nullable BigDecimal roundTo,
        @Nullable Boolean paidBeforeVoid) {

    /** Creates an invoice that was not voided after its payment. */
    public Invoice(
            String id,
            String account,
            BigDecimal amount,
            List<Item> items,
            Status status,
            @Nullable String period,
            @Nullable Currency currency,
            @Nullable Prices prices,
            @Nullable BigDecimal net,
            @Nullable BigDecimal tax,
            @Nullable List<Tax> taxes,
            @Nullable BigDecimal rounding,
            @Nullable String series,
            @Nullable Long number,
            @Nullable String reference,
            @Nullable Details details,
            @Nullable BigDecimal credited,
            @Nullable String corrects,
            @Nullable String correctsReference,
            @Nullable BigDecimal roundTo) {
        this(
                id,
                account,
                amount,
                items,
                status,
                period,
                currency,
                prices,
                net,
                tax,
                taxes,
                rounding,
                series,
                number,
                reference,
                details,
                credited,
                corrects,
                correctsReference,
                roundTo,
                null);
    }

    /** Creates an invoice without details or credit notes. */
    public Invoice(
            String id,
            String account,
            BigDecimal amount,
            List<Item> items,
            Status status,
            @Nullable String period,
            @Nullable Currency currency,
            @Nullable Prices prices,
            @Nullable BigDecimal net,
            @Nullable BigDecimal tax,
            @Nullable List<Tax> taxes,
            @Nullable BigDecimal rounding,
            @Nullable String series,
            @Nullable Long number,
            @Nullable String reference) {
        this(
                id, account, amount, items, status, period, currency, prices, net, tax, taxes, rounding, series, number,
                reference, null, null, null, null, null);
    }

    /** Creates an invoice in euros, without tax or a number. */
    public Invoice(
            String id, String account, BigDecimal amount, List<Item> items, Status status, @Nullable String period) {
        this(id, account, amount, items, status, period, null, null, null, null, null, null, null, null, null);
    }

    /** Returns the amount less its credit notes. */
    public BigDecimal amountAfterCredits() {
        return credited == null ? amount : amount.subtract(credited);
    }

    /** The status of an invoice. A credit note is {@code PAID} once it has been offset against its invoice, or refunded. */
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
     * @param unitPrice the price of one unit, which may have more decimal places than the currency
     */
    public record Item(
            String description,
            BigDecimal amount,
            @Nullable Long units,
            @Nullable BigDecimal taxRate,
            @Nullable BigDecimal unitPrice) {
        /** Creates a line without a unit price. */
        public Item(String description, BigDecimal amount, @Nullable Long units, @Nullable BigDecimal taxRate) {
            this(description, amount, units, taxRate, null);
        }

        /** Returns a line of several units at one price. */
        public static Item of(String description, long units, BigDecimal unitPrice) {
            return new Item(description, unitPrice.multiply(BigDecimal.valueOf(units)), units, null, unitPrice);
        }

        /** Creates a line that is not taxed. */
        public Item(String description, BigDecimal amount, @Nullable Long units) {
            this(description, amount, units, null);
        }

        /** Returns a copy with a tax rate in percent: {@code taxed("8.1")}. */
        public Item taxed(String percent) {
            return new Item(description, amount, units, new BigDecimal(percent), unitPrice);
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
     * The seller or the buyer.
     *
     * @param name the full name
     * @param address the lines of the postal address
     * @param taxId the VAT identification number
     */
    public record Party(
            String name,
            @Nullable List<String> address,
            @Nullable String taxId) {}

    /**
     * The particulars that a VAT invoice states besides its amounts. Begin with {@link #issued}.
     *
     * @param issuedOn the date of issue
     * @param suppliedOn the date on which the goods or services were supplied
     * @param dueOn the date by which to pay
     * @param seller the seller
     * @param buyer the buyer
     * @param exemption the reason why items carry no tax, such as {@code Reverse charge}
     * @param note any other remark, such as the reason for a credit note
     * @param locale the language in which its payment is described
     */
    public record Details(
            @Nullable LocalDate issuedOn,
            @Nullable LocalDate suppliedOn,
            @Nullable LocalDate dueOn,
            @Nullable Party seller,
            @Nullable Party buyer,
            @Nullable String exemption,
            @Nullable String note,
            @Nullable Locale locale) {
        /** Creates details without a language. */
        public Details(
                @Nullable LocalDate issuedOn,
                @Nullable LocalDate suppliedOn,
                @Nullable LocalDate dueOn,
                @Nullable Party seller,
                @Nullable Party buyer,
                @Nullable String exemption,
                @Nullable String note) {
            this(issuedOn, suppliedOn, dueOn, seller, buyer, exemption, note, null);
        }

        /** Returns details with only a date of issue. */
        public static Details issued(LocalDate day) {
            return new Details(day, null, null, null, null, null, null);
        }

        /** Returns a copy with the date of supply. */
        public Details supplied(LocalDate day) {
            return new Details(issuedOn, day, dueOn, seller, buyer, exemption, note, locale);
        }

        /** Returns a copy with the date by which to pay. */
        public Details due(LocalDate day) {
            return new Details(issuedOn, suppliedOn, day, seller, buyer, exemption, note, locale);
        }

        /** Returns a copy with the seller and the buyer. */
        public Details between(Party from, Party to) {
            return new Details(issuedOn, suppliedOn, dueOn, from, to, exemption, note, locale);
        }

        /** Returns a copy with the reason why items carry no tax. */
        public Details exempt(String reason) {
            return new Details(issuedOn, suppliedOn, dueOn, seller, buyer, reason, note, locale);
        }

        /** Returns a copy with the customer's language, which the invoice's checkout link and its description at Stripe follow. */
        public Details inLanguage(Locale language) {
            return new Details(issuedOn, suppliedOn, dueOn, seller, buyer, exemption, note, language);
        }

        /** Returns a copy with a remark. */
        public Details noting(String remark) {
            return new Details(issuedOn, suppliedOn, dueOn, seller, buyer, exemption, remark, locale);
        }
    }

    /**
     * Creates an invoice. Amounts may have more decimal places than the currency: the sum is rounded half up, and the
     * items are rounded so that they add up to it. An amount that is not the sum of the items is refused.
     *
     * @param account the account that is billed
     * @param amount the sum of the items, so without the tax on net prices
     * @param items the lines of the invoice
     * @param period the billing period, without a colon; the same request for the same account and period returns the
     *     first invoice, and a different one is refused, until that invoice is void or credited in full
     * @param currency the currency; null for euros
     * @param prices whether the items include tax; required if one has a tax rate
     * @param roundTo the amount to pay becomes the nearest multiple of this, such as 0.05 for Swiss cash
     * @param series gives the invoice the next number of this series, such as {@code 2026}: up to 40 letters, digits,
     *     dots, dashes and underscores
     * @param details the dates, parties and remarks that a VAT invoice needs
     * @param numberFormat the format of the references of the series from now on; see {@link InvoiceNumbering#format}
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
            @Nullable String series,
            @Nullable Details details,
            @Nullable String numberFormat) {
        /** Creates a request that leaves the format of its series as it is. */
        public Create(
                String account,
                BigDecimal amount,
                @Nullable List<Item> items,
                @Nullable String period,
                @Nullable Currency currency,
                @Nullable Prices prices,
                @Nullable BigDecimal roundTo,
                @Nullable String series,
                @Nullable Details details) {
            this(account, amount, items, period, currency, prices, roundTo, series, details, null);
        }

        /** Creates a request for an invoice without details. */
        public Create(
                String account,
                BigDecimal amount,
                @Nullable List<Item> items,
                @Nullable String period,
                @Nullable Currency currency,
                @Nullable Prices prices,
                @Nullable BigDecimal roundTo,
                @Nullable String series) {
            this(account, amount, items, period, currency, prices, roundTo, series, null);
        }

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
            return new Create(account, amount, items, period, currency, other, roundTo, series, details, numberFormat);
        }

        /** Returns a copy for a billing period, so that the account is billed once for it. */
        public Create forPeriod(String other) {
            return new Create(account, amount, items, other, currency, prices, roundTo, series, details, numberFormat);
        }

        /** Returns a copy whose amount to pay is rounded to a multiple of this: {@code roundedTo("0.05")}. */
        public Create roundedTo(String multiple) {
            return new Create(
                    account,
                    amount,
                    items,
                    period,
                    currency,
                    prices,
                    new BigDecimal(multiple),
                    series,
                    details,
                    numberFormat);
        }

        /** Returns a copy that gets the next number of a series. */
        public Create inSeries(String other) {
            return new Create(account, amount, items, period, currency, prices, roundTo, other, details, numberFormat);
        }

        /** Returns a copy that gets the next number of a series, and sets the format of its references: {@code inSeries("RE", "RE-#####")}. */
        public Create inSeries(String other, String format) {
            return new Create(account, amount, items, period, currency, prices, roundTo, other, details, format);
        }

        /** Returns a copy with the dates, parties and remarks that a VAT invoice needs. */
        public Create withDetails(Details other) {
            return new Create(account, amount, items, period, currency, prices, roundTo, series, other, numberFormat);
        }
    }

    /**
     * Corrects an invoice with a credit note, which has the invoice's account, currency, parties and kind of prices. It is refused if
     * the invoice has less left to credit, in total or at a tax rate.
     *
     * @param invoice the invoice's id
     * @param items the lines to credit, with the signs and tax rates that they have on the invoice; null for all that is left
     * @param reason the reason, which becomes the note in its details
     * @param issuedOn the date of issue; null for today in UTC
     * @param series the series in which it is numbered; null for that of the invoice
     */
    @Verb(value = "credit", reply = Invoice.class)
    public record Credit(
            @Subject String invoice,
            @Nullable List<Item> items,
            @Nullable String reason,
            @Nullable LocalDate issuedOn,
            @Nullable String series) {

        /** Creates a request to credit these lines, or with null all that is left. */
        public Credit(String invoice, @Nullable List<Item> items) {
            this(invoice, items, null, null, null);
        }

        /** Returns a copy with a reason. */
        public Credit because(String other) {
            return new Credit(invoice, items, other, issuedOn, series);
        }
    }

    /**
     * Stores an invoice under the next number of its series. The node sends it for a {@link Create} with a series.
     *
     * @param series the series
     * @param draft the invoice without its number
     * @param format the new format of the series, if any
     */
    @Verb(value = "issue", reply = Invoice.class)
    public record Issue(
            @Subject String series, Invoice draft, @Nullable String format) {
        /** Creates a request that leaves the format of the series as it is. */
        public Issue(String series, Invoice draft) {
            this(series, draft, null);
        }
    }
}
