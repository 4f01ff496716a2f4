package kontor.kernel.builtin;

import static kontor.sdk.Do.refuse;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.TreeMap;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Invoice.Item;
import kontor.sdk.builtin.Invoice.Prices;
import kontor.sdk.builtin.Invoice.Tax;
import org.jspecify.annotations.Nullable;

/**
 * Computes invoices whose lines add up. Amounts are exact up to this point and are rounded only here: each line is rounded
 * down, and gets a minor unit more when the running total of the remainders rounds up. Rounding each line separately
 * would make three lines of 0.335 one cent more than their sum. For the same reason tax is computed for each rate, not
 * for each line.
 */
final class Invoicing {
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private Invoicing() {}

    /** Returns the invoice, without a number. */
    static Invoice invoice(String id, Invoice.Create wanted) {
        return invoice(id, wanted, true);
    }

    static Invoice invoice(String id, Invoice.Create wanted, boolean keepsStep) {
        var sum = Amounts.round(wanted.amount(), wanted.currency());
        var lines = lines(wanted.items() == null ? List.of() : wanted.items(), sum, wanted.currency());
        var taxes = taxes(lines, wanted);
        var taxed = !taxes.isEmpty();
        var tax = taxes.stream().map(Tax::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        var gross = wanted.prices() == Prices.NET ? sum.add(tax) : sum;
        var amount = wanted.roundTo() == null ? gross : nearest(gross, wanted.roundTo(), wanted.currency());
        return new Invoice(
                id,
                wanted.account(),
                amount,
                lines,
                Invoice.Status.OPEN,
                wanted.period(),
                wanted.currency(),
                taxed ? wanted.prices() : null,
                taxed ? gross.subtract(tax) : null,
                taxed ? tax : null,
                taxed ? taxes : null,
                wanted.roundTo() == null ? null : amount.subtract(gross),
                null,
                null,
                null,
                wanted.details(),
                null,
                null,
                null,
                keepsStep ? wanted.roundTo() : null);
    }

    private static List<Item> lines(List<Item> items, BigDecimal amount, @Nullable Currency currency) {
        var lines = new ArrayList<Item>();
        var exact = items.stream().map(Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        // Half up rounds away from zero, so the lines of a negative total are rounded as their mirror image.
        var down = exact.signum() < 0 ? RoundingMode.CEILING : RoundingMode.FLOOR;
        var remainders = BigDecimal.ZERO;
        for (var item : items) {
            requireUnitPrice(item, currency);
            var whole = item.amount().setScale(Amounts.digits(currency), down);
            var earlier = Amounts.round(remainders, currency);
            remainders = remainders.add(item.amount().subtract(whole));
            lines.add(withAmount(
                    item, whole.add(Amounts.round(remainders, currency)).subtract(earlier)));
        }
        var total = Amounts.round(exact, currency);
        if (!items.isEmpty() && total.compareTo(amount) != 0) {
            throw refuse("Invoice.create has the amount " + amount.toPlainString() + ", but its items add up to "
                    + total.toPlainString() + "; correct the amount, or add the item that is missing");
        }
        return lines;
    }

    static Item withAmount(Item item, BigDecimal amount) {
        return new Item(item.description(), amount, item.units(), item.taxRate(), item.unitPrice());
    }

    private static void requireUnitPrice(Item item, @Nullable Currency currency) {
        if (item.unitPrice() == null || item.units() == null) {
            return;
        }
        var product = item.unitPrice().multiply(BigDecimal.valueOf(item.units()));
        if (product.subtract(item.amount()).abs().compareTo(Amounts.minorUnit(currency)) >= 0) {
            throw refuse("the item '" + item.description() + "' has the amount "
                    + item.amount().toPlainString() + ", but "
                    + item.units() + " units at " + item.unitPrice().toPlainString() + " are " + product.toPlainString()
                    + "; correct one of them, or add a line for a discount");
        }
    }

    private static List<Tax> taxes(List<Item> lines, Invoice.Create wanted) {
        // A sorted map takes 8.1 and 8.10 for one rate.
        var sums = new TreeMap<BigDecimal, BigDecimal>();
        for (var line : lines) {
            if (line.taxRate() != null) {
                sums.merge(percent(line.taxRate(), line.description()), line.amount(), BigDecimal::add);
            }
        }
        return sums.entrySet().stream()
                .map(sum -> tax(sum.getKey(), sum.getValue(), wanted))
                .toList();
    }

    private static BigDecimal percent(BigDecimal rate, String item) {
        if (rate.signum() < 0 || rate.compareTo(HUNDRED) > 0) {
            throw refuse("the item '" + item + "' has the tax rate " + rate.toPlainString()
                    + "; expected a percentage from 0 to 100, such as 8.1");
        }
        return rate;
    }

    private static Tax tax(BigDecimal rate, BigDecimal sum, Invoice.Create wanted) {
        if (wanted.prices() == null) {
            throw refuse("Invoice.create has items with a tax rate, but no prices; say whether their amounts are"
                    + " net (the tax is added) or gross (they include it)");
        }
        var isNet = wanted.prices() == Prices.NET;
        var tax = sum.multiply(rate)
                .divide(isNet ? HUNDRED : HUNDRED.add(rate), Amounts.digits(wanted.currency()), RoundingMode.HALF_UP);
        return new Tax(rate, isNet ? sum : sum.subtract(tax), tax);
    }

    static BigDecimal nearest(BigDecimal amount, BigDecimal multiple, @Nullable Currency currency) {
        int digits = Amounts.digits(currency);
        if (multiple.signum() <= 0 || multiple.stripTrailingZeros().scale() > digits) {
            throw refuse("Invoice.create has roundTo " + multiple.toPlainString() + "; expected a multiple of "
                    + BigDecimal.valueOf(1, digits).toPlainString() + " " + Amounts.currency(currency)
                    + " above zero");
        }
        return Amounts.round(amount.divide(multiple, 0, RoundingMode.HALF_UP).multiply(multiple), currency);
    }
}
