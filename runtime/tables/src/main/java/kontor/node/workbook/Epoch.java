package kontor.node.workbook;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/** The ways in which workbooks count days. The first two agree from March 1900 on. */
enum Epoch {
    /** Day 1 is 1 January 1900, and day 60 is a 29 February that never was. */
    FROM_1900,
    /** LibreOffice counts without that day, and backwards too. */
    CONTINUOUS,
    FROM_1904;

    private static final int LEAP_DAY = 60;

    /** LibreOffice shows earlier days in the Julian calendar. */
    private static final int FIRST_YEAR = 1583;

    private static final int LAST_YEAR = 9999;

    LocalDateTime start() {
        return (this == FROM_1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30)).atStartOfDay();
    }

    /** Returns the date at this distance from the epoch, or null if the calendar has none. */
    @Nullable
    LocalDateTime after(Duration length) {
        long day = length.toDays();
        if (this == FROM_1900 && day <= LEAP_DAY) {
            return day < 1 || day == LEAP_DAY ? null : start().plus(length).plusDays(1);
        }
        var date = start().plus(length);
        return date.getYear() < FIRST_YEAR || date.getYear() > LAST_YEAR ? null : date;
    }
}
