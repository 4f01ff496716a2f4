package kontor.subscriptions.ledger;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.sdk.words.Money;

/**
 * Prices metered usage. The allowance of a cycle is that of its plans, weighted by their time, and the earliest units use it up. Each invoice
 * counts the recent cycles again and bills the difference, so a late unit is billed once, and a unit that has been deleted is not paid back.
 */
public final class Overage {
    /** How long after its cycle usage may still be reported. */
    public static final Duration LATEST = Duration.ofDays(35);

    /** The usage of one meter in one span. */
    public record Question(String meter, Instant from, Instant until) {}

    private Overage() {}

    static List<Question> questions(List<Span> spans) {
        return spans.stream()
                .flatMap(span -> span.terms().meters().stream().map(meter -> question(span, meter)))
                .distinct()
                .toList();
    }

    private static Question question(Span span, Meter meter) {
        return new Question(meter.name(), span.from(), span.until());
    }

    /** Adds the lines for the spans of one cycle, and returns those spans with what is billed now. */
    static List<Span> bill(List<Span> ofCycle, Map<Question, Long> counts, List<Line> lines) {
        var left = new TreeMap<String, Long>();
        var billed = new ArrayList<Span>();
        for (var span : ofCycle) {
            var after = span;
            for (var meter : span.terms().meters()) {
                var before = span.billed(meter.name());
                long counted = Math.max(before.counted(), counts.getOrDefault(question(span, meter), 0L));
                long free = left.computeIfAbsent(meter.name(), name -> allowance(ofCycle, name));
                long charged = Math.max(0, counted - free);
                left.put(meter.name(), Math.max(0, free - counted));
                if (charged != before.charged()) {
                    var amount = cost(meter, charged).subtract(cost(meter, before.charged()));
                    lines.add(new Line(
                            Line.Type.USAGE,
                            meter.name(),
                            amount,
                            span.from(),
                            span.until(),
                            charged - before.charged(),
                            meter.unitPrice().amount()));
                }
                after = after.with(meter.name(), new Span.Billed(counted, charged));
            }
            billed.add(after);
        }
        return billed;
    }

    private static BigDecimal cost(Meter meter, long units) {
        var price = meter.unitPrice();
        return new Money(price.amount().multiply(BigDecimal.valueOf(units)), price.currency())
                .rounded()
                .amount();
    }

    private static long allowance(List<Span> ofCycle, String name) {
        var units = BigDecimal.ZERO;
        var time = BigDecimal.ZERO;
        for (var span : ofCycle) {
            for (var meter : span.terms().meters()) {
                if (meter.name().equals(name)) {
                    var length = Cycle.length(span.from(), span.until());
                    units = units.add(length.multiply(BigDecimal.valueOf(meter.included())));
                    time = time.add(length);
                }
            }
        }
        return time.signum() == 0
                ? 0
                : units.divide(time, 0, RoundingMode.HALF_UP).longValueExact();
    }
}
