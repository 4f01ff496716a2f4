package kontor.ingress.server;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.PeerInfo;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kontor.ingress.http.Reply;

/**
 * Supports HTTP/1.0, which proxies and health checks still use, by rewriting a request to HTTP/1.1 with
 * {@code Connection: close}.
 */
final class Http10 {
    /** The end of an HTTP/1.0 request line. */
    static final String VERSION = " HTTP/1.0";

    private static final String END = "\r\n";

    private Http10() {}

    /**
     * Rewrites a request to HTTP/1.1.
     *
     * @param head the request up to the end of its headers, and any bytes read after them
     * @param local this end of the connection, for a request without a {@code Host} header
     */
    static byte[] asHttp11(byte[] head, PeerInfo local) {
        var text = new String(head, StandardCharsets.ISO_8859_1);
        int end = text.indexOf(END + END);
        if (end < 0) {
            return head;
        }
        var lines = new ArrayList<>(List.of(text.substring(0, end).split(END, -1)));
        var line = lines.removeFirst();
        lines.removeIf(header -> has(header, "connection"));
        if (lines.stream().noneMatch(header -> has(header, "host"))) {
            var host = local.host();
            lines.add("Host: " + (host.contains(":") ? "[" + host + "]" : host) + ":" + local.port());
        }
        lines.addFirst(line.substring(0, line.length() - VERSION.length()) + " HTTP/1.1");
        lines.add("Connection: close");
        return (String.join(END, lines) + text.substring(end)).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean has(String header, String name) {
        return header.toLowerCase(Locale.ROOT).startsWith(name + ":");
    }

    /** Writes the head of a response that ends when the connection closes, and returns the stream for its body. */
    static OutputStream begin(DataWriter out, Reply reply) {
        var head = new StringBuilder("HTTP/1.1 " + reply.status() + " OK" + END);
        reply.headers()
                .forEach(field -> head.append(field.name().defaultCase())
                        .append(": ")
                        .append(field.value())
                        .append(END));
        head.append("Connection: close").append(END).append(END);
        out.writeNow(BufferData.create(head.toString().getBytes(StandardCharsets.ISO_8859_1)));
        return new Body(out);
    }

    private static final class Body extends OutputStream {
        private final DataWriter out;

        Body(DataWriter out) {
            this.out = out;
        }

        @Override
        public void write(int b) {
            out.writeNow(BufferData.create(new byte[] {(byte) b}));
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            out.writeNow(BufferData.create(bytes.clone(), offset, length));
        }
    }
}
