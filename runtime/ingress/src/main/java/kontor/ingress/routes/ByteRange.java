package kontor.ingress.routes;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A part of a file. Its length is 0 if it lies beyond the end. */
record ByteRange(long start, long length) {
    private static final Pattern ONE = Pattern.compile("(?i)bytes\\s*=\\s*(\\d*)\\s*-\\s*(\\d*)");
    private static final int BUFFER_BYTES = 16 * 1024;

    /** Reads a {@code Range} header. Returns null for none, for several ranges and for a malformed one, which RFC 9110 lets a server ignore. */
    static @Nullable ByteRange parse(@Nullable String header, long size) {
        var range = ONE.matcher(header == null ? "" : header.strip());
        if (!range.matches() || (range.group(1).isEmpty() && range.group(2).isEmpty()) || size == 0) {
            return null;
        }
        if (range.group(1).isEmpty()) {
            long length = atMost(range.group(2), size);
            return new ByteRange(size - length, length);
        }
        if (!range.group(2).isEmpty() && new BigInteger(range.group(2)).compareTo(new BigInteger(range.group(1))) < 0) {
            return null;
        }
        long start = atMost(range.group(1), size);
        long last = range.group(2).isEmpty() ? size - 1 : atMost(range.group(2), size - 1);
        return new ByteRange(start, last + 1 - start);
    }

    private static long atMost(String digits, long limit) {
        return new BigInteger(digits).min(BigInteger.valueOf(limit)).longValue();
    }

    /** Copies this part. The bytes before it are read rather than skipped, because the content is decrypted and checked in order. */
    void copy(InputStream content, OutputStream out) throws IOException {
        transfer(content, OutputStream.nullOutputStream(), start);
        transfer(content, out, length);
    }

    private static void transfer(InputStream content, OutputStream out, long count) throws IOException {
        var buffer = new byte[BUFFER_BYTES];
        for (long left = count; left > 0; ) {
            int read = content.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (read < 0) {
                throw new EOFException("the file ends " + left + " bytes early");
            }
            out.write(buffer, 0, read);
            left -= read;
        }
    }
}
