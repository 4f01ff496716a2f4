package kontor.ingress.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kontor.ingress.metrics.Sampler.Series;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last hour's metrics across restarts, damage to their file, and changes of the clock. */
class SamplerTest {
    private static final String NAME = "figures";
    private static final long BEGIN = 1_800_000_000;

    @TempDir
    Path folder;

    private final Map<String, Double> counters = new HashMap<>();
    private @Nullable Sampler open;
    private long seconds = BEGIN;
    private long nanos = -7;

    /** A node that has just started: its counters are at zero. */
    private Sampler node() {
        return node(folder);
    }

    private Sampler node(Path data) {
        stop();
        counters.clear();
        var samples = new Sampler(() -> counters, new LatencyHistogram(), () -> seconds, () -> nanos);
        open = samples;
        samples.persistIn(data, NAME);
        samples.take();
        return samples;
    }

    @AfterEach
    void stop() {
        if (open != null) {
            open.close();
        }
    }

    private void pass(int elapsed) {
        seconds += elapsed;
        nanos += elapsed * 1_000_000_000L;
    }

    /** Takes this many samples, at ten messages per second. */
    private void work(Sampler samples, int times) {
        for (int i = 0; i < times; i++) {
            pass(Sampler.EVERY_SECONDS);
            counters.merge("node_messages_accepted_total", 10.0 * Sampler.EVERY_SECONDS, Double::sum);
            samples.take();
        }
    }

    private static List<Double> messages(Series series) {
        return series.series().getOrDefault("messages", List.of());
    }

    private Path file() {
        return folder.resolve(NAME);
    }

    @Test
    void samplesSurviveARestartWithAGapAndWithoutASpike() {
        work(node(), 3);
        pass(600);
        var restarted = node();
        work(restarted, 2);
        var hour = restarted.series(0);
        assertThat(hour.times()).containsExactly(BEGIN + 5, BEGIN + 10, BEGIN + 15, BEGIN + 620, BEGIN + 625);
        assertThat(messages(hour)).containsExactly(10.0, 10.0, 10.0, 10.0, 10.0);
        assertThat(hour.series().keySet()).containsExactlyElementsOf(Sampler.SERIES);
        assertThat(restarted.series(BEGIN + 15).times()).containsExactly(BEGIN + 620, BEGIN + 625);
    }

    @Test
    void samplesCoverTheLastHourAndTheirFileIsBounded() throws IOException {
        var samples = node();
        work(samples, 3 * Sampler.MAX_SAMPLES);
        assertThat(samples.series(0).times())
                .hasSize(Sampler.MAX_SAMPLES)
                .first()
                .isEqualTo(seconds - 3595);
        assertThat(Files.readAllLines(file())).hasSizeBetween(Sampler.MAX_SAMPLES, 2 * Sampler.MAX_SAMPLES + 1);
        assertThat(node().series(0)).isEqualTo(samples.series(0));
        pass(3590);
        assertThat(node().series(0).times()).hasSize(2);
        pass(3600);
        assertThat(node().series(0)).isEqualTo(new Series(List.of(), Map.of()));
    }

    @Test
    void aClockThatIsSetBackLeavesTimesInOrderAndRatesRight() {
        var samples = node();
        work(samples, 4);
        seconds -= 12;
        work(samples, 2);
        var hour = samples.series(0);
        assertThat(hour.times()).containsExactly(BEGIN + 5, BEGIN + 10, BEGIN + 13, BEGIN + 18);
        assertThat(messages(hour)).containsOnly(10.0);
        seconds -= 10;
        assertThat(node().series(0).times()).containsExactly(BEGIN + 5);
    }

    @SeededTest(1)
    void aTornOrDamagedFileLosesItsDamagedLinesOnly(long seed) throws IOException {
        var random = new Random(seed);
        for (int i = 0; i < 100; i++) {
            Files.deleteIfExists(file());
            work(node(), 10);
            damage(random);
            var samples = node();
            work(samples, 2);
            var hour = samples.series(0);
            assertThat(hour.times()).as("seed %d, round %d", seed, i).isSorted().doesNotHaveDuplicates();
            assertThat(hour.times()).endsWith(seconds - 5, seconds).hasSizeLessThanOrEqualTo(12);
            assertThat(hour.series().values())
                    .allSatisfy(values ->
                            assertThat(values).hasSameSizeAs(hour.times()).allMatch(Double::isFinite));
            assertThat(node().series(0)).as("seed %d, round %d", seed, i).isEqualTo(hour);
        }
    }

    private void damage(Random random) throws IOException {
        var bytes = Files.readAllBytes(file());
        int at = random.nextInt(bytes.length);
        if (random.nextBoolean()) {
            bytes = Arrays.copyOf(bytes, at);
        } else {
            var noise = new byte[Math.min(random.nextInt(1, 20), bytes.length - at)];
            random.nextBytes(noise);
            System.arraycopy(noise, 0, bytes, at, noise.length);
        }
        Files.write(file(), bytes);
    }

    @Test
    void aTornLastLineIsNotMistakenForAShorterNumber() throws IOException {
        work(node(), 3);
        var text = Files.readString(file());
        Files.writeString(file(), text.substring(0, text.length() - 2));
        assertThat(node().series(0).times()).containsExactly(BEGIN + 5, BEGIN + 10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "not ours", "kontor-figures 2 time humidity\n1800000001 3\n"})
    void aForeignFileIsIgnoredAndReplaced(String text) throws IOException {
        Files.writeString(file(), text);
        var samples = node();
        assertThat(samples.series(0).times()).isEmpty();
        work(samples, 1);
        assertThat(node().series(0).times()).containsExactly(BEGIN + 5);
    }

    @Test
    void samplesStayInMemoryIfNothingCanBeWritten() throws IOException {
        Files.createDirectory(file());
        var besideAFolder = node();
        work(besideAFolder, 2);
        assertThat(besideAFolder.series(0).times()).hasSize(2);
        assertThat(folder).isDirectoryNotContaining("glob:**.new");

        var noFolder = node(Files.createFile(folder.resolve("taken")));
        work(noFolder, 2);
        assertThat(noFolder.series(0).times()).hasSize(2);
    }

    @Test
    void aDeletedFileIsRewrittenInFull() throws IOException {
        var samples = node();
        work(samples, 2);
        Files.delete(file());
        work(samples, 1);
        assertThat(node().series(0).times()).hasSize(3);
    }
}
