package kontor.store.embedded.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The frame around everything in a backup: a magic number, the format, a length, the body, and the SHA-256 of all these. It is the same in
 * every format, so that a newer format is told from damage.
 */
final class Envelope {
    static final int FORMAT = 1;
    static final int HASH = 32;
    private static final int MAGIC = 0x4B424B50;
    private static final int HEADER = 12;

    private final byte[] bytes;

    private Envelope(byte[] bytes) {
        this.bytes = bytes;
    }

    static Envelope around(byte[] body) {
        return around(body, FORMAT);
    }

    static Envelope around(byte[] body, int format) {
        var all = ByteBuffer.allocate(HEADER + body.length + HASH)
                .putInt(MAGIC)
                .putInt(format)
                .putInt(body.length)
                .put(body);
        return new Envelope(all.put(sha256(all.array(), all.position())).array());
    }

    /** Reads the next envelope of an item, or returns null at its end. */
    static @Nullable Envelope read(InputStream in, String item) throws IOException {
        var header = ByteBuffer.wrap(in.readNBytes(HEADER));
        if (header.limit() == 0) {
            return null;
        }
        if (header.limit() < HEADER) {
            throw Damage.cut(item);
        }
        int length = header.getInt(8);
        if (header.getInt(0) != MAGIC || length < 0 || length > Integer.MAX_VALUE / 2) {
            throw Damage.altered(item, "a header is invalid");
        }
        var rest = in.readNBytes(length + HASH);
        if (rest.length < length + HASH) {
            throw Damage.cut(item);
        }
        var envelope = new Envelope(
                ByteBuffer.allocate(HEADER + rest.length).put(header).put(rest).array());
        if (!Arrays.equals(envelope.hash(), sha256(envelope.bytes, HEADER + length))) {
            throw Damage.altered(item, "its checksum does not match");
        }
        if (header.getInt(4) > FORMAT) {
            throw new KontorException(
                    Code.NEWER_FORMAT,
                    "the backup's " + item + " is in format " + header.getInt(4) + "; this version reads formats up to "
                            + FORMAT + ". Run the version that wrote it, or a newer one");
        }
        return envelope;
    }

    static byte[] sha256(byte[] bytes, int length) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes, 0, length);
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    byte[] bytes() {
        return bytes;
    }

    ByteBuffer body() {
        return ByteBuffer.wrap(bytes).slice(HEADER, bytes.length - HEADER - HASH);
    }

    byte[] hash() {
        return Arrays.copyOfRange(bytes, bytes.length - HASH, bytes.length);
    }
}
