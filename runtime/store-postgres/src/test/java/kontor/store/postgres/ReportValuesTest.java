package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import kontor.kernel.model.Shape;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ReportValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OffsetDateTime | 2026-12-01T10:00-17:00                    | 2026-12-02 03:00Z
            OffsetDateTime | 2026-12-01T10:00:00.5+18:00               | 2026-11-30 16:00:00.5Z
            OffsetDateTime | 2026-12-01T10:00-16:30:15                 | 2026-12-02 02:30:15Z
            OffsetDateTime | 2026-12-01T10:00+15:59                    | 2026-11-30 18:01Z
            OffsetDateTime | 0001-01-01T00:00+18:00                    | 0001-12-31 06:00Z BC
            ZonedDateTime  | 2026-12-01T10:00+16:00[UTC+16:00]         | 2026-11-30 18:00Z
            ZonedDateTime  | 2026-12-01T10:00+01:00[Europe/Zurich]     | 2026-12-01 09:00Z
            Instant        | 2026-12-31T10:00:00.000000001Z            | 2026-12-31 10:00Z
            Instant        | 2026-12-01T10:00-25:00                    |
            Instant        | 2026-12-01T10:00+coffee                   |
            LocalDate      | 2028-02-29                                | 2028-02-29
            LocalDate      | 2000-02-29                                | 2000-02-29
            LocalDate      | 2026-04-30                                | 2026-04-30
            LocalDate      | 2100-02-29                                |
            LocalDate      | 2026-04-31                                |
            LocalDateTime  | 2026-02-30T10:00                          |
            Duration       | PT-1H-30M-0.5S                            | -01:30:00.5
            Duration       | PT999999999H999999999H999999999H          |
            """)
    void aTimeIsShownExactlyAndOtherTextAsNull(String type, String stored, String shown) throws ClassNotFoundException {
        var shape = new Shape.Time(Class.forName("java.time." + type));
        var expected = (shown == null ? "NULL" : ReportValues.literal(shown)) + "::" + ReportValues.type(shape);

        assertThat(Schemas.query(
                        Schemas.fresh(),
                        "SELECT (" + ReportValues.ofColumn(shape, "t.v") + ") IS NOT DISTINCT FROM " + expected
                                + " FROM (SELECT " + ReportValues.literal(stored) + "::text OFFSET 0) t(v)"))
                .containsExactly("t");
    }
}
