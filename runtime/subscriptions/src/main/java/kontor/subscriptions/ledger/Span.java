package kontor.subscriptions.ledger;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.sdk.words.Money;

/**
 * A part of a cycle with the same terms.
 *
 * @param number its place among those of the subscription, from 1
 * @param discount in percent
 * @param isPrepaid whether its fee was billed at its beginning
 * @param usage what has been billed of each meter
 */
public record Span(
        long number,
        Terms terms,
        Cycle cycle,
        Instant from,
        Instant until,
        BigDecimal discount,
        boolean isPrepaid,
        Map<String, Billed> usage) {
    /** The units that were counted, and those among them that were charged. */
    public record Billed(long counted, long charged) {}

    Span endingAt(Instant time) {
        return new Span(number, terms, cycle, from, time, discount, isPrepaid, usage);
    }

    Span with(String meter, Billed billed) {
        var all = new TreeMap<>(usage);
        all.put(meter, billed);
        return new Span(number, terms, cycle, from, until, discount, isPrepaid, all);
    }

    Billed billed(String meter) {
        return usage.getOrDefault(meter, new Billed(0, 0));
    }

    /** Returns the fee from a time to its end, after the discount. */
    BigDecimal feeFrom(Instant time) {
        var total = terms.total();
        var reduced = total.amount().subtract(total.amount().multiply(discount).movePointLeft(2));
        return cycle.share(new Money(reduced, total.currency()), time, until);
    }

    List<Line> feeLines() {
        var full = cycle.share(terms.total(), from, until);
        return List.of(
                line(Line.Type.FEE, from, full),
                line(Line.Type.DISCOUNT, from, feeFrom(from).subtract(full)));
    }

    Line line(Line.Type type, Instant start, BigDecimal amount) {
        return new Line(
                type,
                terms.plan(),
                amount,
                start,
                until,
                terms.isPerSeat() && type != Line.Type.DISCOUNT ? Long.valueOf(terms.seats()) : null,
                null);
    }
}
