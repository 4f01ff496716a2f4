package kontor.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DaysTest {
    @Test
    void inEveryZoneTheDateChangesOnlyAtACut() {
        for (var name : ZoneId.getAvailableZoneIds()) {
            var zone = ZoneId.of(name);
            var seconds = new TreeSet<Integer>();
            var change = zone.getRules().nextTransition(Instant.EPOCH);
            while (change != null && change.getDateTimeAfter().getYear() < 2050) {
                var day = change.getDateTimeAfter().toLocalDate();
                Stream.of(
                                change.getInstant(),
                                day.atStartOfDay(zone).toInstant(),
                                day.plusDays(1).atStartOfDay(zone).toInstant())
                        .filter(at ->
                                !LocalDate.ofInstant(at, zone).equals(LocalDate.ofInstant(at.minusNanos(1), zone)))
                        .forEach(at -> seconds.add(
                                at.atOffset(ZoneOffset.UTC).toLocalTime().toSecondOfDay()));
                change = zone.getRules().nextTransition(change.getInstant());
            }
            assertThat(seconds).as(name).isSubsetOf(Days.cuts(zone));
        }
    }
}
