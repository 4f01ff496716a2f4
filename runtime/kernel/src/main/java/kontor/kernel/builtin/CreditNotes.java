package kontor.kernel.builtin;

import static kontor.sdk.Do.refuse;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Invoice.Details;
import kontor.sdk.builtin.Invoice.Item;
import kontor.sdk.builtin.Invoice.Tax;

/**
 * Computes the credit notes of an invoice. Together they never exceed it, and once all its lines are credited they cancel its amount and
 * its tax exactly: the last note takes up the differences of rounding.
 */
final class CreditNotes {
    /** Stands for the rate of lines that are not taxed. */
    private static final BigDecimal UNTAXED = BigDecimal.valueOf(-1);

    private final Invoice invoice;
    private final List<Invoice> earlier;

    /** The sum of the lines at each rate that is not credited yet. */
    private final Map<BigDecimal, BigDecimal> left;

    CreditNotes(Invoice invoice, List<Invoice> earlier) {
        this.invoice = invoice;
        this.earlier = earlier;
        this.left = byRate(Stream.concat(Stream.of(invoice), earlier.stream())
                .flatMap(one -> lines(one).stream())
                .toList());
    }

    /** Returns the lines of an invoice. One that has none, or whose lines omit a part of its amount, counts as a single line. */
    private static List<Item> lines(Invoice one) {
        var sum = one.items().stream().map(Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        var rounding = Objects.requireNonNullElse(one.rounding(), BigDecimal.ZERO);
        return one.tax() != null || sum.add(rounding).compareTo(one.amount()) == 0
                ? one.items()
                : List.of(new Item("Invoice " + name(one), one.amount().subtract(rounding), null));
    }

    private static String name(Invoice one) {
        return Objects.requireNonNullElse(one.reference(), one.id());
    }

    private static Map<BigDecimal, BigDecimal> byRate(List<Item> lines) {
        var sums = new TreeMap<BigDecimal, BigDecimal>();
        lines.forEach(line ->
                sums.merge(Objects.requireNonNullElse(line.taxRate(), UNTAXED), line.amount(), BigDecimal::add));
        sums.values().removeIf(sum -> sum.signum() == 0);
        return sums;
    }

    /** Returns the amount of the invoice that the earlier notes leave. */
    BigDecimal amountLeft() {
        return earlier.stream().map(Invoice::amount).reduce(invoice.amount(), BigDecimal::add);
    }

    /** Returns the next credit note, without a number. */
    Invoice next(String id, Invoice.Credit wanted, LocalDate today) {
        if (amountLeft().signum() <= 0) {
            throw refuse("the invoice " + name(invoice) + " has nothing left to credit");
        }
        var items = (wanted.items() == null ? rest() : wanted.items())
                .stream().map(CreditNotes::negated).toList();
        var sum = items.stream().map(Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        byRate(items).keySet().forEach(this::requireRate);
        var note = Invoicing.invoice(
                id,
                new Invoice.Create(
                        invoice.account(), sum, items, null, invoice.currency(), invoice.prices(), null, null));
        byRate(note.items()).forEach(this::requireLeft);
        boolean isLast = byRate(
                        Stream.concat(rest().stream(), note.items().stream()).toList())
                .isEmpty();
        if (!isLast && (note.amount().signum() >= 0 || note.amount().negate().compareTo(amountLeft()) > 0)) {
            throw refuse("the items would credit " + Amounts.text(note.amount().negate(), invoice.currency())
                    + "; expected more than nothing, and at most the "
                    + amountLeft().toPlainString()
                    + " that are left of the invoice " + name(invoice)
                    + ". Give the amounts as they are on the invoice");
        }
        return finished(note, isLast, details(wanted, today));
    }

    private List<Item> rest() {
        if (earlier.isEmpty()) {
            return lines(invoice);
        }
        var rest = new ArrayList<Item>();
        left.forEach((rate, sum) ->
                rest.add(new Item("Rest of invoice " + name(invoice), sum, null, rate.signum() < 0 ? null : rate)));
        return rest;
    }

    private static Item negated(Item item) {
        var price = item.unitPrice() == null ? null : item.unitPrice().negate();
        return new Item(item.description(), item.amount().negate(), item.units(), item.taxRate(), price);
    }

    private void requireRate(BigDecimal rate) {
        if (!left.containsKey(rate)) {
            throw refuse("the invoice " + name(invoice) + " has nothing left to credit " + at(rate) + "; it has items "
                    + String.join(
                            " and ", left.keySet().stream().map(CreditNotes::at).toList()));
        }
    }

    private void requireLeft(BigDecimal rate, BigDecimal sum) {
        var before = left.getOrDefault(rate, BigDecimal.ZERO);
        if (sum.negate().signum() != before.signum() || sum.abs().compareTo(before.abs()) > 0) {
            throw refuse("the items would credit " + Amounts.text(sum.negate(), invoice.currency()) + " " + at(rate)
                    + ", where the invoice " + name(invoice) + " has " + before.toPlainString()
                    + " left. Give the amounts as they are on the invoice");
        }
    }

    private static String at(BigDecimal rate) {
        return rate.signum() < 0 ? "without a tax rate" : "at " + rate.toPlainString() + " %";
    }

    private Details details(Invoice.Credit wanted, LocalDate today) {
        var of = Objects.requireNonNullElse(invoice.details(), Details.issued(today));
        var day = Objects.requireNonNullElse(wanted.issuedOn(), today);
        return new Details(day, of.suppliedOn(), null, of.seller(), of.buyer(), of.exemption(), wanted.reason());
    }

    private Invoice finished(Invoice note, boolean isLast, Details details) {
        var taxes = isLast && invoice.taxes() != null ? taxesLeft() : note.taxes();
        var tax = taxes == null ? null : taxes.stream().map(Tax::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        var sum = note.items().stream().map(Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        var gross = tax != null && invoice.prices() == Invoice.Prices.NET ? sum.add(tax) : sum;
        var amount = isLast ? amountLeft().negate() : rounded(gross);
        return new Invoice(
                note.id(),
                note.account(),
                amount,
                note.items(),
                Invoice.Status.OPEN,
                null,
                note.currency(),
                tax == null ? null : invoice.prices(),
                tax == null ? null : gross.subtract(tax),
                tax,
                taxes,
                amount.compareTo(gross) == 0 ? null : amount.subtract(gross),
                null,
                null,
                null,
                details,
                null,
                invoice.id(),
                invoice.reference(),
                invoice.roundTo());
    }

    // What is left must stay payable. The last note needs an amount, so an earlier one is not rounded up to all of it.
    private BigDecimal rounded(BigDecimal gross) {
        var step = invoice.roundTo();
        if (step == null) {
            return gross;
        }
        var nearest = Invoicing.nearest(gross, step, invoice.currency());
        return nearest.negate().compareTo(amountLeft()) < 0 ? nearest : nearest.add(step);
    }

    /** Returns the taxes that cancel those of the invoice and its earlier notes. */
    private List<Tax> taxesLeft() {
        var taxes = new TreeMap<BigDecimal, Tax>(Comparator.naturalOrder());
        Stream.concat(Stream.of(invoice), earlier.stream())
                .flatMap(one -> one.taxes() == null ? Stream.<Tax>empty() : one.taxes().stream())
                .forEach(tax -> taxes.merge(
                        tax.rate(),
                        new Tax(tax.rate(), tax.net().negate(), tax.amount().negate()),
                        (a, b) -> new Tax(
                                a.rate(), a.net().add(b.net()), a.amount().add(b.amount()))));
        return taxes.values().stream()
                .filter(tax -> tax.net().signum() != 0 || tax.amount().signum() != 0)
                .toList();
    }
}
