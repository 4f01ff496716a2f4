package kontor.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import kontor.seeds.SeededTest;

class InstantTextTest {
    @SeededTest(1)
    void anyTimeIsWrittenAsTheJdkWritesIt(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            int unit = List.of(1, 1_000, 1_000_000, 1_000_000_000).get(i % 4);
            var instant = Instant.ofEpochSecond(
                    random.nextLong(-100_000_000_000L, 300_000_000_000L), random.nextInt(1_000_000_000) / unit * unit);
            assertThat(InstantText.of(instant)).as("seed %d", seed).isEqualTo(instant.toString());
        }
        assertThat(InstantText.of(Instant.EPOCH)).isEqualTo("1970-01-01T00:00:00Z");
    }
}
