package kontor.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
    private static final Map<String, Class<?>> TYPES = Map.of(
            "date", LocalDate.class,
            "of day", LocalTime.class,
            "local", LocalDateTime.class,
            "length", Duration.class,
            "offset", OffsetDateTime.class,
            "zoned", ZonedDateTime.class,
            "moment", Instant.class);

    @ParameterizedTest
    @CsvSource({
        "2026-11-01, 2026-11-01T00:00:00Z",
        "2026-11-01T10:00:00Z, 2026-11-01T10:00:00Z",
        "2026-11-01t10:00:00z, 2026-11-01T10:00:00Z",
        "2026-11-01 10:00:00Z, 2026-11-01T10:00:00Z",
        "2026-11-01T10:00Z, 2026-11-01T10:00:00Z",
        "2026-11-01 10:00:00 UTC, 2026-11-01T10:00:00Z",
        "' 2026-11-01T10:00:00Z ', 2026-11-01T10:00:00Z",
        "2026-11-01T10:00:00+01:00, 2026-11-01T09:00:00Z",
        "2026-11-01T10:00:00 01:00, 2026-11-01T09:00:00Z",
        "2026-11-01 10:00:00 01:00, 2026-11-01T09:00:00Z",
        "2026-11-01 10:00:00+01, 2026-11-01T09:00:00Z",
        "2026-11-01 10:00:00 +0100, 2026-11-01T09:00:00Z",
        "2026-11-01T10:00:00-03:30, 2026-11-01T13:30:00Z",
        "2026-11-01T10:00+01:00[Europe/Berlin], 2026-11-01T09:00:00Z",
        "2026-11-01T10:00[Europe/Berlin], 2026-11-01T09:00:00Z",
        "2026-11-01T10:00:00.5Z, 2026-11-01T10:00:00.500Z",
        "'2026-11-01T10:00:00,123456789Z', 2026-11-01T10:00:00.123456789Z",
        "2026-12-31T24:00:00Z, 2027-01-01T00:00:00Z",
        "2016-12-31T23:59:60Z, 2016-12-31T23:59:59Z",
        "2016-12-31T23:59:60.5Z, 2016-12-31T23:59:59.500Z",
        "1990-12-31T15:59:60-08:00, 1990-12-31T23:59:59Z",
        "+12026-11-01T00:00:00Z, +12026-11-01T00:00:00Z"
    })
    void aMomentMayBeWrittenInManyWays(String text, String moment) {
        assertThat(TimeText.instant(text)).isEqualTo(Instant.parse(moment));
        assertThat(((OffsetDateTime) TimeText.parse(text, OffsetDateTime.class)).toInstant())
                .isEqualTo(Instant.parse(moment));
        assertThat(((ZonedDateTime) TimeText.parse(text, ZonedDateTime.class)).toInstant())
                .isEqualTo(Instant.parse(moment));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "tomorrow",
                "2026-02-30T00:00:00Z",
                "2026-11-01T25:00:00Z",
                "2026-11-01T24:01:00Z",
                "2026-11-01T10:00:60Z",
                "2026-11-01T23:59:60+01:00",
                "2026-11-01T10:00:00+25:00",
                "01.11.2026",
                "11/01/2026",
                "1793491200",
                "2026-11-01T10:00:00.1234567891Z",
                "2026-11-01T10:00[Europe/Atlantis]"
            })
    void anInvalidInstantIsRefused(String text) {
        assertThatThrownBy(() -> TimeText.instant(text))
                .isInstanceOf(DateTimeException.class)
                .hasMessage("expected a time as 2026-11-01T00:00:00Z");
    }

    @Test
    void aMissingZoneIsNamedNotGuessed() {
        assertThatThrownBy(() -> TimeText.instant("2026-11-01 10:00"))
                .hasMessage("expected a time with its zone, as 2026-11-01T10:00Z or 2026-11-01T10:00+01:00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-10-25T02:30[Europe/Berlin]", "2026-03-29T02:30[Europe/Berlin]"})
    void aTimeThatAZoneHasTwiceOrNeverIsNotGuessed(String text) {
        assertThatThrownBy(() -> TimeText.parse(text, ZonedDateTime.class))
                .hasMessageStartingWith("expected a time that Europe/Berlin has once on that day");
    }

    @ParameterizedTest
    @CsvSource({
        "date, 2026-11-01, 2026-11-01",
        "date, ' 2026-11-01', 2026-11-01",
        "of day, 09:00, 09:00",
        "of day, '09:00:00,5', 09:00:00.500",
        "local, 2026-11-01T09:00, 2026-11-01T09:00",
        "local, 2026-11-01 09:00:30, 2026-11-01T09:00:30",
        "local, 2026-11-01T24:00, 2026-11-02T00:00",
        "local, 2026-11-01, 2026-11-01T00:00",
        "length, PT1H30M, PT1H30M",
        "length, ' pt90m', PT1H30M",
        "offset, 2026-11-01T10:00:00+01:00, 2026-11-01T10:00+01:00",
        "zoned, 2026-11-01T10:00+01:00[Europe/Berlin], 2026-11-01T10:00+01:00[Europe/Berlin]",
        "zoned, 2026-11-01T10:00[Europe/Berlin], 2026-11-01T10:00+01:00[Europe/Berlin]"
    })
    void eachTypeKeepsWhatItHolds(String type, String text, String value) {
        assertThat(TimeText.parse(text, TYPES.get(type))).hasToString(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            date | 2026-11-01T00:00:00Z | a date as 2026-11-01
            of day | 24:00 | a time of day as 09:00:00
            local | 2026-11-01T09:00:00Z | a date and time without a zone, as 2026-11-01T09:00:00
            length | 1h | a duration as PT1H30M
            offset | noon | a time as 2026-11-01T00:00:00Z
            """)
    void anInvalidTimeIsRefusedWithAnExampleOfItsType(String type, String text, String expected) {
        assertThatThrownBy(() -> TimeText.parse(text, TYPES.get(type))).hasMessage("expected " + expected);
    }

    @Test
    void timesInTheirWrittenFormHaveTheOrderOfText() {
        var times = Stream.of(0, 44_000, 44_067, 44_670, 45_000, 3_600_000)
                .map(Instant::ofEpochMilli)
                .toList();
        assertThat(times.stream().map(TimeText::of).toList())
                .isSorted()
                .contains("1970-01-01T00:00:44.000Z", "1970-01-01T00:00:44.067Z");
        assertThat(TimeText.of(Instant.parse("2026-11-01T00:00:00.123456Z"))).isEqualTo("2026-11-01T00:00:00.123456Z");
    }
}
