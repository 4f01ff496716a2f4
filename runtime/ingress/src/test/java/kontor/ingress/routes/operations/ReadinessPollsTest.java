package kontor.ingress.routes.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReadinessPollsTest {
    private Instant now = Instant.EPOCH;
    private final ReadinessPolls polls = new ReadinessPolls(() -> now);

    @Test
    void aScriptThatWaitsForTheStartIsNoLoadBalancer() {
        polls.answeredReady();
        polls.answeredReady();

        assertThat(polls.isPolled()).isFalse();
    }

    @Test
    void aLoadBalancerIsNoticedUntilItStopsAsking() {
        polls.answeredReady();
        now = now.plusSeconds(30);
        polls.answeredReady();
        now = now.plusSeconds(29);
        assertThat(polls.isPolled()).isTrue();

        now = now.plusSeconds(60);
        assertThat(polls.isPolled()).isFalse();
    }
}
