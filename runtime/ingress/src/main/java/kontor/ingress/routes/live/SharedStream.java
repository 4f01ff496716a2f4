package kontor.ingress.routes.live;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.routes.messages.EventStream;

/** The live queries of one request to {@code /live}. Its own thread writes them, and that of its successor may close it. */
final class SharedStream {
    /** A client takes a longer silence for a lost connection. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

    private final LiveRoutes live;
    private final Call call;
    private final EventStream stream;
    private final Map<String, Member> members = new ConcurrentHashMap<>();
    private final Queue<byte[]> refusals = new ArrayDeque<>();
    private int places;
    private volatile boolean isClosed;

    private static final class Member {
        final String path;
        final Subscription subscription;
        byte[] sent = {};

        Member(String path, Subscription subscription) {
            this.path = path;
            this.subscription = subscription;
        }
    }

    SharedStream(LiveRoutes live, Call call, EventStream stream) {
        this.live = live;
        this.call = call;
        this.stream = stream;
    }

    /** Adds a query, or refuses it if a limit is reached. */
    synchronized void add(String name, String path, ParsedRead read) {
        if (!isClosed) {
            live.takePlace(call);
            places++;
            var subscription = live.subscribe(read);
            members.put(name, new Member(path, subscription));
            subscription.claim(stream::wake);
        }
    }

    void refuse(String name, Reply problem) {
        refusals.add(event(name, new LiveQuery.Result(0, problem), true));
    }

    /** Frees its places for a successor, and returns the paths of its queries. Their results are kept until it is closed. */
    synchronized Set<String> handOver() {
        for (; places > 0; places--) {
            live.freePlace(call);
        }
        return members.values().stream().map(member -> member.path).collect(Collectors.toSet());
    }

    /** Sends results until no query is left. */
    void follow() throws IOException {
        stream.comment("open");
        while (!refusals.isEmpty()) {
            stream.sendNow("", refusals.remove());
        }
        while (stream.open() && !isClosed) {
            var results = new TreeMap<String, LiveQuery.Result>();
            members.forEach(
                    (name, member) -> member.subscription.latest().ifPresent(result -> results.put(name, result)));
            if (!live.maySend(call)) {
                return;
            }
            for (var result : results.entrySet()) {
                send(result.getKey(), result.getValue());
            }
            if (members.isEmpty()) {
                return;
            }
            stream.await(KEEP_ALIVE);
        }
    }

    private void send(String name, LiveQuery.Result result) throws IOException {
        var member = Objects.requireNonNull(members.get(name));
        // A query outlasts an unavailable store.
        var ends = result.status() != 200 && result.status() != 503;
        if (!isClosed && !Arrays.equals(result.body(), member.sent)) {
            stream.sendNow("", event(name, result, ends));
        }
        member.sent = result.body();
        if (ends) {
            remove(name, member);
        }
    }

    private static byte[] event(String name, LiveQuery.Result result, boolean ends) {
        var event = new ByteArrayOutputStream();
        var member = result.status() == 200 ? "\"result\"" : "\"ended\":" + ends + ",\"problem\"";
        event.writeBytes(("{\"query\":" + Bodies.text(name) + "," + member + ":").getBytes(StandardCharsets.UTF_8));
        event.writeBytes(result.body());
        event.write('}');
        return event.toByteArray();
    }

    private synchronized void remove(String name, Member member) {
        members.remove(name);
        member.subscription.close();
        if (places > 0) {
            places--;
            live.freePlace(call);
        }
    }

    synchronized void close() {
        isClosed = true;
        handOver();
        members.values().forEach(member -> member.subscription.close());
        stream.wake();
    }
}
