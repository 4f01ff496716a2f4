package kontor.pekko.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "9,10",
        "2.0.0-rc9,2.0.0-rc10",
        "1.4.2,1.4.2-3-gfe12ab3",
        "1.4,1.4.1",
        "0.0.0,1",
        "1.9.0,1.10.0",
        "2.0.0-rc1,2.0.0",
        "1.4.2-fe12ab3,1.4.3-0a12ab3",
        "20260101120000,20260102090000"
    })
    void numbersAreOrdered(String lower, String higher) {
        assertThat(AppVersions.isLower(lower, higher)).isTrue();
        assertThat(AppVersions.isLower(higher, lower)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1.4,1.4.0", "0a12ab3,fe12ab3", "1234567,fe12ab3", "blue,green", "1.4.2-0a12ab3,1.4.2-fe12ab3"})
    void wordsAndHashesAreNot(String one, String other) {
        assertThat(AppVersions.isLower(one, other)).isFalse();
        assertThat(AppVersions.isLower(other, one)).isFalse();
    }
}
