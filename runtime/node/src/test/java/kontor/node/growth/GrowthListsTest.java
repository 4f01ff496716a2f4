package kontor.node.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrowthListsTest {
    /** These declare the fields of a business, and are no part of a run. */
    private static final List<String> DECLARATIONS =
            List.of("on", "onBatch", "onFailure", "every", "resource", "eagerResource");

    private static boolean hasProbe(String operation) {
        var call = Pattern.compile("^RULE.*[^.\\w]" + Pattern.quote(operation + "("));
        return Probe.ALL.stream().map(Probe::text).anyMatch(call.asPredicate());
    }

    @Test
    void everyOperationOfTheSdkHasAProbe() {
        assertThat(Operations.ofSdk().filter(operation -> !hasProbe(operation)))
                .as("the operations that probes.txt lacks")
                .containsExactlyInAnyOrderElementsOf(DECLARATIONS);
    }

    @Test
    void theManualListsExactlyWhatMustGrow() throws IOException {
        var rows = Files.readAllLines(Path.of("../../docs/limits.md")).stream()
                .dropWhile(line -> !line.equals("| Operation | Stores | Why its work grows |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"));

        assertThat(rows)
                .containsExactlyElementsOf(
                        Stream.of(MustGrow.values()).map(MustGrow::row).toList());
    }
}
