package kontor.ingress;

import io.helidon.webserver.CloseConnectionException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The first bytes of a connection, read as far as is needed to know what they are. */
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

    /** The first line without its end; as much as may be read where it does not end. */
    String line() {
        return until(LINE).stripTrailing();
    }

    /** Everything up to the first empty line, and what came with it. */
    byte[] untilEmptyLine() {
        var _ = until(HEAD);
        return bytes;
    }

    /** What has been read. */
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
            throw new CloseConnectionException("the client ended the connection before it had asked anything");
        }
        var all = Arrays.copyOf(bytes, bytes.length + next.length);
        System.arraycopy(next, 0, all, bytes.length, next.length);
        bytes = all;
    }

    private String text() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
