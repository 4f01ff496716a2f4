package kontor.ingress;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import kontor.sdk.KontorException;

/** The text of header values: they are bytes, which clients write in UTF-8 or, as HTTP once said, in Latin-1. */
final class HeaderText {
    private static final char LATIN_1 = 0xff;
    private static final char REPLACEMENT = '\uFFFD';

    private HeaderText() {}

    /** The text of a value that has one character for each of its bytes. */
    static String of(String value) {
        boolean ascii = true;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c > LATIN_1) {
                // HTTP/2 has decoded it.
                return value;
            }
            ascii &= c < 0x80;
        }
        return ascii ? value : decoded(value);
    }

    private static String decoded(String value) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(value.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            return value;
        }
    }

    /** Refuses (KON-1440) a value of which characters were lost on the way: others would look the same. */
    static String requireIntact(String name, String value) {
        if (value.indexOf(REPLACEMENT) >= 0) {
            throw new KontorException(
                    "KON-1440",
                    "the header " + name + " has characters outside ASCII that did not arrive: '" + value
                            + "'; send it in ASCII, or in UTF-8 over HTTP/1.1");
        }
        return value;
    }
}
