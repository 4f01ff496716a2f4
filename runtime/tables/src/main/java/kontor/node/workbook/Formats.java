package kontor.node.workbook;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The formats of written cells. They show every digit, and dates that read alike in every country. */
final class Formats {
    static final String TEXT = "@";

    private static final Map<String, NumberFormat> PARSED = new ConcurrentHashMap<>();

    static final NumberFormat DATE = of("yyyy\\-mm\\-dd");

    private Formats() {}

    static NumberFormat withDecimals(int count) {
        return of(count == 0 ? "0" : "0." + "0".repeat(count));
    }

    static NumberFormat dateAndTime(boolean millis, boolean utc) {
        return of(DATE.code() + "\\ " + time(millis).code() + (utc ? "\" UTC\"" : ""));
    }

    static NumberFormat time(boolean millis) {
        return of(millis ? "hh:mm:ss.000" : "hh:mm:ss");
    }

    static NumberFormat elapsed(boolean millis) {
        return of(millis ? "[h]:mm:ss.000" : "[h]:mm:ss");
    }

    private static NumberFormat of(String code) {
        return PARSED.computeIfAbsent(code, NumberFormat::of);
    }
}
