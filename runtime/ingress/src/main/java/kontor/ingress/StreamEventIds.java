package kontor.ingress;

import java.util.regex.Pattern;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.LoggedMessage;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the event stream, after which it resumes. A message's own id serves where it is in ASCII and from the usual
 * source; any other message has its place in the log, {@code @123}: clients send ids outside ASCII back in several ways,
 * and two sources may use the same id.
 */
final class StreamEventIds {
    private static final Pattern PLAIN = Pattern.compile("[!-?A-~][!-~]*");
    private static final Pattern POSITION = Pattern.compile("@(\\d{1,18})");

    private StreamEventIds() {}

    static String of(LoggedMessage logged) {
        var message = logged.message();
        return message.source().equals(Message.EVENTS)
                        && PLAIN.matcher(message.id()).matches()
                ? message.id()
                : "@" + logged.position();
    }

    /** The place that an id names, null where it is a message's own. */
    static @Nullable Long position(String id) {
        var matcher = POSITION.matcher(id);
        return matcher.matches() ? Long.valueOf(matcher.group(1)) : null;
    }
}
