package kontor.subscriptions.ledger;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A line of an invoice, before it has its text.
 *
 * @param name the plan, the meter, or the text of an extra
 * @param units seats, or the units of a meter
 */
public record Line(
        Type type,
        String name,
        BigDecimal amount,
        @Nullable Instant from,
        @Nullable Instant until,
        @Nullable Long units,
        @Nullable BigDecimal unitPrice) {
    public enum Type {
        FEE,
        DISCOUNT,
        /** The credit for a part of a paid period. */
        UNUSED,
        USAGE,
        EXTRA,
        /** The balance that the invoice takes up. */
        BROUGHT_FORWARD,
        /** What is too small to charge, or is a credit. */
        CARRIED_FORWARD
    }

    public static Line of(Type type, String name, BigDecimal amount) {
        return new Line(type, name, amount, null, null, null, null);
    }

    public static BigDecimal sum(List<Line> lines) {
        return lines.stream().map(Line::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
