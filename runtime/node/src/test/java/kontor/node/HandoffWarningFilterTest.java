package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.Test;

class HandoffWarningFilterTest {
    private static final String REGION = "org.apache.pekko.cluster.sharding.ShardRegion";
    private static final String HANDOFF =
            "kontor: Dropping [12] buffered messages to shard [7] during hand off to avoid re-ordering";

    private static FilterReply decide(String logger, String message) {
        var event = new LoggingEvent();
        event.setLoggerName(logger);
        event.setMessage(message);
        return new HandoffWarningFilter().decide(event);
    }

    @Test
    void theWarningAboutAMovingShardIsHidden() {
        assertThat(decide(REGION, HANDOFF)).isEqualTo(FilterReply.DENY);
    }

    @Test
    void aFullBufferAndTheLinesOfABusinessAreLogged() {
        assertThat(decide(REGION, "kontor: Buffer is full, dropping message for shard [7]"))
                .isEqualTo(FilterReply.NEUTRAL);
        assertThat(decide("shop.Orders", HANDOFF)).isEqualTo(FilterReply.NEUTRAL);
    }
}
