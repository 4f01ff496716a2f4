package kontor.ingress.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Decodes header values. Clients send them in UTF-8 or, as HTTP once specified, in Latin-1. */
public final class HeaderText {
    private static final char LATIN_1 = 0xff;
    private static final char REPLACEMENT = '\uFFFD';

    private HeaderText() {}

    /** Decodes a value that has one character for each byte. */
    public static String of(String value) {
        boolean ascii = true;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c > LATIN_1) {
                // HTTP/2 has already decoded it.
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

    /** Refuses (KON-1440) a value that has lost characters in transit, because different values would look the same. */
    public static String requireIntact(String name, String value) {
        if (value.indexOf(REPLACEMENT) >= 0) {
            throw new KontorException(
                    Code.GARBLED_HEADER,
                    "the header " + name + " has characters outside ASCII that did not arrive: '" + value
                            + "'; send it in ASCII, or in UTF-8 over HTTP/1.1");
        }
        return value;
    }
}
