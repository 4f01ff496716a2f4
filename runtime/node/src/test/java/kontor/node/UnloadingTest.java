package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnloadingTest {
    private static final String IN_A_JAR_OF_THE_NODE = "org/slf4j/Logger.class";

    @Test
    void unloadingAReleaseLeavesTheNodesOwnJarsOpenForOtherReaders(@TempDir Path classes) throws IOException {
        var release = Businesses.load(List.of(classes));
        try (var other = Businesses.class.getClassLoader().getResourceAsStream(IN_A_JAR_OF_THE_NODE)) {
            byte[] content;
            try (var own = release.loader().getResourceAsStream(IN_A_JAR_OF_THE_NODE)) {
                content = own.readAllBytes();
            }
            release.unload();

            assertThat(other.readAllBytes()).isEqualTo(content);
        }
    }
}
