package kontor.ingress;

import io.helidon.common.buffers.DataReader;
import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.helidon.webserver.http.ServerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import kontor.kernel.message.TraceContext;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Answers one request: lets it in, finds its route, writes the reply. All routing is done here on the raw path, because
 * an id may hold an encoded slash.
 */
final class Exchange implements Filter {
    /** Bytes of a body too large that are read and thrown away, so that the client comes to read the answer. */
    private static final long DRAINED = 32L * 1024 * 1024;

    private static final int PIECE = 16 * 1024;
    /** Bytes of an answer that a slow connection may not take within the time that anybody may be silent. */
    private static final int LARGE = 256 * 1024;

    private static final int TOO_LARGE = 413;
    private static final String NO_ROUTE = "none";
    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    private volatile Router router;
    private final Gate gate;
    private final InFlight inFlight;
    private final Metrics metrics;
    private final IoWatch watch;
    /** Lists the services that this node simulates, so that no client mistakes it for a production node. */
    private final @Nullable Header madeUp;

    Exchange(Router router, Gate gate, InFlight inFlight, Metrics metrics, IoWatch watch, List<String> madeUp) {
        this.router = router;
        this.gate = gate;
        this.inFlight = inFlight;
        this.metrics = metrics;
        this.watch = watch;
        this.madeUp = madeUp.isEmpty() ? null : HeaderValues.create("Kontor-Made-Up", String.join(", ", madeUp));
    }

    /** Answers further requests by other routes. */
    void route(Router next) {
        router = next;
    }

    /** A request's body, opened when it is first asked for. */
    private final class Body implements Call.Body {
        private final ServerRequest request;
        private @Nullable InputStream stream;
        private boolean broken;

        Body(ServerRequest request) {
            this.request = request;
        }

        private InputStream stream() {
            if (stream == null) {
                stream = request.content().inputStream();
            }
            return stream;
        }

        @Override
        public byte[] read(int most) throws IOException {
            var bytes = new ByteArrayOutputStream();
            var piece = new byte[Math.clamp(request.headers().contentLength().orElse(PIECE), 64, PIECE)];
            try {
                int length = 0;
                while (length >= 0 && bytes.size() < most) {
                    length = read(piece, Math.min(piece.length, most - bytes.size()));
                    bytes.write(piece, 0, Math.max(length, 0));
                }
                return bytes.toByteArray();
            } catch (IOException | RuntimeException e) {
                broken = true;
                throw new IOException(reason(e), e);
            }
        }

        // Each piece is a step of its own: a slow client may take its time, a silent one may not.
        private int read(byte[] piece, int most) throws IOException {
            try (var _ = watch.step()) {
                return stream().read(piece, 0, most);
            }
        }

