package kontor.kernel.text;

import java.time.Instant;
import java.time.LocalDate;

/**
 * A faster {@link Instant#toString} that avoids its formatter. The hashes of events and traces include the text of a
 * time.
 */
public final class InstantText {
    private static final int DAY = 86_400;

    private InstantText() {}

    /** The same text as {@code instant.toString()}. */
    public static String of(Instant instant) {
        long seconds = instant.getEpochSecond();
        // From 1970 to the year 8307, where a year has four digits and no sign.
        if (seconds < 0 || seconds > 200_000_000_000L) {
            return instant.toString();
        }
        var date = LocalDate.ofEpochDay(seconds / DAY);
        int time = (int) (seconds % DAY);
        var text = "0000-00-00T00:00:00.000000000Z".toCharArray();
        put(text, 3, date.getYear());
        put(text, 6, date.getMonthValue());
        put(text, 9, date.getDayOfMonth());
        put(text, 12, time / 3600);
        put(text, 15, time / 60 % 60);
        put(text, 18, time % 60);
        int nanos = instant.getNano();
        put(text, 28, nanos);
        int end = nanos == 0 ? 19 : nanos % 1_000_000 == 0 ? 23 : nanos % 1_000 == 0 ? 26 : 29;
        text[end] = 'Z';
        return new String(text, 0, end + 1);
    }

    /** Writes a number whose last digit is at this index. */
    private static void put(char[] text, int last, int number) {
        for (int i = last, left = number; left > 0; i--, left /= 10) {
            text[i] = (char) ('0' + left % 10);
        }
    }
}
