package kontor.kernel.schedule;

import java.util.List;
import java.util.Locale;

/** The fields of a cron expression that list numbers: {@code 5}, {@code 1-5}, {@code 0-30/10}, {@code mon,wed}. */
enum CronField {
    SECOND("second", 0, 59, 60, ""),
    MINUTE("minute", 0, 59, 60, ""),
    HOUR("hour", 0, 23, 24, ""),
    DAY_OF_MONTH("day of month", 1, 31, 31, ""),
    MONTH("month", 1, 12, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    /** Sunday is 0 and 7. */
    DAY_OF_WEEK("day of week", 0, 7, 7, "sun mon tue wed thu fri sat");

    private final String title;
    private final int min;
    private final int max;
    private final int cycle;
    private final List<String> names;

    /**
     * The values of one element of a list, as bits.
     *
     * @param bits the values
     * @param range whether they form a contiguous range
     */
    record Values(long bits, boolean range) {}

    CronField(String title, int min, int max, int cycle, String names) {
        this.title = title;
        this.min = min;
        this.max = max;
        this.cycle = cycle;
        this.names = names.isEmpty() ? List.of() : List.of(names.split(" "));
    }

    /** The values of a whole field. */
    long bits(String text) {
        long bits = 0;
        for (var element : text.split(",", -1)) {
            bits |= values(element).bits();
        }
        return bits;
    }

    /** The values of one element. A range may wrap around: {@code sat-mon}, {@code 22-2}. */
    Values values(String element) {
        int slash = element.indexOf('/');
        var range = slash < 0 ? element : element.substring(0, slash);
        int step = slash < 0 ? 1 : step(element, element.substring(slash + 1));
        int dash = range.indexOf('-');
        int from = min;
        int to = min + cycle - 1;
        if (dash >= 0) {
            from = value(range.substring(0, dash));
            to = value(range.substring(dash + 1));
            to = to < from ? to + cycle : to;
        } else if (!range.equals("*") && !(range.isEmpty() && slash == 0)) {
            from = value(range);
            to = slash < 0 ? from : max;
        }
        long bits = 0;
        for (int value = from; value <= to; value += step) {
            bits |= 1L << (min + (value - min) % cycle);
        }
        return new Values(bits, step == 1 && to > from);
    }

    private int step(String element, String text) {
        int step = number(text);
        if (step < 1 || step > max) {
            throw new IllegalArgumentException("'" + element + "' needs a step from 1 to " + max + " after its '/'");
        }
        return step;
    }

    /** A single value: a number or a name. */
    int value(String text) {
        int value = names.indexOf(text.toLowerCase(Locale.ROOT));
        value = value >= 0 ? value + min : number(text);
        if (value < min || value > max) {
            throw new IllegalArgumentException("'" + text + "' is not a valid " + title + ": " + expected());
        }
        return value;
    }

    private String expected() {
        return min + " to " + max + (names.isEmpty() ? "" : " or " + names.getFirst() + " to " + names.getLast());
    }

    /** Parses a number of up to four digits; returns -1 for anything else. */
    static int number(String text) {
        return text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : -1;
    }
}
