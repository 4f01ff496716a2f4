package kontor.kernel.where;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WaitAddressTest {
    /** Another digest would hide every stored wait. This one is the start of a SHA-256 that was computed elsewhere. */
    @Test
    void anAddressIsWhatEarlierReleasesHaveStored() {
        var wanted = Map.of("id", "\"é\"", "n", "1200.0", "of", "{\"b\":[true,null],\"a\":0.50}");

        assertThat(WaitAddress.of("Item.seen", Wanted.of(wanted, List.of("m1"))))
                .isEqualTo(new WaitAddress("[\"id\",\"n\",\"of\"]", 0x0f3f465c5a06b826L));
    }

    @Test
    void aValueBeyondTheLimitsOfJsonHasAnAddressToo() {
        assertThat(WaitAddress.of("Item.seen", Map.of("n", "1".repeat(5_000))).form())
                .isEqualTo("[\"n\"]");
    }
}
