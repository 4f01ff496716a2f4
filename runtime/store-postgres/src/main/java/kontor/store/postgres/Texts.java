package kontor.store.postgres;

/**
 * Any Java string as PostgreSQL's {@code text}, which can hold neither U+0000 nor half a surrogate pair. Those, and the four characters
 * that the escapes are made of, become a lead and binary digits. Under the collation "C", escaped texts are ordered as their code points
 * are, and one contains another only if the originals do. All other text is stored as it is.
 */
final class Texts {
    private static final char LOW_LEAD = 1;
    private static final char ZERO = 2;
    private static final char ONE = 3;
    static final char HIGH_LEAD = Character.MIN_SURROGATE - 1;
    private static final int LOW_DIGITS = 2;
    private static final int HIGH_DIGITS = 12;

    private Texts() {}

    static String escape(String text) {
        if (isPlain(text)) {
            return text;
        }
        var escaped = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(point -> {
            if (point <= ONE) {
                digits(escaped.append(LOW_LEAD), point, LOW_DIGITS);
            } else if (point >= HIGH_LEAD && point <= Character.MAX_SURROGATE) {
                digits(escaped.append(HIGH_LEAD), point - HIGH_LEAD, HIGH_DIGITS);
            } else {
                escaped.appendCodePoint(point);
            }
        });
        return escaped.toString();
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char one = text.charAt(i);
            if (one <= ONE || (one >= HIGH_LEAD && one <= Character.MAX_SURROGATE)) {
                return false;
            }
        }
        return true;
    }

    private static void digits(StringBuilder escaped, int number, int digits) {
        for (int bit = digits - 1; bit >= 0; bit--) {
            escaped.append((number >> bit & 1) == 0 ? ZERO : ONE);
        }
    }

    static String unescape(String escaped) {
        if (escaped.indexOf(LOW_LEAD) < 0 && escaped.indexOf(HIGH_LEAD) < 0) {
            return escaped;
        }
        var text = new StringBuilder(escaped.length());
        int at = 0;
        while (at < escaped.length()) {
            char one = escaped.charAt(at++);
            int digits = one == LOW_LEAD ? LOW_DIGITS : one == HIGH_LEAD ? HIGH_DIGITS : 0;
            int number = 0;
            for (int i = 0; i < digits; i++) {
                number = number << 1 | (escaped.charAt(at++) - ZERO);
            }
            text.append((char) (one == LOW_LEAD ? number : one + number));
        }
        return text.toString();
    }
}
