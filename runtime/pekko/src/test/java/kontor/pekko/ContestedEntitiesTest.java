package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.port.Write;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs create entities without their actors, while other runs start those actors. */
@Tag("slow")
class ContestedEntitiesTest {
    private static final List<String> SHELVES =
            IntStream.range(0, 24).mapToObj(shelf -> "shelf-" + shelf).toList();

    @TempDir
    Path folder;

    @Test
    void runsThatCreateTheSameEntityAtOnceEachCountOnceAndNoneIsRetried() {
        var jars = IntStream.range(0, 300).mapToObj(i -> "jar-" + i).toList();
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(jars.stream()
                    .flatMap(jar ->
                            Stream.of("counted", "inspected", "labelled").map(verb -> Pantry.message(verb, jar, 1)))
                    .toList());
            node.awaitRunsEnded();

            assertThat(jars)
                    .allSatisfy(jar -> assertThat(
                                    node.jar(jar).state().path("count").asInt())
                            .as(jar)
                            .isEqualTo(3));
            assertThat(node.mostAttempts()).isOne();
            assertThat(node.verify()).isEmpty();
        }
    }

    @Test
    void aRunCreatesEntitiesOfOtherShardsWithoutTheirActors() {
        try (var node = FaultyNode.open(folder)) {
            node.ran(Pantry.message("shelved", "jar", SHELVES.size()));

            assertThat(counts(node)).containsOnly(1);
            assertThat(node.actors()).noneMatch(actor -> actor.contains("shelf-"));

            node.ran(Pantry.message("shelved", "jar", SHELVES.size()));

            assertThat(counts(node)).containsOnly(2);
            assertThat(node.actors()).anyMatch(actor -> actor.contains("shelf-"));
        }
    }

    @Test
    void runsOfAllShardsCountOnceInNewEntitiesWhoseFirstRecordsAreRefused() {
        try (var node = FaultyNode.open(folder, Duration.ofHours(1), Duration.ofMinutes(2), Duration.ofSeconds(1))) {
            var refused = ConcurrentHashMap.<String>newKeySet();
            node.store()
                    .refuse(write -> Write.entitiesOf(write).stream()
                            .anyMatch(stored -> stored.id().endsWith("0") && refused.add(stored.id())));

            node.submitUntilAccepted(IntStream.range(0, 12)
                    .mapToObj(jar -> Pantry.message("shelved", "jar-" + jar, SHELVES.size()))
                    .toList());
            node.awaitRunsEnded();

            assertThat(refused).hasSize(3);
            assertThat(counts(node)).containsOnly(12);
            assertThat(node.verify()).isEmpty();
        }
    }

    private static List<Integer> counts(FaultyNode node) {
        return SHELVES.stream()
                .map(shelf -> node.jar(shelf).state().path("count").asInt())
                .toList();
    }
}
