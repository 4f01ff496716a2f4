package kontor.ingress.routes.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Timeline;
import kontor.kernel.port.Store.LoggedMessage;
import org.junit.jupiter.api.Test;

class StreamEventIdsTest {
    private static String id(String source, String id) {
        var message = new Message(id, source, "T", "s", Instant.EPOCH, Instant.EPOCH, Json.object(), "", null, 0, null);
        return StreamEventIds.of(new LoggedMessage(42, message, List.of()), Timeline.NONE);
    }

    @Test
    void aPlainMessageIdIsUsedAsItIs() {
        assertThat(id(Message.EVENTS, "order-7")).isEqualTo("order-7");
        assertThat(StreamEventIds.position("order-7")).isNull();
    }

    @Test
    void anyOtherMessageIsIdentifiedByItsPosition() {
        for (var id : List.of("Gr\u00fcn-1", " 7", "7 ", "a b", "@42", "\uD83C\uDF89")) {
            assertThat(id(Message.EVENTS, id)).as(id).isEqualTo("@42");
        }
        assertThat(id("/till-b", "7")).isEqualTo("@42");
        assertThat(StreamEventIds.position("@42")).isEqualTo(42);
    }
}
