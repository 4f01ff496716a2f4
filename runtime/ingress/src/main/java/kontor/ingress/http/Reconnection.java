package kontor.ingress.http;

import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Makes the clients of event streams come back, each at another time. A browser's EventSource gives up at any status but 200. */
public final class Reconnection {
    public static final String EVENT_STREAM = "text/event-stream";

    private static final int SOONEST_MILLIS = 1_000;
    private static final int LATEST_MILLIS = 6_000;
    private static final Set<Integer> TEMPORARY = Set.of(429, 503, 504);

    private Reconnection() {}

    /** Whether a request asks for server-sent events. One that also accepts JSON gets that. */
    public static boolean wantsStream(String method, Headers headers) {
        if (!method.equals("GET") || !headers.contains(HeaderNames.ACCEPT)) {
            return false;
        }
        var types = headers.get(HeaderNames.ACCEPT).values().toLowerCase(Locale.ROOT);
        return types.contains(EVENT_STREAM) && !types.contains(Reply.JSON);
    }

    /** Returns the lines that tell a client how long to wait after the stream has ended. */
    public static String delay() {
        return "retry: " + ThreadLocalRandom.current().nextInt(SOONEST_MILLIS, LATEST_MILLIS) + "\n\n";
    }

    /** Turns the refusal of a stream into a stream that ends at once, with the problem as a comment. Other requests keep their refusal. */
    public static Reply later(Call call, Reply refusal) {
        var hasStreams = List.of("db", "sums").contains(call.path().getFirst())
                || call.path().equals(List.of("events", "stream"));
        if (!hasStreams
                || !wantsStream(call.method(), call.headers())
                || !(refusal.content() instanceof Reply.Content.Buffered(var problem))) {
            return refusal;
        }
        return Reply.text(200, EVENT_STREAM, delay() + ": " + new String(problem, StandardCharsets.UTF_8) + "\n\n")
                .with(HeaderNames.CACHE_CONTROL, "no-store");
    }

    /** Applies {@link #later} to a temporary refusal of an EventSource, which bypasses caches and cannot send a token. */
    public static Reply sparingBrowsers(Call call, Reply reply) {
        return reply.status() >= 400
                        && TEMPORARY.contains(reply.status())
                        && !call.headers().contains(HeaderNames.AUTHORIZATION)
                        && (call.headers().contains(HeaderNames.CACHE_CONTROL)
                                || call.headers().contains(HeaderNames.ORIGIN))
                ? later(call, reply)
                : reply;
    }
}
