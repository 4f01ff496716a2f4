package kontor.node.transfer;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The three parts of a date in their written order, and the text after them.
 *
 * @param parts the numbers; a month's name is converted to its number
 * @param known the orders that the notation allows
 * @param possible the orders that it can have if the user says so
 * @param shortYear whether the year has only two digits
 * @param rest the text after the date: a time of day, or empty
 */
record DateParts(List<Integer> parts, List<Order> known, List<Order> possible, boolean shortYear, String rest) {
    /** The order of day, month and year. */
    enum Order {
        YEAR_FIRST(2, 1, 0),
        DAY_FIRST(0, 1, 2),
        MONTH_FIRST(1, 0, 2);

        private final int day;
        private final int month;
        private final int year;

        Order(int day, int month, int year) {
            this.day = day;
            this.month = month;
            this.year = year;
        }

        /** Returns the order of a pattern such as {@code d/M/yyyy}, or null if the pattern is invalid. */
        static @Nullable Order of(String pattern) {
            // Spreadsheets write dd/mm/yyyy or DD.MM.YYYY; beside an M, an m is a minute.
            var usual = (pattern.contains("M") ? pattern : pattern.replace('m', 'M'))
                    .replace('D', 'd')
                    .replace('Y', 'y');
            return switch (usual.replaceAll("[^dMy]", "").replaceAll("(.)\\1+", "$1")) {
                case "yMd" -> YEAR_FIRST;
                case "dMy" -> DAY_FIRST;
                case "Mdy" -> MONTH_FIRST;
                default -> null;
            };
        }

        /** Returns the order in words, such as {@code day first}. */
        String description() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private static final Pattern YEAR_FIRST =
            Pattern.compile("(\\d{4})([-/.])(\\d{1,2})\\2(\\d{1,2})(?!\\d)(.*)", Pattern.DOTALL);
    private static final Pattern COMPACT =
            Pattern.compile("((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)(?!\\d)(.*)", Pattern.DOTALL);
    private static final Pattern DIGITS = Pattern.compile("(\\d\\d)(\\d\\d)(\\d{4}|\\d\\d)(?!\\d)(.*)", Pattern.DOTALL);
    private static final Pattern YEAR_LAST =
            Pattern.compile("(\\d{1,2})([-/.]) ?(\\d{1,2})\\2 ?(\\d{4}|\\d{2})(?!\\d)(.*)", Pattern.DOTALL);
    private static final Pattern DAY_AND_NAME =
            Pattern.compile("(\\d{1,2})\\.?[ -]?(\\p{L}{3,})\\.?,?[ -](\\d{4}|\\d{2})(?!\\d)(.*)", Pattern.DOTALL);
    private static final Pattern NAME_AND_DAY =
            Pattern.compile("(\\p{L}{3,})\\.? (\\d{1,2})(?:st|nd|rd|th)?,? (\\d{4})(?!\\d)(.*)", Pattern.DOTALL);

    private static final Map<String, Integer> MONTHS = months();

    /** Like {@link #of(String)}, but also reads digits without separators in the order that the user has given. */
    static @Nullable DateParts of(String text, @Nullable Order given) {
        var usual = of(text);
        var digits = DIGITS.matcher(text);
        if (given == null || !digits.matches()) {
            return usual;
        }
        // Eight digits are never a date in both orders: no month is the 19th or the 20th.
        var eight = digits.group(3).length() == 4;
        if (eight && (given == Order.YEAR_FIRST || (usual != null && usual.date(Order.YEAR_FIRST, 0) != null))) {
            return usual;
        }
        return parts(
                List.of(given), List.of(given), digits.group(1), digits.group(2), digits.group(3), digits.group(4));
    }

