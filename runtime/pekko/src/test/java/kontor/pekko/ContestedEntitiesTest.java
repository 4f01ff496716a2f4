package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs create entities without their actors, while other runs start those actors. */
@Tag("slow")
class ContestedEntitiesTest {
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
}
