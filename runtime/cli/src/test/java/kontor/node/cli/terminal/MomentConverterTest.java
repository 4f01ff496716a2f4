package kontor.node.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The moments of {@code restore --at}. */
final class MomentConverterTest {
    private static Instant parse(String text, String zone) {
        return new MomentConverter(InstantSource.fixed(Instant.parse("2026-11-29T15:00:00Z")), ZoneId.of(zone))
                .convert(text);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            2026-11-29T14:01:00.000123Z, Europe/Berlin, 2026-11-29T14:01:00.000123Z
            2026-11-29T14:01:00+01:00, UTC, 2026-11-29T13:01:00Z
            2026-11-29 14:01 Europe/Berlin, UTC, 2026-11-29T13:01:00Z
            2026-11-29 14:01:30 utc, Europe/Berlin, 2026-11-29T14:01:30Z
            2026-11-29 14:01, UTC, 2026-11-29T14:01:00Z
            9:30 Europe/Berlin, UTC, 2026-11-29T08:30:00Z
            15m, UTC, 2026-11-29T14:45:00Z
            2 hours ago, UTC, 2026-11-29T13:00:00Z
            """)
    void aMomentIsReadAsPeopleTypeIt(String text, String zone, Instant expected) {
        assertThat(parse(text, zone)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            2026-11-29 14:01, has no zone
            2026-10-25 02:30 Europe/Berlin, write an offset
            16:00 UTC, in the future
            2026-11-29, expected a time
            2026-02-30 10:00 UTC, expected a time
            500ms, expected a time
            """)
    void aMomentThatCouldMeanTwoThingsOrNoneIsRefused(String text, String reason) {
        assertThatThrownBy(() -> parse(text, "Europe/Berlin")).hasMessageContaining(reason);
    }
}