    /** Splits a text into parts; returns null if it does not begin with a date. */
    static @Nullable DateParts of(String text) {
        var first = YEAR_FIRST.matcher(text);
        if (first.matches()) {
            return parts(List.of(Order.YEAR_FIRST), first.group(1), first.group(3), first.group(4), first.group(5));
        }
        var last = YEAR_LAST.matcher(text);
        if (last.matches()) {
            // Dates written with dots have the month first only if the user says so.
            var orders =
                    last.group(2).equals(".") ? List.of(Order.DAY_FIRST) : List.of(Order.DAY_FIRST, Order.MONTH_FIRST);
            return parts(orders, List.of(Order.values()), last.group(1), last.group(3), last.group(4), last.group(5));
        }
        var compact = COMPACT.matcher(text);
        return compact.matches()
                ? parts(
                        List.of(Order.YEAR_FIRST),
                        compact.group(1),
                        compact.group(2),
                        compact.group(3),
                        compact.group(4))
                : named(text);
    }

    private static @Nullable DateParts named(String text) {
        var dayFirst = DAY_AND_NAME.matcher(text);
        if (dayFirst.matches()) {
            var month = month(dayFirst.group(2));
            return month == null
                    ? null
                    : parts(
                            List.of(Order.DAY_FIRST),
                            List.of(Order.DAY_FIRST, Order.YEAR_FIRST),
                            dayFirst.group(1),
                            month,
                            dayFirst.group(3),
                            dayFirst.group(4));
        }
        var nameFirst = NAME_AND_DAY.matcher(text);
        var month = nameFirst.matches() ? month(nameFirst.group(1)) : null;
        return month == null
                ? null
                : parts(List.of(Order.MONTH_FIRST), month, nameFirst.group(2), nameFirst.group(3), nameFirst.group(4));
    }

    private static DateParts parts(List<Order> known, String one, String two, String three, String rest) {
        return parts(known, known, one, two, three, rest);
    }

    private static DateParts parts(
            List<Order> known, List<Order> possible, String one, String two, String three, String rest) {
        var shortYear = one.length() <= 2 && three.length() == 2;
        return new DateParts(
                List.of(Integer.valueOf(one), Integer.valueOf(two), Integer.valueOf(three)),
                known,
                three.length() == 4
                        ? possible.stream()
                                .filter(order -> order != Order.YEAR_FIRST)
                                .toList()
                        : possible,
                shortYear,
                Cells.trimmed(rest));
    }

    /** Whether day and month are both numbers before the year, so that either may come first. */
    boolean isNumeric() {
        return possible.containsAll(List.of(Order.DAY_FIRST, Order.MONTH_FIRST));
    }

    /** Returns the date for this order, or null if there is no such day. */
    @Nullable
    LocalDate date(Order order, int firstYear) {
        int year = parts.get(order.year);
        if (shortYear) {
            year = firstYear + Math.floorMod(year - firstYear, 100);
        }
        try {
            return LocalDate.of(year, parts.get(order.month), parts.get(order.day));
        } catch (DateTimeException e) {
            return null;
        }
    }

    // --- names of months

    private static @Nullable String month(String name) {
        var number = MONTHS.get(plain(name));
        return number == null ? null : number.toString();
    }

    // A name that means different months in two languages is dropped.
    private static Map<String, Integer> months() {
        var months = new HashMap<String, Integer>();
        for (var language : List.of("en", "de", "fr", "es", "it", "nl", "pt")) {
            for (var month : Month.values()) {
                for (var style : List.of(TextStyle.FULL, TextStyle.SHORT)) {
                    var name = plain(month.getDisplayName(style, Locale.of(language)));
                    months.merge(name, month.getValue(), (one, other) -> one.equals(other) ? one : Integer.valueOf(0));
                }
            }
        }
        months.putIfAbsent("marz", 3);
        months.values().removeIf(month -> month == 0);
        return months;
    }

    private static String plain(String name) {
        return Normalizer.normalize(name.toLowerCase(Locale.ROOT), Normalizer.Form.NFD)
                .replaceAll("[^a-z]", "");
    }
}
