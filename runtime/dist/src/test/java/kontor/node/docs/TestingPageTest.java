package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestCustomers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reference of rehearsals is complete. */
class TestingPageTest {
    @ParameterizedTest
    @ValueSource(classes = {Rehearsal.class, Rehearsed.class, TestCustomers.class})
    void thePageNamesEveryPublicMethod(Class<?> type) throws IOException {
        var page = Files.readString(Path.of("../../docs/reference/testing.md"));

        assertThat(Stream.of(type.getDeclaredMethods())
                        .filter(method -> Modifier.isPublic(method.getModifiers()))
                        .map(Method::getName))
                .isNotEmpty()
                .filteredOn(name -> !page.contains("`" + name + "("))
                .as("methods of %s that docs/reference/testing.md lacks", type.getSimpleName())
                .isEmpty();
    }
}
