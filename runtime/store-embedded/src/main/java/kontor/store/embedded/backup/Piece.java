package kontor.store.embedded.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Compressed bytes with the hash of the piece before them. An item of a backup is a sequence of pieces, so items are merged by joining them.
 * In the log a piece holds the {@link Change}s from {@link #first} to {@link #last}; in a base these are its own number and the last one.
 */
record Piece(Envelope envelope) {
    private static final int FIRST = 8;
    private static final int LAST = 16;
    private static final int LENGTH = 24;
    private static final int PREVIOUS = 28;
    private static final int HEADER = PREVIOUS + Envelope.HASH;

    static Piece of(long timelineId, long first, long last, String previous, ByteBuffer content) {
        var body = new ByteArrayOutputStream();
        body.writeBytes(ByteBuffer.allocate(HEADER)
                .putLong(timelineId)
                .putLong(first)
                .putLong(last)
                .putInt(content.remaining())
                .put(HexFormat.of().parseHex(previous))
                .array());
        try (var deflater = new Deflater(Deflater.BEST_SPEED)) {
            deflater.setInput(content.duplicate());
            deflater.finish();
            var chunk = new byte[16 * 1024];
            while (!deflater.finished()) {
                body.write(chunk, 0, deflater.deflate(chunk));
            }
        }
        return new Piece(Envelope.around(body.toByteArray()));
    }

    /** Returns the beginning of a chain. */
    static String seed(String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        return HexFormat.of().formatHex(Envelope.sha256(bytes, bytes.length));
    }

    /** Reads the next piece of an item in a timeline, or returns null at its end. */
    static @Nullable Piece read(InputStream in, String item, long timelineId) throws IOException {
        var envelope = Envelope.read(in, item);
        if (envelope == null) {
            return null;
        }
        if (envelope.body().remaining() < HEADER || envelope.body().getLong(0) != timelineId) {
            throw Damage.altered(item, "it belongs elsewhere");
        }
        return new Piece(envelope);
    }

    long first() {
        return envelope.body().getLong(FIRST);
    }

    long last() {
        return envelope.body().getLong(LAST);
    }

    String previous() {
        var hash = new byte[Envelope.HASH];
        envelope.body().get(PREVIOUS, hash);
        return HexFormat.of().formatHex(hash);
    }

    String hash() {
        return HexFormat.of().formatHex(envelope.hash());
    }

    byte[] bytes() {
        return envelope.bytes();
    }

    ByteBuffer content(String item) {
        var body = envelope.body();
        var content = ByteBuffer.allocate(body.getInt(LENGTH));
        try (var inflater = new Inflater()) {
            inflater.setInput(body.position(HEADER));
            while (content.hasRemaining()) {
                if (inflater.inflate(content) == 0) {
                    throw Damage.cut(item);
                }
            }
            return content.flip();
        } catch (DataFormatException e) {
            throw Damage.altered(item, "it cannot be decompressed: " + e.getMessage());
        }
    }
}
