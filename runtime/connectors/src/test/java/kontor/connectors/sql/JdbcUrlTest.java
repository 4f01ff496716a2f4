package kontor.connectors.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdbcUrlTest {
    @ParameterizedTest
    @CsvSource({
        "h2:mem:books, true",
        "h2:memFS:books, true",
        "sqlite:, true",
        "sqlite::memory:, true",
        "sqlite:file:books?mode=memory&cache=shared, true",
        "h2:./members, false",
        "h2:tcp://db/mem:books, false",
        "sqlite:memory.db, false"
    })
    void aDatabaseInTheMemoryOfTheNodeIsRecognized(String url, boolean isInMemory) {
        assertThat(new JdbcUrl("jdbc:" + url).isInMemory()).isEqualTo(isInMemory);
    }
}
