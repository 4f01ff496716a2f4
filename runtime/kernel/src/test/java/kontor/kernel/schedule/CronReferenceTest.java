package kontor.kernel.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kontor.seeds.Seeded;
import kontor.seeds.SeededTest;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random expressions against a slow reference that looks at the clock minute by minute. */
@Tag("slow")
class CronReferenceTest {
    private static final int CASES = 150;
    private static final int MANY = 100_000;
    private static final int DAY = 1_440;

    /** A field's text, and what it means. */
    private record Text<T>(String text, T meaning) {}

    /** The hours of an expression: those of a range go on from hour to hour, the others are times of day. */
    private record Hours(IntPredicate range, IntPredicate single) {}

    private final Random random = new Random(14);

    private int any(int from, int to) {
        return from + random.nextInt(to - from + 1);
    }

    private Text<IntPredicate> minutes() {
        int a = any(0, 59);
        int b = any(0, 59);
        int step = any(2, 30);
        return switch (any(0, 4)) {
            case 0 -> new Text<>("*", _ -> true);
            case 1 -> new Text<>("*/" + step, minute -> minute % step == 0);
            case 2 -> new Text<>(a + "-" + b, between(a, b));
            case 3 -> new Text<>(a + "/" + step, minute -> minute >= a && (minute - a) % step == 0);
            default -> new Text<>(a + "," + b, minute -> minute == a || minute == b);
        };
    }

    private Text<Hours> hours() {
        int a = any(0, 5);
        int b = any(0, 5);
        IntPredicate none = _ -> false;
        return switch (any(0, 4)) {
            case 0 -> new Text<>("*", new Hours(_ -> true, none));
            case 1 -> new Text<>("*/2", new Hours(none, hour -> hour % 2 == 0));
            case 2 -> new Text<>("" + a, new Hours(none, hour -> hour == a));
            case 3 -> new Text<>(a + "," + b, new Hours(none, hour -> hour == a || hour == b));
            default -> new Text<>((a + 18) + "-" + b, new Hours(between(a + 18, b), none));
        };
    }

    private static IntPredicate between(int a, int b) {
        return a <= b ? value -> value >= a && value <= b : value -> value >= a || value <= b;
    }

