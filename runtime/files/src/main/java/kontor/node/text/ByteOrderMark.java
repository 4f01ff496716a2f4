package kontor.node.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The byte-order mark at the start of a text.
 *
 * @param charset the encoding that it indicates
 * @param length its length in bytes
 */
record ByteOrderMark(Charset charset, int length) {
    /** The share of characters below 256 above which alternating zero bytes are no coincidence. */
    private static final double MOSTLY = 0.15;

    /** Returns the mark that a text begins with, or null. */
    static @Nullable ByteOrderMark of(byte[] start) {
        if (begins(start, 0xef, 0xbb, 0xbf)) {
            return new ByteOrderMark(StandardCharsets.UTF_8, 3);
        }
        // The UTF-16LE mark is a prefix of this one.
        if (begins(start, 0xff, 0xfe, 0, 0)) {
            return new ByteOrderMark(StandardCharsets.UTF_32LE, 4);
        }
        if (begins(start, 0, 0, 0xfe, 0xff)) {
            return new ByteOrderMark(StandardCharsets.UTF_32BE, 4);
        }
        if (begins(start, 0xff, 0xfe)) {
            return new ByteOrderMark(StandardCharsets.UTF_16LE, 2);
        }
        return begins(start, 0xfe, 0xff) ? new ByteOrderMark(StandardCharsets.UTF_16BE, 2) : null;
    }

    private static boolean begins(byte[] start, int... mark) {
        if (start.length < mark.length) {
            return false;
        }
        for (int i = 0; i < mark.length; i++) {
            if ((start[i] & 0xff) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    /** Detects UTF-16 without a mark by the zero byte in each Latin character. Returns null for anything else. */
    static @Nullable Charset unmarked(byte[] start) {
        int pairs = start.length / 2;
        int[] zeros = new int[2];
        for (int i = 0; i < pairs * 2; i++) {
            zeros[i % 2] += start[i] == 0 ? 1 : 0;
        }
        if (zeros[1] > pairs * MOSTLY && zeros[0] * 8 < zeros[1]) {
            return StandardCharsets.UTF_16LE;
        }
        return zeros[0] > pairs * MOSTLY && zeros[1] * 8 < zeros[0] ? StandardCharsets.UTF_16BE : null;
    }

    /** Returns whether a text in the given encoding may begin with this mark. */
    boolean isFor(Charset given) {
        // "UTF-16" and "UTF-32" leave the byte order to the mark.
        return charset.name().toUpperCase(Locale.ROOT).startsWith(given.name().toUpperCase(Locale.ROOT));
    }
}
