package kontor.store.packed;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Compresses one value at a time with zlib. Bytes that also occur in its <em>base</em>, a value that is stored elsewhere and never changes, become
 * references to it. zlib's checksums cover the value and the base, so a base that was altered is noticed. One thread at a time uses an instance.
 */
public final class Deflation {
    /** A shorter value gains too little for the time that a compression takes. */
    public static final int WORTHWHILE_BYTES = 256;

    @SuppressWarnings("MutablePublicArray") // It has no element to change.
    public static final byte[] NO_BASE = {};

    private static final byte PLAIN = 0;
    private static final byte DEFLATED = 1;
    private static final int LEVEL = 4;

    private final Deflater deflater = new Deflater(LEVEL);

    /** Returns the value behind a byte that says whether it is compressed. */
    public byte[] deflate(byte[] value, byte[] base) {
        if (value.length >= WORTHWHILE_BYTES) {
            var stored = new byte[1 + value.length];
            deflater.reset();
            if (base.length > 0) {
                deflater.setDictionary(base);
            }
            deflater.setInput(value);
            deflater.finish();
            int size = deflater.deflate(stored, 1, value.length);
            if (deflater.finished()) {
                stored[0] = DEFLATED;
                return Arrays.copyOf(stored, 1 + size);
            }
        }
        return plain(value);
    }

    /** Returns the value in the same form, not compressed. */
    public static byte[] plain(byte[] value) {
        var stored = new byte[1 + value.length];
        stored[0] = PLAIN;
        System.arraycopy(value, 0, stored, 1, value.length);
        return stored;
    }

    /** Reverses {@link #deflate}. Refused with KON-3004 if the value or its base has changed. */
    public static byte[] inflate(byte[] stored, byte[] base) {
        if (stored.length == 0 || (stored[0] != PLAIN && stored[0] != DEFLATED)) {
            throw Unpacker.damaged("its form is unknown");
        }
        if (stored[0] == PLAIN) {
            return Arrays.copyOfRange(stored, 1, stored.length);
        }
        try (var inflater = new Inflater()) {
            inflater.setInput(stored, 1, stored.length - 1);
            return drain(inflater, base, 4 * stored.length);
        } catch (DataFormatException e) {
            throw Unpacker.damaged("it is altered (" + e.getMessage() + ")");
        }
    }

    private static byte[] drain(Inflater inflater, byte[] base, int expected) throws DataFormatException {
        var value = new ByteArrayOutputStream(expected);
        var piece = new byte[expected];
        while (!inflater.finished()) {
            int size = inflater.inflate(piece);
            value.write(piece, 0, size);
            if (inflater.needsDictionary()) {
                setBase(inflater, base);
            } else if (size == 0 && !inflater.finished()) {
                throw Unpacker.damaged("it is cut short");
            }
        }
        return value.toByteArray();
    }

    private static void setBase(Inflater inflater, byte[] base) {
        try {
            inflater.setDictionary(base);
        } catch (IllegalArgumentException _) {
            throw Unpacker.damaged("the message or event that holds a part of it is altered or missing");
        }
    }
}
