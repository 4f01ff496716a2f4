package kontor.harness.workload;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import kontor.harness.system.BenchException;

/** An open live query, which reports the field {@code touched} of the first row of each result. */
final class LiveReader implements AutoCloseable {
    private static final Pattern TOUCHED = Pattern.compile("\"touched\":(\\d+)");

    private final Socket socket;
    private volatile long touched = -1;

    /** Opens it. HTTP/1.0 has no chunks, which could divide a line. */
    LiveReader(InetSocketAddress node, String path, String key, LongConsumer onIncrement) {
        try {
            socket = new Socket(node.getAddress(), node.getPort());
            var request = "GET " + path
                    + " HTTP/1.0\r\nHost: localhost\r\nAccept: text/event-stream\r\nAuthorization: Bearer " + key
                    + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            var status = String.valueOf(lines.readLine());
            if (!status.contains(" 200")) {
                throw BenchException.failed("a live query was answered " + status);
            }
            Thread.startVirtualThread(() -> read(lines, onIncrement));
        } catch (IOException e) {
            throw BenchException.failed("a live query could not be opened", e);
        }
    }

    private void read(BufferedReader lines, LongConsumer onIncrement) {
        try {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var found = TOUCHED.matcher(line);
                if (found.find()) {
                    long now = Long.parseLong(found.group(1));
                    for (long each = touched < 0 ? now : touched; each < now; each++) {
                        onIncrement.accept(each);
                    }
                    touched = now;
                }
            }
        } catch (IOException _) {
            // It is closed. A stream that ends early fails the check of the workload.
        }
    }

    /** Returns the newest value, or -1 before the first result. */
    long touched() {
        return touched;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
