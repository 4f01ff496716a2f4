package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.model.Json;
import kontor.node.transfer.DateParts.Order;
import org.jspecify.annotations.Nullable;

/**
 * Parses dates, with or without a time of day, as people and spreadsheets write them. A single {@code 31/12/2023}
 * proves that the day comes first in the whole column; without such proof, the user must decide.
 */
final class DateTimeParser implements CellParser {
    private static final int ANY = 2000;

    /** The type of the field. */
    enum Kind {
        DATE,
        /** A date and time of day without a zone. */
        LOCAL,
        /** An instant. */
        MOMENT
    }

    /**
     * The options that the user has given.
     *
     * @param order the order of day, month and year
     * @param firstYear the start of the hundred-year range for two-digit years
     * @param zone the zone of times that have none
     */
    record Hints(
            @Nullable Order order,
            @Nullable Integer firstYear,
            @Nullable ZoneId zone) {}

    private final String column;
    private final Kind kind;
    private final Set<Order> proven = EnumSet.noneOf(Order.class);
    private @Nullable Order order;
    private @Nullable Integer firstYear;
    private @Nullable ZoneId zone;
    private @Nullable String ambiguous;
    private @Nullable String shortYear;
    private @Nullable String zoneless;

    DateTimeParser(String column, Kind kind, Hints known) {
        this.column = column;
        this.kind = kind;
        this.order = known.order;
        this.firstYear = known.firstYear;
        this.zone = known.zone;
    }

    @Override
    public void inspect(String cell) {
        var parts = DateParts.of(Cells.trimmed(cell));
        if (parts == null) {
            return;
        }
        if (parts.shortYear() && shortYear == null) {
            shortYear = cell;
        }
        if (kind == Kind.MOMENT && zoneless == null && !TimeSyntax.hasZone(parts.rest())) {
            zoneless = cell;
        }
        if (parts.known().size() == 1) {
            return;
        }
        var dates = parts.known().stream()
                .filter(one -> parts.date(one, ANY) != null)
                .toList();
        if (dates.size() == 1) {
            proven.add(dates.getFirst());
        } else if (dates.size() == 2 && ambiguous == null && !sameEitherWay(parts)) {
            ambiguous = cell;
        }
    }

    private static boolean sameEitherWay(DateParts parts) {
        return parts.parts().get(0).equals(parts.parts().get(1));
    }

    // --- ambiguities

    @Override
    public void settle(Questions questions) {
        if (order == null && proven.size() == 1) {
            order = proven.iterator().next();
        }
        if (order == null && ambiguous != null) {
            order = chosenOrder(questions, ambiguous);
        }
        if (firstYear == null && shortYear != null) {
            firstYear = chosenYears(questions, shortYear);
        }
        if (zone == null && zoneless != null) {
            zone = chosenZone(questions, zoneless);
        }
    }

    private Order chosenOrder(Questions questions, String cell) {
        var parts = DateParts.of(Cells.trimmed(cell));
        var orders = List.of(Order.DAY_FIRST, Order.MONTH_FIRST);
        var answers = orders.stream()
                .map(one -> (parts == null ? cell : parts.date(one, ANY)) + " (" + one.description() + ")")
                .toList();
        return orders.get(questions.choose(
                "column '" + column + "': '" + cell + "' may mean " + String.join(" or ", answers),
                answers,
                "say --dates d/M/yyyy or --dates M/d/yyyy"));
    }

    private int chosenYears(Questions questions, String cell) {
        var years = List.of(1930, 2000);
        return years.get(questions.choose(
                "column '" + column + "': the year of '" + cell + "' has two digits",
                List.of("between 1930 and 2029", "between 2000 and 2099"),
                "say from which year on, as in --years-from 1930"));
    }

    private ZoneId chosenZone(Questions questions, String cell) {
        var zones = List.<ZoneId>of(ZoneId.systemDefault(), ZoneOffset.UTC);
        return zones.get(questions.choose(
                "column '" + column + "': '" + cell + "' has no time zone",
                List.of(zones.get(0).getId(), "UTC"),
                "say which zone it is in, as in --zone " + zones.get(0).getId() + " or --zone UTC"));
    }

