package kontor.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.function.Predicate;
import kontor.sdk.spi.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * Follows the message log through {@code /events/stream}, and resumes after the last message when the connection breaks
 * (<a href="https://html.spec.whatwg.org/multipage/server-sent-events.html">server-sent events</a>).
 */
public final class EventFollower {
    /** The number of recent messages that are searched for a starting point. */
    private static final int START = 100;

    private static final Backoff BACKOFF = Backoff.ofMillis(200, 10_000);

    private final NodeClient client;
    private final @Nullable String type;
    private final PrintWriter err;
    /** The resume point: the last message seen whose id is valid in a header. */
    private @Nullable String resumeId;
    /** The number of messages seen after the resume point. */
    private int seenAfterResumeId;

    private long shown;

    public EventFollower(NodeClient client, @Nullable String type, PrintWriter err) {
        this.client = client;
        this.type = type;
        this.err = err;
    }

    /**
     * Passes each message to the reader in order, starting with those since the given time, until the reader returns
     * false. Throws {@link NodeUnreachableException} only if the node cannot be reached at the start.
     */
    public void follow(@Nullable Instant since, Predicate<JsonNode> reader) {
        // Fix the resume point first, so that messages which arrive while connecting come after it.
        begin();
        if (since != null && !showSince(since, reader)) {
            return;
        }
        int failures = 1;
        while (true) {
            var before = shown;
            if (!readConnection(reader)) {
                return;
            }
            failures = shown > before ? 1 : failures + 1;
            var pause = BACKOFF.pause(failures);
            err.println("the connection broke; retrying in " + pause.toMillis() + " ms");
            NodeClient.pause(pause);
        }
    }

    private void begin() {
        for (var message : client.get(ApiPath.of("events").with("limit", START)).path("items")) {
            if (fitsHeader(id(message))) {
                resumeId = id(message);
                return;
            }
            seenAfterResumeId +=
                    type == null || type.equals(message.path("type").asText()) ? 1 : 0;
        }
        seenAfterResumeId = 0;
    }

    // The log is listed newest first, so page through to the oldest message and start the stream there.
    private boolean showSince(Instant since, Predicate<JsonNode> reader) {
        var oldest = new ArrayDeque<JsonNode>();
        Paging.every(
                client,
                ApiPath.of("events").with("type", type).with("since", since),
                items -> items.forEach(item -> {
                    if (fitsHeader(id(item))) {
                        oldest.clear();
                    }
                    oldest.addFirst(item);
                }));
        for (var message : oldest) {
            if (!show(message, reader)) {
                return false;
            }
        }
        return true;
    }

    private boolean show(JsonNode message, Predicate<JsonNode> reader) {
        shown++;
        if (fitsHeader(id(message))) {
            resumeId = id(message);
            seenAfterResumeId = 0;
        } else if (resumeId != null) {
            seenAfterResumeId++;
        }
        return reader.test(message);
    }

    // The stream's own id identifies one message, even if two sources use the same message id.
    private void resumeAfter(@Nullable String id) {
        if (id != null && fitsHeader(id)) {
            resumeId = id;
            seenAfterResumeId = 0;
        }
    }

    private static String id(JsonNode message) {
        return message.path("id").asText();
    }

    /** Returns whether the id is valid in a header: headers are ASCII, ids need not be. */
    private static boolean fitsHeader(String id) {
        return id.chars().allMatch(character -> character > ' ' && character < 127);
    }

    /** Reads one connection to its end and returns whether to reconnect. */
    private boolean readConnection(Predicate<JsonNode> reader) {
        int skipped = seenAfterResumeId;
        Runnable warn = () -> err.println("retention may have deleted messages that follow here");
        try (var lines = new EventStreamReader(
                client.stream(ApiPath.of("events", "stream").with("type", type), headers()))) {
            for (var message = lines.next(warn); message != null; message = lines.next(warn)) {
                if (skipped > 0) {
                    skipped--;
                } else if (!show(message, reader)) {
                    return false;
                } else {
                    resumeAfter(lines.id());
                }
            }
        } catch (IOException | NodeUnreachableException e) {
            return true;
        } catch (ProblemException e) {
            if (!e.isTemporary()) {
                throw e;
            }
        }
        return true;
    }

    private Map<String, String> headers() {
        var from = resumeId;
        return from == null
                ? Map.of("Accept", EventStreamReader.TYPE)
                : Map.of("Accept", EventStreamReader.TYPE, "Last-Event-ID", from);
    }
}
