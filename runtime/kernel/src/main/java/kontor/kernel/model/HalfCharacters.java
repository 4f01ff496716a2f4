package kontor.kernel.model;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds unpaired surrogates: halves of characters above U+FFFF, such as emojis. Truncating a text by UTF-16 units can
 * leave one at its end. They have no UTF-8 encoding, so no store could keep them.
 */
public final class HalfCharacters {
    private static final char REPLACEMENT = '\uFFFD';

    private HalfCharacters() {}

    /** Returns whether a text contains an unpaired surrogate. */
    public static boolean in(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isHalf(text, i)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHalf(String text, int at) {
        char c = text.charAt(at);
        if (!Character.isSurrogate(c)) {
            return false;
        }
        return Character.isHighSurrogate(c)
                ? at + 1 == text.length() || !Character.isLowSurrogate(text.charAt(at + 1))
                : at == 0 || !Character.isHighSurrogate(text.charAt(at - 1));
    }

    /** Replaces each unpaired surrogate with U+FFFD. */
    static String replaced(String text) {
        if (!in(text)) {
            return text;
        }
        var whole = new StringBuilder(text);
        for (int i = 0; i < text.length(); i++) {
            if (isHalf(text, i)) {
                whole.setCharAt(i, REPLACEMENT);
            }
        }
        return whole.toString();
    }

    /**
     * Returns a JSON pointer to the first string or member name with an unpaired surrogate, or null if there is none.
     */
    static @Nullable String place(JsonMapper mapper, byte[] utf8) {
        if (!mayHave(utf8)) {
            return null;
        }
        try (JsonParser parser = mapper.createParser(utf8)) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                var isText = token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME;
                if (isText && in(parser.getText())) {
                    return parser.getParsingContext().pathAsPointer().toString();
                }
            }
            return null;
        } catch (IOException e) {
            // The caller's own parse reports the syntax error.
            return null;
        }
    }

    // A surrogate appears as an escape (\\ud83c), or as bytes that are invalid UTF-8 but are often accepted as UTF-8.
    private static boolean mayHave(byte[] utf8) {
        for (int i = 0; i < utf8.length; i++) {
            var escaped = utf8[i] == '\\'
                    && i + 2 < utf8.length
                    && utf8[i + 1] == 'u'
                    && (utf8[i + 2] == 'd' || utf8[i + 2] == 'D');
            if (escaped || utf8[i] == (byte) 0xed) {
                return true;
            }
        }
        return false;
    }
}
