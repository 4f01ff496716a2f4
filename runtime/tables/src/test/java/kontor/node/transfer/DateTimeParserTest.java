package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import kontor.node.transfer.DateParts.Order;
import kontor.node.transfer.DateTimeParser.Hints;
import kontor.node.transfer.DateTimeParser.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dates and times are parsed as their author meant them, or the user is asked. */
class DateTimeParserTest {
    private static final Hints NOTHING = new Hints(null, null, null);
    private static final Hints BERLIN = new Hints(null, null, ZoneId.of("Europe/Berlin"));

    private static List<String> read(Kind kind, Hints known, String... cells) {
        var parser = new DateTimeParser("Geburtstag", kind, known);
        Stream.of(cells).forEach(parser::inspect);
        parser.settle(Questions.NOBODY);
        return Stream.of(cells).map(cell -> parser.parse(cell).asText()).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2024-02-01",
                "2024/2/1",
                "20240201",
                "1.2.2024",
                "01.02.2024",
                "1. Februar 2024",
                "1 Feb 2024",
                "01-Feb-2024",
                "February 1, 2024",
                "Feb. 1st, 2024",
                "1. Feb. 2024",
                "1 février 2024",
                "2024-02-01 00:00:00",
                "01.02.2024 0:00"
            })
    void aDateThatCanBeReadInOneWayOnlyIsRead(String cell) {
        assertThat(read(Kind.DATE, NOTHING, cell)).containsExactly("2024-02-01");
    }

    @Test
    void oneDateSettlesTheColumn() {
        assertThat(read(Kind.DATE, NOTHING, "01/02/2024", "31/12/2023")).containsExactly("2024-02-01", "2023-12-31");
        assertThat(read(Kind.DATE, NOTHING, "01/02/2024", "12/31/2023")).containsExactly("2024-01-02", "2023-12-31");
        assertThat(read(Kind.DATE, NOTHING, "05/05/2024")).containsExactly("2024-05-05");
    }

    @Test
    void theOrderOfDayAndMonthIsNeverGuessed() {
        assertThatThrownBy(() -> read(Kind.DATE, NOTHING, "01/02/2024"))
                .isInstanceOf(Unclear.class)
                .hasMessage(
                        "column 'Geburtstag': '01/02/2024' may mean 2024-02-01 (day first) or 2024-01-02 (month first);"
                                + " say --dates d/M/yyyy or --dates M/d/yyyy");
        assertThatThrownBy(() -> read(Kind.DATE, NOTHING, "01/02/2024", "31/12/2023", "12/31/2023"))
                .isInstanceOf(Unclear.class);
        assertThat(read(Kind.DATE, new Hints(Order.of("M/d/yyyy"), null, null), "01/02/2024"))
                .containsExactly("2024-01-02");
    }

    @Test
    void theCenturyOfTwoDigitsIsNeverGuessed() {
        assertThatThrownBy(() -> read(Kind.DATE, NOTHING, "24.12.45"))
                .isInstanceOf(Unclear.class)
                .hasMessageContaining("--years-from 1930");
        assertThat(read(Kind.DATE, new Hints(null, 1930, null), "24.12.45", "24.12.29"))
                .containsExactly("1945-12-24", "2029-12-24");
    }

    @ParameterizedTest
    @CsvSource({"31.02.2024", "12/2024", "45292", "morgen", "2024-13-01", "1.2.2024 14:30"})
    void anInvalidDateIsRefused(String cell) {
        assertThatThrownBy(() -> read(Kind.DATE, NOTHING, cell)).isInstanceOf(CellFormatException.class);
    }

    @Test
    void aMomentNeedsAZone() {
        assertThat(read(Kind.MOMENT, NOTHING, "2024-07-01T12:00:00Z", "01.07.2024 14:00 +02:00"))
                .containsExactly("2024-07-01T12:00:00Z", "2024-07-01T14:00:00+02:00");
        assertThatThrownBy(() -> read(Kind.MOMENT, NOTHING, "01.07.2024 14:00"))
                .isInstanceOf(Unclear.class)
                .hasMessageContaining("--zone");
        assertThat(read(Kind.MOMENT, BERLIN, "01.07.2024 14:00", "1/13/2024 2:30 PM"))
                .containsExactly("2024-07-01T14:00:00+02:00", "2024-01-13T14:30:00+01:00");
    }

    @Test
    void anHourThatAZoneHasTwiceOrNotAtAllIsRefused() {
        for (var cell : List.of("27.10.2024 02:30", "31.03.2024 02:30")) {
            assertThatThrownBy(() -> read(Kind.MOMENT, BERLIN, cell)).hasMessageContaining("clocks change");
        }
    }

    @Test
    void aDateAndTimeOfAClockOnTheWallHasNoZone() {
        assertThat(read(Kind.LOCAL, NOTHING, "13.01.2024 8:05")).containsExactly("2024-01-13T08:05:00");
    }

    @ParameterizedTest
    @CsvSource({
        "PT1H30M,PT1H30M",
        "1:30:00,PT1H30M",
        "90 min,PT1H30M",
        "1h 30min,PT1H30M",
        "'1,5 Stunden',PT1H30M",
        "2 days,PT48H",
        "-PT5M,PT-5M",
        "36:00:00,PT36H"
    })
    void durationsAreRead(String cell, String length) {
        assertThat(new DateTimeParser.OfDuration().parse(cell).asText()).isEqualTo(length);
    }

    @Test
    void aDurationOfTwoPartsIsNotGuessed() {
        assertThatThrownBy(() -> new DateTimeParser.OfDuration().parse("1:30")).isInstanceOf(CellFormatException.class);
        assertThatThrownBy(() -> new DateTimeParser.OfDuration().parse("90")).isInstanceOf(CellFormatException.class);
    }

    @Test
    void timesOfDayAreRead() {
        var parser = new DateTimeParser.OfDay();
        assertThat(Stream.of("8:05", "08:05:00", "8:05 AM", "8:05 Uhr")
                        .map(cell -> parser.parse(cell).asText()))
                .containsOnly("08:05:00");
        assertThatThrownBy(() -> parser.parse("25:00")).isInstanceOf(CellFormatException.class);
    }
}
