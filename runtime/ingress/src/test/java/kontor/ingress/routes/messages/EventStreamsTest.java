package kontor.ingress.routes.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class EventStreamsTest {
    private final EventStreams streams = new EventStreams(1);

    @Test
    void aResponseThatIsNeverWrittenTakesNoSlot() {
        streams.requireRoom();

        assertThat(streams.count()).isZero();
    }

    @Test
    void aStreamHoldsItsSlotUntilItEnds() throws IOException {
        streams.run(OutputStream.nullOutputStream(), _ -> {
            assertThatThrownBy(streams::requireRoom).hasMessageContaining("1 event streams are open already");
            streams.run(OutputStream.nullOutputStream(), _ -> fail("a stream runs beyond the limit"));
            assertThat(streams.count()).isOne();
        });

        assertThat(streams.count()).isZero();
    }
}
