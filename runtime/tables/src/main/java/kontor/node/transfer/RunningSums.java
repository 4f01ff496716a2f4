package kontor.node.transfer;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sums of a table's columns: of all rows so far, and of those since each of the latest subtotals. */
final class RunningSums {
    /** The number of subtotals that a subtotal of the next level may span. */
    private static final int MAX_GROUPS = 32;

    private final BigDecimal[] sums;
    private final int[] terms;
    private final List<Start> starts = new ArrayList<>();

    /** The sums before the first row of a group. */
    private record Start(List<BigDecimal> sums, List<Integer> terms) {}

    /**
     * The best agreement of a row with the sums.
     *
     * @param terms the number of values that one of its numbers is the sum of; 0 if there is none
     * @param digits the significant digits of its numbers that are exact sums of several values
     */
    record Match(int terms, int digits) {
        /** Whether the agreement is hardly a chance. */
        boolean isImprobable() {
            return terms > 2 && digits > 3;
        }
    }

    RunningSums(int columns) {
        sums = new BigDecimal[columns];
        terms = new int[columns];
        Arrays.fill(sums, BigDecimal.ZERO);
        beginGroup();
    }

    void beginGroup() {
        if (starts.size() > MAX_GROUPS) {
            starts.remove(1);
        }
        starts.add(new Start(List.of(sums), Arrays.stream(terms).boxed().toList()));
    }

    void add(@Nullable BigDecimal[] values) {
        for (int i = 0; i < sums.length; i++) {
            var value = values[i];
            if (value != null && value.signum() != 0) {
                sums[i] = sums[i].add(value);
                terms[i]++;
            }
        }
    }

    boolean isEmpty() {
        return Arrays.stream(terms).allMatch(count -> count == 0);
    }

    Match match(@Nullable BigDecimal[] values) {
        var best = new Match(0, 0);
        for (var start : starts) {
            int most = 0;
            int digits = 0;
            for (int i = 0; i < sums.length; i++) {
                var value = values[i];
                int count = terms[i] - start.terms.get(i);
                if (value != null && count > 0) {
                    var off =
                            sums[i].subtract(start.sums.get(i)).subtract(value).abs();
                    most = off.compareTo(rounding(value, count)) <= 0 ? Math.max(most, count) : most;
                    digits += off.signum() == 0 && count > 1
                            ? value.stripTrailingZeros().precision()
                            : 0;
                }
            }
            best = most > best.terms ? new Match(most, digits) : best;
        }
        return best;
    }

    // A spreadsheet adds the exact values, and saves each rounded to cents.
    private static BigDecimal rounding(BigDecimal value, int count) {
        return value.scale() < 2 ? BigDecimal.ZERO : value.ulp().multiply(BigDecimal.valueOf(Math.min(count / 2, 5)));
    }

    /** Whether one of the numbers is the mean or the count of its column. */
    boolean isFigure(@Nullable BigDecimal[] values) {
        for (int i = 0; i < sums.length; i++) {
            var value = values[i];
            if (value != null && terms[i] > 1) {
                var count = BigDecimal.valueOf(terms[i]);
                var off = sums[i].divide(count, MathContext.DECIMAL64)
                        .subtract(value)
                        .abs();
                if (value.compareTo(count) == 0 || off.add(off).compareTo(value.ulp()) <= 0) {
                    return true;
                }
            }
        }
        return false;
    }
}
