package kontor.ingress.server;

import io.helidon.webserver.CloseConnectionException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Buffers the first bytes of a connection, as far as is needed to detect its protocol. */
final class FirstBytes {
    private static final String LINE = "\n";
    private static final String HEAD = "\r\n\r\n";

    private final Supplier<byte @Nullable []> source;
    private final int maxBytes;
    private byte[] bytes = {};

    FirstBytes(Supplier<byte @Nullable []> source, int maxBytes) {
        this.source = source;
        this.maxBytes = maxBytes;
    }

    /** Returns the first line without its terminator, or all bytes read if it does not end within the limit. */
    String line() {
        return until(LINE).stripTrailing();
    }

    /** Reads up to the first empty line, and returns all bytes read, including any after it. */
    byte[] untilEmptyLine() {
        var _ = until(HEAD);
        return bytes;
    }

    /** All bytes read so far. */
    byte[] bytes() {
        return bytes;
    }

    private String until(String end) {
        var text = text();
        int at = text.indexOf(end);
        while (at < 0 && bytes.length <= maxBytes) {
            readMore();
            text = text();
            at = text.indexOf(end);
        }
        return at < 0 ? text : text.substring(0, at);
    }

    private void readMore() {
        var next = source.get();
        if (next == null) {
            throw new CloseConnectionException("the client closed the connection before it had sent a request");
        }
        var all = Arrays.copyOf(bytes, bytes.length + next.length);
        System.arraycopy(next, 0, all, bytes.length, next.length);
        bytes = all;
    }

    private String text() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
