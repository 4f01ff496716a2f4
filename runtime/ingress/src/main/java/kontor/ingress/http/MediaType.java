package kontor.ingress.http;

import io.helidon.http.HeaderNames;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import kontor.sdk.KontorException;
import kontor.sdk.RawBody;
import kontor.sdk.spi.Code;

/**
 * The media type of a request's body.
 *
 * @param type the type in lower case, empty when none is given
 * @param charset the charset in lower case, {@code utf-8} when none is given
 */
public record MediaType(String type, String charset) {
    /** The type of one CloudEvent as a JSON object. */
    public static final String STRUCTURED = "application/cloudevents+json";
    /** The type of a list of CloudEvents. */
    public static final String BATCH = "application/cloudevents-batch+json";

    public static MediaType of(Call call) {
        var given = call.header(HeaderNames.CONTENT_TYPE);
        return parse(given == null ? "" : given);
    }

    public static MediaType parse(String header) {
        // The common case needs no parsing.
        if (header.equals(Reply.JSON)) {
            return new MediaType(header, "utf-8");
        }
        var parts = header.toLowerCase(Locale.ROOT).split(";", -1);
        var charset = "utf-8";
        for (int i = 1; i < parts.length; i++) {
            var part = parts[i].strip();
            if (part.startsWith("charset=")) {
                charset = part.substring("charset=".length()).replaceAll("[\"' ]", "");
            }
        }
        return new MediaType(parts[0].strip(), charset);
    }

    /** Whether a body of this type is JSON. A body without a type counts as JSON. */
    public boolean isJson() {
        return type.isEmpty() || type.equals(Reply.JSON) || type.endsWith("+json");
    }

    /** Whether both the type and the bytes indicate a binary body. */
    public boolean isBinary(byte[] body) {
        return !isText() && RawBody.of(body).encoding() != RawBody.Encoding.TEXT;
    }

    /** Whether the type alone says that the body is text. */
    public boolean isText() {
        return isJson()
                || !charset.equals("utf-8")
                || type.startsWith("text/")
                || type.endsWith("xml")
                || type.endsWith("urlencoded");
    }

    /** Refuses (KON-1415) any type other than JSON. */
    public void requireJson() {
        if (!isJson()) {
            throw new KontorException(
                    Code.UNSUPPORTED_MEDIA_TYPE, "the Content-Type is " + type + "; expected application/json");
        }
    }

    /**
     * Converts the body to UTF-8. Refused if the charset is unknown (KON-1415) or the body is not valid in it (KON-1400
     * for JSON).
     */
    public byte[] utf8(byte[] body) {
        var given = javaCharset();
        if (given.equals(StandardCharsets.US_ASCII) || body.length == 0) {
            given = StandardCharsets.UTF_8;
        }
        try {
            var decoded = given.newDecoder().decode(ByteBuffer.wrap(body));
            if (given.equals(StandardCharsets.UTF_8)) {
                return body;
            }
            var text = decoded.toString().replaceFirst("^\uFEFF", "");
            // JSON always begins with an ASCII character, so any other means that the header names the wrong charset.
            if (isJson() && text.strip().chars().limit(1).anyMatch(first -> first > 0x7f)) {
                throw new KontorException(
                        Code.UNSUPPORTED_MEDIA_TYPE,
                        "the body is not in " + given + ", as its Content-Type says; expected utf-8");
            }
            return text.getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            throw new KontorException(
                    isJson() ? Code.MALFORMED_REQUEST : Code.UNSUPPORTED_MEDIA_TYPE,
                    "the body is not in " + given + "; send it in UTF-8, or name its charset, as in"
                            + " Content-Type: application/json; charset=windows-1252",
                    e);
        }
    }

    private Charset javaCharset() {
        try {
            return Charset.forName(charset);
        } catch (IllegalArgumentException e) {
            throw new KontorException(
                    Code.UNSUPPORTED_MEDIA_TYPE, "the charset '" + charset + "' is unknown; expected utf-8", e);
        }
    }
}
