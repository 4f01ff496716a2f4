package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kontor.node.Businesses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An author's own list of businesses has not followed a rename. */
class StaleListTest {
    @Test
    void theRefusalNamesTheFileTheClassAndTheRemedy(@TempDir Path classes) throws IOException {
        var services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("kontor.sdk.Business"), "hire.Rental");

        assertThatThrownBy(() -> Businesses.load(List.of(classes)))
                .hasMessageContainingAll(
                        "META-INF/services/kontor.sdk.Business", "hire.Rental", "renamed", "delete it");
    }
}
