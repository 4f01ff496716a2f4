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
 * @param encoding the encoding of the content
 * @param content the bytes in that encoding
 */
public record RawBody(Encoding encoding, String content) {
    /** Exceeds any request that a node accepts, and keeps forged content from exhausting the memory. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    /** The ways in which the content can represent the bytes. */
    public enum Encoding {
        /** The content is the bytes, decoded as UTF-8. */
        TEXT,
        /** Base64, for bytes that are not valid UTF-8. */
        BASE64,
        /** Gzip and then Base64, for a body that would otherwise not fit in its message. */
        GZIP,
        /** The content is the id of a {@link StoredFile}, for a body that is larger than a message may be. */
        FILE
    }

    /** Wraps the bytes as text if they are valid UTF-8, and in Base64 otherwise. */
    public static RawBody of(byte[] bytes) {
        try {
            var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return new RawBody(Encoding.TEXT, text.toString());
        } catch (CharacterCodingException e) {
            return new RawBody(Encoding.BASE64, Base64.getEncoder().encodeToString(bytes));
        }
    }

    /** Wraps the bytes in compressed form. */
    public static RawBody compressed(byte[] bytes) {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new RawBody(Encoding.GZIP, Base64.getEncoder().encodeToString(packed.toByteArray()));
    }

    /** Returns the bytes as they were received. */
    public byte[] bytes() {
        return switch (encoding) {
            case TEXT -> content.getBytes(StandardCharsets.UTF_8);
            case BASE64 -> Base64.getDecoder().decode(content);
            case GZIP -> unpacked(Base64.getDecoder().decode(content));
            case FILE -> new StoredFile(content).bytes();
        };
    }

    /** Returns the bytes as a file: the one in which they have arrived, or else a new one with this name and type. */
    public StoredFile file(String name, String type) {
        return encoding == Encoding.FILE ? new StoredFile(content) : StoredFile.create(name, type, bytes());
    }

    /** Returns the bytes, decoded as UTF-8. */
    public String text() {
        return encoding == Encoding.TEXT ? content : new String(bytes(), StandardCharsets.UTF_8);
    }

    private static byte[] unpacked(byte[] packed) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return in.readNBytes(MAX_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
