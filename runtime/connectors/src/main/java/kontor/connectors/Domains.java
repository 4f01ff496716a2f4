package kontor.connectors;

import com.ibm.icu.text.IDNA;
import java.util.Locale;

/**
 * Converts host names to the form used in DNS. The JDK's {@code java.net.IDN} follows IDNA 2003, which maps {@code straße.de} to
 * {@code strasse.de}: a different domain with a different owner.
 */
public final class Domains {
    private static final int RULES = IDNA.NONTRANSITIONAL_TO_ASCII | IDNA.CHECK_BIDI | IDNA.CHECK_CONTEXTJ;

    private Domains() {}

    // Loaded lazily: the rules take a tenth of a second to load, and few nodes need them.
    private static final class Holder {
        private static final IDNA IDNA_2008 = IDNA.getUTS46Instance(RULES);
    }

    /** Whether all characters are ASCII. */
    static boolean isAscii(String text) {
        return text.chars().allMatch(character -> character < 128);
    }

    /**
     * Returns the domain in ASCII: {@code xn--mller-kva.example} for {@code müller.example}.
     *
     * @throws IllegalArgumentException if it is not a valid domain; the message says why
     */
    public static String toAscii(String domain) {
        if (isAscii(domain)) {
            return domain;
        }
        var ascii = new StringBuilder();
        var info = new IDNA.Info();
        Holder.IDNA_2008.nameToASCII(domain, ascii, info);
        if (info.hasErrors()) {
            throw new IllegalArgumentException("'" + domain + "' cannot be the name of a domain: "
                    + info.getErrors().toString().toLowerCase(Locale.ROOT));
        }
        return ascii.toString();
    }
}
