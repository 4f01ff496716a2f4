package kontor.ingress.routes.messages;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.io.IOException;
import java.util.List;
import kontor.ingress.access.Authenticator;
import kontor.ingress.bodies.MessageBodies.MessageView;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.Names;
import kontor.kernel.message.Message;
import kontor.kernel.model.Timeline;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** {@code /events/stream}: the message log as server-sent events, resumable without duplicates or unannounced gaps. */
public final class StreamRoutes {
    private static final HeaderName LAST_EVENT_ID = HeaderNames.create("Last-Event-ID");
    private static final HeaderName BUFFERING = HeaderNames.create("X-Accel-Buffering");

    private final ApiContext context;
    private final EventStreams streams;
    private final Authenticator authenticator;
    private final StreamGaps gaps;

    public StreamRoutes(ApiContext context, EventStreams streams, Authenticator authenticator, StreamGaps gaps) {
        this.gaps = gaps;
        this.context = context;
        this.streams = streams;
        this.authenticator = authenticator;
    }

    public List<Route> routes() {
        return List.of(Route.get(
                        "/events/stream",
                        "The messages from now on, or after Last-Event-ID, as server-sent events",
                        MessageView.class,
                        this::stream,
                        "type",
                        "newest",
                        "lastEventId",
                        "Last-Event-ID")
                .needs(RequiredAccess.READ_SOME_MESSAGE));
    }

    private Reply stream(Call call) {
        var type = call.query().text("type");
        new RoleFilter(context, call).requireType(type);
        gaps.requireStored(type);
        var newest = call.query().number("newest", 1);
        if (newest != null && newest > EventStream.PAGE) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "the parameter 'newest' is " + newest + "; at most " + EventStream.PAGE + " are sent at a time");
        }
        var last = call.header(LAST_EVENT_ID) instanceof String header
                ? header
                : call.query().text("lastEventId");
        long from = from(last);
        boolean resumes = last != null && !last.isEmpty();
        if (call.method().equals("HEAD")) {
            return Reply.text(200, "text/event-stream", "");
        }
        streams.requireRoom();
        EventStreams.Body body = newest == null
                ? stream -> follow(call, stream, from, resumes, type)
                : stream -> watch(call, stream, from, type, newest.intValue());
        return Reply.streamed("text/event-stream", out -> streams.run(out, body))
                .with(HeaderNames.CACHE_CONTROL, "no-cache, no-store")
                .with(BUFFERING, "no");
    }

    private Timeline timeline() {
        return context.model().deployment().timeline();
    }

    // A position of a later move is from a timeline that a restore has abandoned.
    private long moved(long position, int then) {
        int now = timeline().moves();
        return then > now ? Long.MAX_VALUE : Futures.await(context.store().movedPosition(position, then, now));
    }

    private long from(@Nullable String last) {
        if (last == null || last.isEmpty()) {
            return Futures.await(context.store().lastPosition());
        }
        var position = StreamEventIds.position(last);
        if (position != null) {
            // A log that was restored from a backup may have other messages at this position, or end before it.
            return Math.min(
                    Math.min(
                            moved(position, StreamEventIds.moves(last)),
                            timeline().sharedWith(last)),
                    Futures.await(context.store().lastPosition()));
        }
        return Futures.await(context.store().message(Message.EVENTS, last))
                .or(() -> Futures.await(context.store().message(last)))
                .map(LoggedMessage::position)
                .orElseThrow(() -> new KontorException(
                        Code.NOT_FOUND,
                        "there is no message '" + last + "' to resume after; it was never accepted, or is no"
                                + " longer retained. Without Last-Event-ID the stream starts now"));
    }

    /**
     * Tails the log from a position. The gateway only wakes the stream, so a slow reader costs no memory and no message
     * is missed between catching up and following.
     */
    private void follow(Call call, EventStream stream, long from, boolean resumes, @Nullable String type)
            throws IOException {
        var filter = new RoleFilter(context, call);
        var types = type == null ? List.<String>of() : context.model().lineage().spellings(type);
        var reader = gaps.reader(resumes ? from : null, types);
        listening(stream, () -> {
            long position = from;
            while (stream.open()) {
                var page = Futures.await(context.store().messagesAfter(position, EventStream.PAGE));
                // After the read, so that nothing accepted after a revocation is sent.
                if (!authenticator.isStillValid(call.bearerToken())) {
                    return;
                }
                if (reader.hasMissed(page)) {
                    stream.gap();
                }
                for (var logged : page) {
                    position = logged.position();
                    if ((type == null
                                    || type.equals(logged.message().type())
                                    || types.contains(typeOf(logged.message())))
                            && filter.sees(logged)) {
                        stream.send(StreamEventIds.of(logged, timeline()), MessageView.of(logged));
                    }
                }
                stream.flush();
                if (page.isEmpty() && gaps.isOmitted(type)) {
                    // A deployment has removed the last listener. The client is told why when it reconnects.
                    return;
                }
                if (page.isEmpty()) {
                    stream.await();
                }
            }
        });
    }

    /**
     * Reads a few times a second at most, and skips all but the newest messages, for a person watching. The work does
     * not grow with the rate of messages.
     */
    private void watch(Call call, EventStream stream, long from, @Nullable String type, int newest) throws IOException {
        var filter = new RoleFilter(context, call);
        listening(stream, () -> {
            long position = from;
            while (stream.open()) {
                var page = Futures.await(context.store().messages(type, null, newest, null));
                if (!authenticator.isStillValid(call.bearerToken())) {
                    return;
                }
                long seen = position;
                var fresh = page.items().stream()
                        .filter(logged -> logged.position() > seen)
                        .toList()
                        .reversed();
                // The messages before this page may be new too.
                if (fresh.size() == page.items().size() && page.cursor() != null) {
                    stream.gap();
                }
                for (var logged : fresh) {
                    position = logged.position();
                    if (filter.sees(logged)) {
                        stream.send(StreamEventIds.of(logged, timeline()), MessageView.of(logged));
                    }
                }
                stream.flush();
                stream.pause();
                stream.await();
            }
        });
    }

    // A reader of deletions must hear of purges, too.
    private static String typeOf(Message message) {
        return message.type().equals(Names.PURGED) ? message.data().path("noun").asText() + ".deleted" : message.type();
    }

    /** A stream's loop, which new messages wake. */
    @FunctionalInterface
    private interface Loop {
        void run() throws IOException;
    }

    private void listening(EventStream stream, Loop loop) throws IOException {
        try (var _ = context.gateway().listen(_ -> stream.wake())) {
            stream.comment("kontor");
            stream.announceDelay();
            loop.run();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the listener could not be closed", e);
        }
    }
}
