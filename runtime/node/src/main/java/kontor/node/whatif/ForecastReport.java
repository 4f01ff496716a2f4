package kontor.node.whatif;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The work that a business will do if no further message arrives.
 *
 * @param subject the id that it is limited to, if any
 * @param days every day of the period, in UTC
 * @param rules the totals of each rule
 * @param currencies the currency of each sum that has one
 * @param next the first effects, in order
 * @param failures the runs that would fail, by rule and error
 * @param assumed the number of calls and steps whose answers are made up
 * @param notes the parts of the business that are missing from it
 */
public record ForecastReport(
        Instant from,
        Instant until,
        @Nullable String subject,
        List<Day> days,
        List<Work> rules,
        Map<String, String> currencies,
        List<Effect> next,
        List<Failure> failures,
        long assumed,
        List<String> notes) {
    /** The report of an earlier release has no currencies. */
    public ForecastReport {
        currencies = Objects.requireNonNullElse(currencies, Map.of());
    }

    /** Returns the name of a sum with its currency. */
    public String titleOf(String sum) {
        var currency = currencies.get(sum);
        return currency == null || sum.endsWith(" " + currency) ? sum : sum + " " + currency;
    }

    /** One day. {@code sums} has the change of each decimal field, such as {@code Invoice.amount}, or {@code Invoice.amount JPY} if it has several currencies. */
    public record Day(
            String day, long mails, long calls, long writes, Map<String, BigDecimal> sums, List<Work> rules) {}

    /** The effects of one rule. */
    public record Work(String rule, long mails, long calls, long writes, Map<String, BigDecimal> sums) {}

    /** A mail, a call or a write; {@code kind} is one of these words. */
    public record Effect(Instant at, String rule, String kind, String what) {}

    /** Runs that end with the same code. */
    public record Failure(String rule, String code, String detail, long count) {}
}
