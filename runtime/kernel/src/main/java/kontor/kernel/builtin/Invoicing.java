package kontor.kernel.builtin;

import static kontor.sdk.Do.refuse;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import kontor.sdk.builtin.Invoice;

/**
 * Creates invoices whose lines add up. Amounts are exact up to this point and are rounded only here: the running total
 * is rounded to cents, and each line is the difference between two such totals. Rounding each line separately would
 * make three lines of 0.335 one cent more than their sum.
 */
final class Invoicing {
    private Invoicing() {}

    static Invoice invoice(String id, Invoice.Create wanted) {
        List<Invoice.Item> items = wanted.items() == null ? List.of() : wanted.items();
        var amount = Charging.cents(wanted.amount());
        return new Invoice(
                id,
                wanted.account(),
                amount,
                items.isEmpty() ? items : lines(items, amount),
                Invoice.Status.OPEN,
                wanted.period());
    }

    private static List<Invoice.Item> lines(List<Invoice.Item> items, BigDecimal amount) {
        var lines = new ArrayList<Invoice.Item>();
        var exact = BigDecimal.ZERO;
        var total = Charging.cents(exact);
        for (var item : items) {
            exact = exact.add(item.amount());
            var next = Charging.cents(exact);
            lines.add(new Invoice.Item(item.description(), next.subtract(total), item.units()));
            total = next;
        }
        if (total.compareTo(amount) != 0) {
            throw refuse("Invoice.create has the amount " + amount.toPlainString() + ", but its items add up to "
                    + total.toPlainString() + "; correct the amount, or add the item that is missing");
        }
        return lines;
    }
}
