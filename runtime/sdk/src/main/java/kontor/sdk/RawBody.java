package kontor.sdk;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The exact bytes of a request's body, in a form that JSON can carry.
 *
 * @param encoding how the content stands for the bytes
 * @param content the bytes in that encoding
 */
public record RawBody(Encoding encoding, String content) {
    /** More than any request that a node accepts, so that made-up content cannot fill the memory. */
    private static final int MOST_BYTES = 4 * 1024 * 1024;

    /** How the content stands for the bytes. */
    public enum Encoding {
        /** The bytes are this text in UTF-8. */
        TEXT,
        /** Base64, for bytes that are not UTF-8. */
        BASE64,
        /** Base64 of gzip, for a body that would not fit its message otherwise. */
        GZIP
    }

    /** The bytes as text where they are UTF-8, else in Base64. */
    public static RawBody of(byte[] bytes) {
        try {
            var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return new RawBody(Encoding.TEXT, text.toString());
        } catch (CharacterCodingException e) {
            return new RawBody(Encoding.BASE64, Base64.getEncoder().encodeToString(bytes));
        }
    }

    /** The bytes, compressed. */
    public static RawBody compressed(byte[] bytes) {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new RawBody(Encoding.GZIP, Base64.getEncoder().encodeToString(packed.toByteArray()));
    }

    /** The bytes as they came. */
    public byte[] bytes() {
        return switch (encoding) {
            case TEXT -> content.getBytes(StandardCharsets.UTF_8);
            case BASE64 -> Base64.getDecoder().decode(content);
            case GZIP -> unpacked(Base64.getDecoder().decode(content));
        };
    }

    /** The bytes read as UTF-8. */
    public String text() {
        return encoding == Encoding.TEXT ? content : new String(bytes(), StandardCharsets.UTF_8);
    }

    private static byte[] unpacked(byte[] packed) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return in.readNBytes(MOST_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
