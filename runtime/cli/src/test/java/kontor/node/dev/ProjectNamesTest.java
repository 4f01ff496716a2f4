package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kontor.sdk.KontorException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectNamesTest {
    @ParameterizedTest
    @CsvSource({
        "bikes, bikes, bikes, Bikes",
        "my-business, my-business, mybusiness, MyBusiness",
        "MyBusiness, mybusiness, mybusiness, MyBusiness",
        "Müller & Söhne 2.0, muller-sohne-2-0, mullersohne20, MullerSohne20",
        "2fast, my-2fast, my2fast, My2fast",
        "class, class, myclass, Class",
        "java, java, myjava, Java",
        "order, order, order, OrderBusiness",
        "自転車, my-business, mybusiness, MyBusiness",
    })
    void aNameBecomesOneThatMavenAndJavaKnow(String name, String artifact, String pack, String type) {
        assertThat(ProjectNames.of(name, null)).isEqualTo(new ProjectNames(artifact, pack, type));
    }

    @Test
    void aPackageMayBeGiven() {
        assertThat(ProjectNames.of("bikes", "com.example.orders").pack()).isEqualTo("com.example.orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"com.example.class", "my-business", "java.orders", "kontor.orders", "a..b", ""})
    void aPackageThatJavaDoesNotTakeIsRefused(String pack) {
        assertThatThrownBy(() -> ProjectNames.of("bikes", pack))
                .isInstanceOf(KontorException.class)
                .hasMessageContaining("'" + pack + "'")
                .hasMessageContaining("com.example.orders");
    }
}
