package kontor.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Reads the messages of one event stream. A stream that is silent for too long is considered broken. */
final class EventStreamReader implements AutoCloseable {
    /** The media type of event streams. */
    static final String TYPE = "text/event-stream";

    private static final String DATA = "data:";
    private static final String ID = "id:";
    /** The node sends a heartbeat at least every 15 seconds. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(45);

    private final InputStream in;
    private final BufferedReader reader;
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("stream-watch").factory());
    private volatile long lastRead = System.nanoTime();
    private @Nullable String id;

    EventStreamReader(InputStream in) {
        this.in = in;
        this.reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        var _ = watch.scheduleWithFixedDelay(this::closeIfSilent, MAX_SILENCE.toSeconds(), 5, TimeUnit.SECONDS);
    }

    private void closeIfSilent() {
        if (System.nanoTime() - lastRead > MAX_SILENCE.toNanos()) {
            close();
        }
    }

    /** Returns the next message, or null at the end of the stream. */
    @Nullable
    JsonNode next(Runnable onGap) throws IOException {
        var data = new StringBuilder();
        boolean isGap = false;
        for (var line = reader.readLine(); line != null; line = reader.readLine()) {
            lastRead = System.nanoTime();
            if (line.equals("event: gap")) {
                isGap = true;
                onGap.run();
            } else if (isGap) {
                isGap = !line.isEmpty();
            } else if (line.startsWith(DATA)) {
                data.append(line, DATA.length(), line.length()).append('\n');
            } else if (line.startsWith(ID)) {
                id = line.substring(ID.length()).strip();
            } else if (line.isEmpty() && !data.isEmpty()) {
                return parsed(data.toString());
            }
        }
        return null;
    }

    /** Returns the last event id, after which the stream can be resumed, or null if none was sent. */
    @Nullable
    String id() {
        return id;
    }

    private static JsonNode parsed(String data) throws IOException {
        try {
            return Json.parseOwn(data);
        } catch (KontorException e) {
            throw new IOException("the stream contains an invalid message: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        watch.shutdownNow();
        try {
            in.close();
        } catch (IOException e) {
            // The stream is abandoned anyway.
        }
    }
}
