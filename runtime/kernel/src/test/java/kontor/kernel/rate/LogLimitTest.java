package kontor.kernel.rate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LogLimitTest {
    @Test
    void eachSubjectIsLoggedOnceInAPeriod() {
        var limit = new LogLimit(Duration.ofMinutes(1));

        assertThat(limit.allows("a", Instant.EPOCH)).isTrue();
        assertThat(limit.allows("a", Instant.EPOCH.plusSeconds(59))).isFalse();
        assertThat(limit.allows("b", Instant.EPOCH.plusSeconds(59))).isTrue();
        assertThat(limit.allows("a", Instant.EPOCH.plusSeconds(60))).isTrue();
    }
}