    private static List<Instant> reference(
            IntPredicate minutes, Hours hours, ZoneId zone, Instant after, Instant until) {
        var ticks = new ArrayList<Instant>();
        var furthest = LocalDateTime.ofInstant(after, zone);
        for (var now = after.plusSeconds(60); !now.isAfter(until); now = now.plusSeconds(60)) {
            var wall = LocalDateTime.ofInstant(now, zone);
            boolean due = hours.range().test(wall.getHour()) && minutes.test(wall.getMinute());
            // A time of day is due when the clock first shows it or has gone past it.
            while (furthest.isBefore(wall)) {
                furthest = furthest.plusMinutes(1);
                due |= hours.single().test(furthest.getHour()) && minutes.test(furthest.getMinute());
            }
            if (due) {
                ticks.add(now);
            }
        }
        return ticks;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Europe/Berlin",
                "Australia/Lord_Howe",
                "Africa/Cairo",
                "America/Havana",
                "America/St_Johns",
                "Atlantic/Azores",
                "Pacific/Apia"
            })
    @Seeded
    void aroundChangedClocksEveryTickIsWhereTheClockShowsIt(String id) {
        Seeds.of(14).forEach(seed -> {
            random.setSeed(seed);
            var zone = ZoneId.of(id);
            for (int i = 0; i < CASES; i++) {
                var minutes = minutes();
                var hours = hours();
                var day = Instant.parse("2010-01-01T00:00:00Z").plus(any(0, 20 * 365), ChronoUnit.DAYS);
                var change = zone.getRules().nextTransition(day);
                var from = (change == null ? day : change.getInstant()).minus(Duration.ofHours(30));
                var until = from.plus(Duration.ofHours(60));
                var cron = Cron.of(minutes.text() + " " + hours.text() + " * * *", zone);

                assertThat(cron.between(from, until, MANY))
                        .as("%s in %s from %s", cron.expression(), zone, from)
                        .isEqualTo(reference(minutes.meaning(), hours.meaning(), zone, from, until));
            }
        });
    }

    private Text<Predicate<LocalDate>> daysOfMonth() {
        int day = any(1, 31);
        int other = any(1, 31);
        return switch (any(0, 7)) {
            case 0 -> new Text<>("*", _ -> true);
            case 1 -> new Text<>("*/" + (day + 1) / 2, date -> (date.getDayOfMonth() - 1) % ((day + 1) / 2) == 0);
            case 2 -> new Text<>(day + "-" + other, date -> between(day, other).test(date.getDayOfMonth()));
            case 3 -> new Text<>("L", date -> date.plusDays(1).getDayOfMonth() == 1);
            case 4 ->
                new Text<>(
                        "L-" + day % 31,
                        date -> date.plusDays(day % 31 + 1).getDayOfMonth() == 1
                                && date.plusDays(day % 31).getMonth() == date.getMonth());
            case 5 -> new Text<>("LW", date -> date.equals(lastWeekday(date)));
            case 6 -> new Text<>(day + "W", date -> date.equals(nearestWeekday(date, day)));
            default ->
                new Text<>(
                        day + ",L",
                        date -> date.getDayOfMonth() == day || date.getDayOfMonth() == date.lengthOfMonth());
        };
    }

    private static boolean isWeekday(LocalDate date) {
        return date.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0;
    }

    private static LocalDate lastWeekday(LocalDate date) {
        var last = date.with(TemporalAdjusters.lastDayOfMonth());
        while (!isWeekday(last)) {
            last = last.minusDays(1);
        }
        return last;
    }

    private static LocalDate nearestWeekday(LocalDate date, int day) {
        if (day > date.lengthOfMonth()) {
            return LocalDate.MIN;
        }
        var wanted = date.withDayOfMonth(day);
        return IntStream.of(0, -1, 1, -2, 2)
                .mapToObj(wanted::plusDays)
                .filter(near -> near.getMonth() == date.getMonth() && isWeekday(near))
                .findFirst()
                .orElseThrow();
    }

    private Text<Predicate<LocalDate>> daysOfWeek() {
        int day = any(0, 7);
        int other = any(0, 7);
        int week = any(1, 5);
        var name =
                List.of("sun", "Mon", "TUE", "wed", "thu", "fri", "sat", "sun").get(day);
        var named = DayOfWeek.of(day == 0 ? 7 : day);
        return switch (any(0, 4)) {
            case 0 -> new Text<>("*", _ -> true);
            case 1 -> new Text<>(name, date -> date.getDayOfWeek() == named);
            case 2 ->
                new Text<>(name + "-" + other, date -> {
                    var end = DayOfWeek.of(other == 0 ? 7 : other);
                    int length = (end.getValue() - named.getValue() + 7) % 7;
                    // The name stands for 0, so sun-7 is the whole week, as 0-7 is.
                    return (named == DayOfWeek.SUNDAY && other == 7)
                            || (date.getDayOfWeek().getValue() - named.getValue() + 7) % 7 <= length;
                });
            case 3 -> new Text<>(day + "L", date -> date.equals(date.with(TemporalAdjusters.lastInMonth(named))));
            default ->
                new Text<>(
                        name + "#" + week,
                        date -> date.getDayOfWeek() == named
                                && date.equals(date.with(TemporalAdjusters.dayOfWeekInMonth(week, named))));
        };
    }

    @SeededTest({14, 1618672471})
    void everyDayIsOneThatTheFieldsName(long seed) {
        random.setSeed(seed);
        var from = LocalDate.of(2027, 1, 1);
        for (int i = 0; i < CASES; i++) {
            var ofMonth = daysOfMonth();
            var ofWeek = daysOfWeek();
            var both = ofMonth.text().startsWith("*") || ofWeek.text().startsWith("*");
            var expected = both
                    ? ofMonth.meaning().and(ofWeek.meaning())
                    : ofMonth.meaning().or(ofWeek.meaning());
            var cron = Cron.of("0 0 " + ofMonth.text() + " * " + ofWeek.text(), ZoneOffset.UTC);
            var midnight = from.atStartOfDay(ZoneOffset.UTC).toInstant();

            assertThat(cron.between(midnight.minusSeconds(1), midnight.plusSeconds(2L * 365 * DAY * 60 - 1), MANY))
                    .as(cron.expression())
                    .isEqualTo(from.datesUntil(from.plusDays(2 * 365))
                            .filter(expected)
                            .map(date -> date.atStartOfDay(ZoneOffset.UTC).toInstant())
                            .toList());
        }
    }
}
