package kontor.ingress.routes.tables;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.ingress.bodies.Schema;
import kontor.kernel.model.AmountCurrency;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.text.TimeText;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Counts rows and adds up one of their fields: in all, by group and by period. Each currency has sums of its own. */
final class Sums implements Consumer<Subtotal> {
    static final int MAX_LINES = 10_000;

    private static final Set<Class<?>> DATED = Set.of(
            Instant.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            LocalDateTime.class,
            LocalDate.class,
            YearMonth.class);
    private static final Comparator<String> TEXT = Comparator.nullsLast(Comparator.naturalOrder());
    private static final Comparator<Line> BY_KEY =
            Comparator.comparing(Line::key, TEXT).thenComparing(Line::currency, TEXT);
    private static final Comparator<Line> LARGEST_FIRST = Comparator.comparing(Line::currency, TEXT)
            .thenComparing(Line::sum, Comparator.reverseOrder())
            .thenComparing(Line::count, Comparator.reverseOrder())
            .thenComparing(BY_KEY);

    /** The length of a period. */
    enum Period {
        DAY,
        WEEK,
        MONTH,
        QUARTER,
        YEAR;

        LocalDate start(LocalDate day) {
            return switch (this) {
                case DAY -> day;
                case WEEK -> day.with(DayOfWeek.MONDAY);
                case MONTH -> day.withDayOfMonth(1);
                case QUARTER -> day.with(IsoFields.DAY_OF_QUARTER, 1);
                case YEAR -> day.withDayOfYear(1);
            };
        }
    }

    /**
     * The sums that a caller asks for.
     *
     * @param sum the field to add up; null only counts
     * @param by the field whose values are the groups
     * @param over the field whose dates decide the period
     * @param zone the zone in which an instant falls on a day
     */
    record Asked(
            @Nullable String sum,
            @Nullable String by,
            @Nullable String over,
            Period per,
            ZoneId zone) {}

    @Schema(name = "Sums", required = true)
    record Result(List<Line> totals, List<Line> groups, List<Line> periods) {}

    @Schema(name = "Sum", required = true)
    record Line(
            @Schema("The group's value, or the period's first day") @Nullable
            String key,

            @Nullable String currency,
            long count,
            BigDecimal sum) {
        Line plus(Line other) {
            return new Line(key, currency, count + other.count, sum.add(other.sum));
        }
    }

    private record Place(@Nullable String key, @Nullable String currency) {}

    private final NounModel noun;
    private final Asked asked;
    private final @Nullable AmountCurrency currencies;
    private final Map<Place, Line> totals = new HashMap<>();
    private final Map<Place, Line> groups = new HashMap<>();
    private final Map<Place, Line> periods = new HashMap<>();

    /** Refused (KON-3430, KON-3431) if the noun has no suitable fields of these names. */
    Sums(NounModel noun, Asked asked) {
        this.noun = noun;
        this.asked = asked;
        check(asked.sum, "is not numeric", Sums::isNumeric);
        check(asked.by, "cannot be grouped by", Sums::isSingle);
        check(asked.over, "is no date", shape -> shape instanceof Shape.Time(var type) && DATED.contains(type));
        currencies = asked.sum == null ? null : new AmountCurrency(noun, asked.sum);
    }

    private static boolean isNumeric(Shape shape) {
        return shape instanceof Shape.Whole || shape instanceof Shape.Decimal || shape instanceof Shape.Floating;
    }

    private static boolean isSingle(Shape shape) {
        return !(shape instanceof Shape.ListOf || shape instanceof Shape.MapOf || shape instanceof Shape.Struct);
    }

    private void check(@Nullable String field, String complaint, Predicate<Shape> fits) {
        if (field != null && !fits.test(shape(noun, field))) {
            throw new KontorException(
                    Code.INVALID_AGGREGATE,
                    "the field '" + field + "' of " + noun.name() + " " + complaint + ": it is "
                            + shape(noun, field).word());
        }
    }

    /** Returns the shape of a field with a dotted name. Refused (KON-3430) if there is none. */
    static Shape shape(NounModel noun, String field) {
        var shape = Filters.shape(noun, field);
        if (shape == null) {
            throw new KontorException(
                    Code.UNKNOWN_FIELD, noun.name() + " has no field '" + field + "'; GET /db lists the fields");
        }
        return shape;
    }

    /** Returns the subtotals to ask for. Their keys are the group, the currency's fields and the date. */
    Breakdown breakdown() {
        var keys = new ArrayList<Breakdown.Key>();
        if (asked.by != null) {
            keys.add(new Breakdown.Key(asked.by));
        }
        if (currencies != null) {
            currencies.fields().forEach(field -> keys.add(new Breakdown.Key(field)));
        }
        if (asked.over != null) {
            keys.add(new Breakdown.Key(asked.over, asked.zone));
        }
        return new Breakdown(
                keys, asked.sum == null ? List.of() : List.of(new Breakdown.Measure(Breakdown.Kind.SUM, asked.sum)));
    }

    @Override
    public void accept(Subtotal part) {
        var sum = asked.sum == null ? null : part.measures().getFirst();
        var amount = sum == null ? BigDecimal.ZERO : sum;
        var currency = currency(part.keys());
        add(totals, new Line(null, currency, part.rows(), amount));
        if (asked.by != null) {
            var group = Matching.text(shape(noun, asked.by), part.keys().getFirst());
            add(groups, new Line(group, currency, part.rows(), amount));
        }
        if (asked.over != null) {
            add(periods, new Line(period(part.keys().getLast(), asked.over), currency, part.rows(), amount));
        }
    }

    private static void add(Map<Place, Line> lines, Line line) {
        lines.merge(new Place(line.key, line.currency), line, Line::plus);
        if (lines.size() > MAX_LINES) {
            throw new KontorException(
                    Code.TOO_MANY_GROUPS,
                    "these rows fall into more than " + MAX_LINES
                            + " groups or periods; choose a field with fewer values or a longer period, or narrow the"
                            + " condition");
        }
    }

    private @Nullable String currency(List<JsonNode> keys) {
        if (currencies == null) {
            return null;
        }
        var fields = currencies.fields();
        int first = asked.by == null ? 0 : 1;
        return currencies.in(field -> keys.get(first + fields.indexOf(field)));
    }

    private @Nullable String period(JsonNode value, String field) {
        if (!value.isTextual() || !(shape(noun, field) instanceof Shape.Time(var type))) {
            return null;
        }
        var day = switch (TimeText.parse(value.textValue(), type)) {
            case LocalDate date -> date;
            case LocalDateTime time -> time.toLocalDate();
            case YearMonth month -> month.atDay(1);
            case Object time -> LocalDate.ofInstant(Instant.from((TemporalAccessor) time), asked.zone);
        };
        return asked.per.start(day).toString();
    }

    Result result() {
        return new Result(sorted(totals, BY_KEY), sorted(groups, LARGEST_FIRST), sorted(periods, BY_KEY));
    }

    private static List<Line> sorted(Map<Place, Line> lines, Comparator<Line> order) {
        return lines.values().stream().sorted(order).toList();
    }
}