    // --- parsing

    @Override
    public JsonNode parse(String cell) {
        var text = Cells.trimmed(cell);
        var parts = DateParts.of(text);
        var date = parts == null ? null : date(parts);
        if (isStandard(text)) {
            return Json.of(text);
        }
        if (parts == null || date == null) {
            throw CellFormatException.expected(description(), cell);
        }
        return switch (kind) {
            case DATE -> date(parts, date, cell);
            case LOCAL -> Json.of(date.atTime(timeOfDay(parts.rest(), cell)));
            case MOMENT -> moment(text, parts, date);
        };
    }

    // The node's own format passes through unchanged, including five-digit years and zone names.
    private boolean isStandard(String text) {
        if (kind != Kind.MOMENT && Character.isDigit(text.isEmpty() ? ' ' : text.charAt(0))) {
            return false;
        }
        try {
            var _ = kind == Kind.MOMENT ? ZonedDateTime.parse(text) : parsed(text);
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private TemporalAccessor parsed(String text) {
        return kind == Kind.DATE ? LocalDate.parse(text) : LocalDateTime.parse(text);
    }

    private @Nullable LocalDate date(DateParts parts) {
        int first = firstYear == null ? ANY : firstYear;
        if (order != null && parts.known().contains(order)) {
            return parts.date(order, first);
        }
        return parts.known().stream()
                .map(one -> parts.date(one, first))
                .filter(date -> date != null)
                .findFirst()
                .orElse(null);
    }

    // Spreadsheets add midnight to dates.
    private static JsonNode date(DateParts parts, LocalDate date, String cell) {
        if (!parts.rest().isEmpty() && !timeOfDay(parts.rest(), cell).equals(LocalTime.MIDNIGHT)) {
            throw CellFormatException.expected("a date without a time of day", cell);
        }
        return Json.of(date);
    }

    private static LocalTime timeOfDay(String rest, String cell) {
        var time = rest.isEmpty() ? LocalTime.MIDNIGHT : TimeSyntax.time(rest);
        if (time == null) {
            throw CellFormatException.expected("a date with a time of day and no zone", cell);
        }
        return time;
    }

    private JsonNode moment(String text, DateParts parts, LocalDate date) {
        int offset = TimeSyntax.zoneAt(parts.rest());
        var local = date.atTime(timeOfDay(Cells.trimmed(parts.rest().substring(0, offset)), text));
        return Json.of(
                offset < parts.rest().length()
                        ? local.atOffset(TimeSyntax.offset(parts.rest().substring(offset), text))
                        : placed(local, text));
    }

    private OffsetDateTime placed(LocalDateTime local, String cell) {
        var there = zone == null ? ZoneOffset.UTC : zone;
        var offsets = there.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw CellFormatException.expected(
                    "a time that " + there + " has once on that day (clocks change; add an offset such as +01:00)",
                    cell);
        }
        return local.atOffset(offsets.getFirst());
    }

    @Override
    public String description() {
        var what = switch (kind) {
            case DATE -> "date";
            case LOCAL -> "date and time";
            case MOMENT -> zone == null ? "time" : "time in " + zone;
        };
        return order == null ? what : what + ", " + order.description();
    }

    // --- without a date

    /** Parses a time of day. */
    record OfDay() implements CellParser {
        @Override
        public JsonNode parse(String cell) {
            var time = TimeSyntax.time(Cells.trimmed(cell));
            if (time == null) {
                throw CellFormatException.expected("a time of day such as 14:30", cell);
            }
            return Json.of(time);
        }

        @Override
        public String description() {
            return "time of day";
        }
    }

    /** Parses a duration. */
    record OfDuration() implements CellParser {
        @Override
        public JsonNode parse(String cell) {
            Duration length = TimeSyntax.duration(Cells.trimmed(cell));
            if (length == null) {
                throw CellFormatException.expected("a duration such as 1:30:00, 90 min or PT1H30M", cell);
            }
            return Json.of(length);
        }

        @Override
        public String description() {
            return "duration";
        }
    }
}
