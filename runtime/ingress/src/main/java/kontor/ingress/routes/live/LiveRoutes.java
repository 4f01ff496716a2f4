package kontor.ingress.routes.live;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import kontor.ingress.access.Authenticator;
import kontor.ingress.access.Principal;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reconnection;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.ingress.routes.messages.EventStream;
import kontor.ingress.routes.messages.EventStreams;
import kontor.kernel.access.Permission;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Answers a read as a stream of its results if the request accepts server-sent events, and limits the number of such streams. */
public final class LiveRoutes {
    private static final HeaderName BUFFERING = HeaderNames.create("X-Accel-Buffering");

    private final Shared shared;
    private volatile boolean isReplaced;

    /** What the routes of all releases share. */
    public static final class Shared {
        private final LiveQueries queries;
        private final EventStreams streams;
        private final Authenticator authenticator;
        private final int perCaller;
        private final Map<String, Integer> byCaller = new ConcurrentHashMap<>();
        private @Nullable LiveRoutes newest;

        public Shared(LiveQueries queries, EventStreams streams, Authenticator authenticator, int perCaller) {
            this.queries = queries;
            this.streams = streams;
            this.authenticator = authenticator;
            this.perCaller = perCaller;
        }

        /** Returns the routes of the next release. The streams of the previous one end, because its policies no longer apply. */
        public synchronized LiveRoutes next() {
            if (newest != null) {
                newest.isReplaced = true;
            }
            newest = new LiveRoutes(this);
            return newest;
        }
    }

    private LiveRoutes(Shared shared) {
        this.shared = shared;
    }

    /** The handler of a route whose read may be live. */
    record Handler(LiveRoutes live, Function<Call, ParsedRead> parser) implements Route.Handler {
        @Override
        public Reply handle(Call call) {
            return live.answer(call, parser.apply(call));
        }
    }

    /** Returns a handler that gives the reply of a read, or a stream that begins with it. A read that fails at first is refused as usual. */
    public Route.Handler handler(Function<Call, ParsedRead> parser) {
        return new Handler(this, parser);
    }

    private Reply answer(Call call, ParsedRead read) {
        if (!Reconnection.wantsStream(call.method(), call.headers())) {
            return read.evaluation().read(Evaluation.Watch.NONE);
        }
        requireRoom(call);
        var subscription = subscribe(read);
        var first = subscription.first();
        if (first.status() != 200) {
            subscription.close();
            return first;
        }
        return streamed(stream -> serve(call, stream, subscription), subscription::close);
    }

    Subscription subscribe(ParsedRead read) {
        return new Subscription(shared.queries, read.identity().get().within(this), read.evaluation());
    }

    Reply streamed(EventStreams.Body body, Runnable atEnd) {
        return Reply.streamed(Reconnection.EVENT_STREAM, out -> {
                    try {
                        shared.streams.run(out, body);
                    } finally {
                        atEnd.run();
                    }
                })
                .with(HeaderNames.CACHE_CONTROL, "no-store")
                .with(BUFFERING, "no");
    }

    /** Counts one more query of a stream against the limits, or refuses it. */
    void takePlace(Call call) {
        if (!shared.streams.takeSlot()) {
            throw nodeIsFull();
        }
        if (isOverLimit(call, shared.byCaller.merge(callerOf(call), 1, Integer::sum))) {
            freePlace(call);
            throw callerIsFull();
        }
    }

    void freePlace(Call call) {
        shared.streams.freeSlot();
        uncount(callerOf(call));
    }

    private void uncount(String caller) {
        shared.byCaller.computeIfPresent(caller, (_, open) -> open == 1 ? null : open - 1);
    }

    private void requireRoom(Call call) {
        if (!shared.streams.hasRoom()) {
            throw nodeIsFull();
        }
        if (isOverLimit(call, shared.byCaller.getOrDefault(callerOf(call), 0) + 1)) {
            throw callerIsFull();
        }
    }

    private KontorException nodeIsFull() {
        return new KontorException(
                Code.TOO_MANY_LIVE_QUERIES,
                shared.streams.count()
                        + " live queries are open on this node already (http.limits.live-queries); try again later");
    }

    private KontorException callerIsFull() {
        return new KontorException(
                Code.RATE_EXCEEDED,
                "this caller has " + shared.perCaller
                        + " live queries open already (http.limits.live-queries-per-caller); close one");
    }

    private boolean isOverLimit(Call call, int open) {
        return open > shared.perCaller && !call.rights().hasAll(Permission.Operation.READ);
    }

    static String callerOf(Call call) {
        return Objects.requireNonNullElseGet(call.by(), () -> "address:" + AnonymousLimit.network(call.remote()));
    }

    private void serve(Call call, EventStream stream, Subscription subscription) throws IOException {
        // An EventSource sends this header. Hand-written readers of earlier releases expect only data lines.
        if (call.headers().contains(HeaderNames.CACHE_CONTROL)) {
            stream.announceDelay();
        }
        var caller = callerOf(call);
        try {
            // Another request may have taken the last place since the check.
            if (!isOverLimit(call, shared.byCaller.merge(caller, 1, Integer::sum))
                    && subscription.claim(stream::wake)) {
                follow(call, stream, subscription);
            }
        } finally {
            uncount(caller);
        }
    }

    private void follow(Call call, EventStream stream, Subscription subscription) throws IOException {
        var sent = new byte[0];
        while (stream.open()) {
            var result = subscription.newest();
            if (!maySend(call)) {
                return;
            }
            if (result.status() != 200) {
                stream.sendNow("problem", result.body());
                return;
            }
            if (!Arrays.equals(result.body(), sent)) {
                stream.sendNow("", result.body());
            }
            sent = result.body();
            stream.await();
        }
    }

    /** To be asked after a result was taken, so that nothing that was written after a revocation is sent. */
    boolean maySend(Call call) {
        return !isReplaced
                && (Principal.ANONYMOUS.equals(call.principal())
                        || shared.authenticator.isStillValid(call.bearerToken()));
    }
}
