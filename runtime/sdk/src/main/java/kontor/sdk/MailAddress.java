package kontor.sdk;

import java.text.Normalizer;
import java.util.Locale;

/**
 * Normalizes mail addresses as people type and paste them. {@code Ada@Example.com} with a trailing space reaches the
 * same person as {@code ada@example.com}. Use {@link #key} for an id, and {@link #clean} for a field that keeps the
 * address as it was written.
 */
public final class MailAddress {
    private MailAddress() {}

    /** Returns the address without surrounding spaces and invisible characters, with its accents normalized (NFC). */
    public static String clean(String address) {
        if (isVisibleAscii(address)) {
            return address;
        }
        var visible = Normalizer.normalize(address, Normalizer.Form.NFC)
                .codePoints()
                .filter(c -> Character.getType(c) != Character.FORMAT && !Character.isISOControl(c))
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append);
        int from = 0;
        int to = visible.length();
        while (from < to && Character.isSpaceChar(visible.charAt(from))) {
            from++;
        }
        while (from < to && Character.isSpaceChar(visible.charAt(to - 1))) {
            to--;
        }
        return visible.substring(from, to);
    }

    private static boolean isVisibleAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) <= ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    /** Returns the form that all spellings of an address share: the clean address in lower case. */
    public static String key(String address) {
        return clean(address).toLowerCase(Locale.ROOT);
    }

    /** Returns whether a string looks like an address: one {@code @} with something on both sides, and no spaces. */
    public static boolean isOne(String text) {
        int at = text.indexOf('@');
        if (at < 1) {
            return false;
        }
        var clean = clean(text);
        int place = clean.indexOf('@');
        return place > 0
                && place < clean.length() - 1
                && clean.indexOf('@', place + 1) < 0
                && clean.chars().noneMatch(Character::isSpaceChar);
    }
}
