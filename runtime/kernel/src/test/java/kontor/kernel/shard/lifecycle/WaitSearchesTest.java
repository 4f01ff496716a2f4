package kontor.kernel.shard.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardCommand.Matched;
import org.junit.jupiter.api.Test;

class WaitSearchesTest {
    private static final Instant NOW = Instant.parse("2027-01-04T10:00:00Z");

    private static Message message(String id) {
        return Message.of(id, Message.EVENTS, "Meter.read", "m", NOW, Json.object(), id)
                .acceptedAt(NOW);
    }

    @Test
    void ofTheMessagesOfOneRequestTheFirstWinsAlthoughALaterOneWasMatchedDuringTheSearch() {
        var wait = new Waiting("run", 1, 0, Map.of(), NOW, "Meter.read");
        var searches = new WaitSearches(List.of());
        searches.begun(wait, null);

        assertThat(searches.admit(new Matched("run", 1, message("third")), NOW)).isEmpty();

        assertThat(searches.ended(wait, Optional.of(message("first")), NOW))
                .containsExactly(new Matched("run", 1, message("first")));
    }
}
