package kontor.node;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/** Hides Pekko's stack trace about a cluster port that it cannot bind. The start fails with KON-1207, which gives the same reason. */
final class FailedBindFilter extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
        return event.getLoggerName().equals("org.apache.pekko.io.TcpListener")
                        && String.valueOf(event.getFormattedMessage()).startsWith("Bind failed")
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
