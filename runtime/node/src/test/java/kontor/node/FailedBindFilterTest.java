package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.Test;

class FailedBindFilterTest {
    private static final String LISTENER = "org.apache.pekko.io.TcpListener";
    private static final String FAILED = "Bind failed for TCP channel on endpoint [/127.0.0.1:25520]";

    private static FilterReply decide(String logger, String message) {
        var event = new LoggingEvent();
        event.setLoggerName(logger);
        event.setMessage(message);
        return new FailedBindFilter().decide(event);
    }

    @Test
    void onlyTheListenersFailureToBindIsHidden() {
        assertThat(decide(LISTENER, FAILED)).isEqualTo(FilterReply.DENY);
        assertThat(decide(LISTENER, "Accept error: could not accept new connection"))
                .isEqualTo(FilterReply.NEUTRAL);
        assertThat(decide("shop.Orders", FAILED)).isEqualTo(FilterReply.NEUTRAL);
    }
}
