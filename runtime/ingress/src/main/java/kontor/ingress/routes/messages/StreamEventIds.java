package kontor.ingress.routes.messages;

import java.util.regex.Pattern;
import kontor.kernel.message.Message;
import kontor.kernel.model.Timeline;
import kontor.kernel.port.Store.LoggedMessage;
import org.jspecify.annotations.Nullable;

/**
 * The ids of server-sent events, by which a client resumes. A message's own id is used if it is ASCII and from the
 * default source. Any other message is identified by its position in the log, {@code @123}, because clients encode
 * non-ASCII ids in different ways, and two sources may use the same id. After a restore, a position carries the
 * mark of the {@link Timeline}; after a move, the number of moves, as in {@code @123.1}.
 */
final class StreamEventIds {
    private static final Pattern PLAIN = Pattern.compile("[!-?A-~][!-~]*");
    private static final Pattern POSITION = Pattern.compile("@(\\d{1,18}|[1-8]\\d{18})(?:\\.(\\d{1,6}))?(?:~\\w+)?");

    private StreamEventIds() {}

    static String of(LoggedMessage logged, Timeline timeline) {
        var message = logged.message();
        return message.source().equals(Message.EVENTS)
                        && PLAIN.matcher(message.id()).matches()
                ? message.id()
                : timeline.marked(
                        "@" + logged.position() + (timeline.moves() == 0 ? "" : "." + timeline.moves()),
                        logged.position());
    }

    /** Returns the log position in an id; null if it is a message's own id. */
    static @Nullable Long position(String id) {
        var matcher = POSITION.matcher(id);
        return matcher.matches() ? Long.valueOf(matcher.group(1)) : null;
    }

    /** Returns the number of moves that the log had been through when it gave the position in an id. */
    static int moves(String id) {
        var matcher = POSITION.matcher(id);
        return matcher.matches() && matcher.group(2) != null ? Integer.parseInt(matcher.group(2)) : 0;
    }
}
