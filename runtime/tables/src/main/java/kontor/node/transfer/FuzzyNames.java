package kontor.node.transfer;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Compares names regardless of case, spaces, hyphens, dots and accents. */
final class FuzzyNames {
    private static final Pattern OTHERS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");

    private FuzzyNames() {}

    /** Normalizes a name, reducing umlauts to their base letter: {@code Größe} becomes {@code grosse}. */
    static String plain(String name) {
        var letters = Normalizer.normalize(name.toLowerCase(Locale.ROOT).replace("ß", "ss"), Normalizer.Form.NFKD);
        return OTHERS.matcher(ACCENTS.matcher(letters).replaceAll("")).replaceAll("");
    }

    /** Normalizes a name, spelling umlauts with two letters: {@code Größe} becomes {@code groesse}. */
    static String spelledOut(String name) {
        var composed = Normalizer.normalize(name.toLowerCase(Locale.ROOT), Normalizer.Form.NFC);
        return plain(composed.replace("ä", "ae").replace("ö", "oe").replace("ü", "ue"));
    }

    /** Returns whether two names are equal after normalization. */
    static boolean match(String one, String other) {
        var plain = plain(one);
        return !plain.isEmpty()
                && (plain.equals(plain(other))
                        || spelledOut(one).equals(plain(other))
                        || plain.equals(spelledOut(other)));
    }
}
