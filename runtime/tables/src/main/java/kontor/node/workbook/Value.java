package kontor.node.workbook;

import static java.time.temporal.ChronoField.NANO_OF_SECOND;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import org.jspecify.annotations.Nullable;

/** The content of a cell. */
public sealed interface Value {
    /** Spreadsheets keep and show this many digits of a number. */
    int DIGITS = 15;

    /** Text. It is empty only where an export wrote an empty text, which differs from none. */
    record Text(String text) implements Value {}

    /** True or false. */
    record Truth(boolean value) implements Value {}

    /**
     * A cell without a usable value, such as an error.
     *
     * @param shown its text in a spreadsheet
     * @param reason the cause and the remedy
     */
    record Unusable(String shown, String reason) implements Value {}

    /** A number with the digits that the file has, binary noise included. */
    record Amount(BigDecimal stored, NumberFormat format) implements Value {
        private static final MathContext KEPT = new MathContext(DIGITS, RoundingMode.HALF_UP);

        /** Returns a number in a format that shows all its decimals, or null if a cell cannot hold it exactly. */
        public static @Nullable Amount of(BigDecimal number) {
            int scale = Math.max(0, number.scale());
            return number.precision() - Math.min(0, number.scale()) > DIGITS || scale > DIGITS
                    ? null
                    : new Amount(number, Formats.withDecimals(scale));
        }

        /**
         * Returns the number without noise, with at least the decimals that its format shows. Returns null if digits
         * beyond the fifteenth were lost: whole ones, or cents.
         */
        public @Nullable BigDecimal exact() {
            var number = stored.round(KEPT).stripTrailingZeros();
            int whole = number.precision() - number.scale();
            if (whole > DIGITS || (whole >= DIGITS - 2 && isRounded(number))) {
                return null;
            }
            return number.setScale(Math.max(number.scale(), format.decimals()));
        }

        private boolean isRounded(BigDecimal number) {
            return number.doubleValue() != stored.doubleValue();
        }
    }

    /**
     * A date, a time or a duration.
     *
     * @param length the time since the epoch, to the millisecond
     * @param date the date and time, or null if the length is no day of the workbook's calendar
     */
    record Time(Duration length, @Nullable LocalDateTime date, NumberFormat format) implements Value {
        /** Spreadsheets disagree about earlier days. */
        private static final LocalDate FIRST = LocalDate.of(1900, 3, 1);

        private static final int LAST_YEAR = 9999;
        private static final Duration LONGEST = Duration.ofDays(100_000);

        /** Returns a date, or null if a cell cannot hold it. */
        public static @Nullable Time of(LocalDate day) {
            return of(day.atStartOfDay(), Formats.DATE);
        }

        /** Returns a date and time, marked as UTC or without a zone, or null if a cell cannot hold it. */
        public static @Nullable Time of(LocalDateTime time, boolean utc) {
            return of(time, Formats.dateAndTime(time.get(NANO_OF_SECOND) != 0, utc));
        }

        private static @Nullable Time of(LocalDateTime time, NumberFormat format) {
            return time.toLocalDate().isBefore(FIRST) || time.getYear() > LAST_YEAR || isFine(time.get(NANO_OF_SECOND))
                    ? null
                    : new Time(Duration.between(Epoch.CONTINUOUS.start(), time), time, format);
        }

        /** Returns a time of day, or null if a cell cannot hold it. */
        public static @Nullable Time of(LocalTime time) {
            return isFine(time.get(NANO_OF_SECOND))
                    ? null
                    : new Time(Duration.ofNanos(time.toNanoOfDay()), null, Formats.time(time.get(NANO_OF_SECOND) != 0));
        }

        /** Returns a duration, or null if a cell cannot hold it. */
        public static @Nullable Time of(Duration length) {
            return length.isNegative() || length.compareTo(LONGEST) > 0 || isFine(length.toNanosPart())
                    ? null
                    : new Time(length, null, Formats.elapsed(length.toNanosPart() != 0));
        }

        private static boolean isFine(int nanos) {
            return nanos % 1_000_000 != 0;
        }

        /** Returns whether the format says that the time is in UTC. */
        public boolean isUtc() {
            var unit = format.unit();
            return unit != null && (unit.endsWith("UTC") || unit.equals("TZ"));
        }
    }
}