        private static String reason(Exception failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof IOException
                        || cause instanceof CloseConnectionException
                        || cause instanceof DataReader.InsufficientDataAvailableException) {
                    return "the body ended before it was complete";
                }
            }
            return "the body is malformed: " + failure.getMessage();
        }

        /** Reads on and throws away; a client that waits for a permission to send is not waited for. */
        void drain() {
            var content = request.content();
            var waits = stream == null && request.headers().contains(HeaderNames.EXPECT);
            if (broken || waits || !content.hasEntity() || content.consumed()) {
                return;
            }
            try {
                var piece = new byte[PIECE];
                int length = 0;
                for (long drained = 0; length >= 0 && drained < DRAINED; drained += length) {
                    length = read(piece, piece.length);
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("a client ended the connection before it had sent all", e);
            }
        }
    }

    /** What came of a call: the route's pattern and the reply. */
    private record Answered(String route, Reply reply) {}

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        if (madeUp != null) {
            response.header(madeUp);
        }
        long began = System.nanoTime();
        inFlight.enter();
        Connection.answering();
        try {
            var body = new Body(request);
            var answered = answer(request, body);
            try {
                write(answered, request, response, body);
            } finally {
                metrics.answered(
                        request.prologue().method().text(),
                        answered.route,
                        answered.reply.status(),
                        System.nanoTime() - began);
            }
        } finally {
            Connection.answered();
            inFlight.exit();
        }
    }

    private Answered answer(ServerRequest request, Body body) {
        var prologue = request.prologue();
        try {
            var path = Paths.split(prologue.uriPath().rawPath());
            if (!inFlight.open() && !path.getFirst().equals("health")) {
                throw new KontorException("KON-1503", "the node is shutting down; send it again, to another one");
            }
            var query = prologue.query().rawValue();
            var call = new Call(prologue.method().text(), path, query, request.headers(), body);
            call.remote(request.remotePeer().host());
            var match = router.find(call.method(), call.path());
            gate.check(call, request.authority(), match instanceof Router.Match.Found found ? found.route() : null);

            return routed(call, match);
        } catch (RuntimeException e) {
            return new Answered(NO_ROUTE, Problems.of(e));
        }
    }

    private Answered routed(Call call, Router.Match match) {
        return switch (match) {
            case Router.Match.Found(var route, var variables) -> {
                call.variables(variables);
                yield new Answered(route.pattern(), handled(route, call));
            }
            case Router.Match.OtherMethod(var allowed) -> new Answered(NO_ROUTE, otherMethod(call, allowed));
            case Router.Match.Unknown() -> new Answered(NO_ROUTE, unknown(call));
        };
    }

    private static Reply unknown(Call call) {
        return Problems.of(
                "KON-1404",
                "there is no /" + String.join("/", call.path()) + "; GET /openapi.json lists what there is");
    }

    private static Reply handled(Route route, Call call) {
        try {
            route.authorize(call);
            route.checkQuery(call);
            return Conditions.fresh(call, route.handler().handle(call));
        } catch (Exception e) {
            return problem(e, call);
        }
    }

    // What is logged about it names the caller's trace.
    private static Reply problem(Exception failure, Call call) {
        var caller = TraceContext.parse(call.traceparent());
        if (caller == null) {
            return Problems.of(failure);
        }
        try (var _ = MDC.putCloseable("trace_id", caller.id())) {
            return Problems.of(failure);
        }
    }

    private static Reply otherMethod(Call call, String allowed) {
        var reply = call.method().equals("OPTIONS")
                ? Reply.empty(204)
                : Problems.of("KON-1405", call.method() + " is not possible here; possible are " + allowed);
        return reply.with(HeaderNames.ALLOW, allowed);
    }

    // --- writing

    private void write(Answered answered, ServerRequest request, RoutingResponse response, Body body) {
        var reply = answered.reply;
        var headOnly = request.prologue().method().text().equals("HEAD");
        var firstVersion = request.prologue().protocolVersion().startsWith("1");
        var closes = firstVersion
                && (!inFlight.open()
                        || reply.status() == TOO_LARGE
                        || body.broken
                        || request.headers().containsToken(HeaderValues.CONNECTION_CLOSE));
        var withoutChunks = reply.content() instanceof Reply.Content.Flow ? Connection.withoutChunks() : null;
        if (withoutChunks != null && !headOnly) {
            flow(Http10.begin(withoutChunks, reply), ((Reply.Content.Flow) reply.content()).writer());
            throw new CloseConnectionException("the end of the connection ends the answer");
        }
        response.status(Status.create(reply.status()));
        for (var field : reply.headers()) {
            response.header(field.name(), field.value());
        }
        if (closes) {
            response.header(HeaderValues.CONNECTION_CLOSE);
        }
        switch (reply.content()) {
            case Reply.Content.Whole(var bytes) -> whole(bytes, headOnly, response);
            case Reply.Content.Flow(var writer) -> flow(writer, headOnly, response);
        }
        if (closes) {
            body.drain();
            throw new CloseConnectionException("the connection was announced to be closed");
        }
    }

    private void whole(byte[] bytes, boolean headOnly, RoutingResponse response) {
        var large = bytes.length > LARGE;
        if (headOnly || large) {
            response.header(HeaderValues.create(HeaderNames.CONTENT_LENGTH, Integer.toString(bytes.length)));
        }
        if (large && !headOnly) {
            // Each piece is a step of its own: a slow reader may take its time, too.
            flow(out -> pieces(bytes, out), false, response);
            return;
        }
        try (var _ = watch.step()) {
            if (headOnly || bytes.length == 0) {
                response.send();
            } else {
                response.send(bytes);
            }
        }
    }

    private static void pieces(byte[] bytes, OutputStream out) throws IOException {
        for (int i = 0; i < bytes.length; i += PIECE) {
            out.write(bytes, i, Math.min(PIECE, bytes.length - i));
        }
    }

    private void flow(Reply.Writer writer, boolean headOnly, RoutingResponse response) {
        if (headOnly) {
            response.send();
            return;
        }
        flow(response.outputStream(), writer);
        response.commit();
    }

    private void flow(OutputStream to, Reply.Writer writer) {
        try (var out = to) {
            writer.write(watch.watched(out));
        } catch (IOException | UncheckedIOException e) {
            // The reader has gone; there is nobody left to tell.
            throw new CloseConnectionException("the connection ended while a flow was written", e);
        } catch (KontorException e) {
            throw new CloseConnectionException("the flow broke off: " + e, e);
        }
    }
}
