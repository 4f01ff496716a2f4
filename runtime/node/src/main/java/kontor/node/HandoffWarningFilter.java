package kontor.node;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.regex.Pattern;

/**
 * Hides Pekko's warning that it drops the messages to a shard that is moving, which reads like a loss of data in an ordinary deployment.
 * Nothing depends on their delivery: senders repeat requests and envelopes, and the shard searches for its waits' messages when it starts.
 */
final class HandoffWarningFilter extends Filter<ILoggingEvent> {
    private static final Pattern WARNING =
            Pattern.compile("Dropping \\[\\d+] buffered messages to shard \\[\\d+] during hand off");

    @Override
    public FilterReply decide(ILoggingEvent event) {
        return event.getLoggerName().startsWith("org.apache.pekko.")
                        && WARNING.matcher(String.valueOf(event.getFormattedMessage()))
                                .find()
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
