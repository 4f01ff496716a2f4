package kontor.pekko.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.purge.RetentionPeriods;
import kontor.kernel.rate.LogLimit;
import kontor.kernel.text.TimeText;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of a rule that asks for rows from a time whose rows have expired. Its result is too small, and looks right. */
@ApiStatus.Internal
public final class LookBacks {
    private static final Logger LOG = LoggerFactory.getLogger(LookBacks.class);

    /** A query for exactly the period has computed its bound a moment before it is executed. */
    private static final Duration SLACK = Duration.ofMinutes(10);

    private final LogLimit limit = new LogLimit(Duration.ofHours(1));
    private volatile RetentionPeriods periods = RetentionPeriods.NONE;

    /** Sets the periods, which a query must not have to read from the store. */
    public void follow(RetentionPeriods current) {
        periods = current;
    }

    public void check(String rule, NounModel noun, Filter where, Instant now) {
        if (periods.of(noun.firstName()) instanceof Duration keep) {
            var oldest = now.minus(keep);
            since(noun, where)
                    .filter(since -> since.isBefore(oldest.minus(SLACK)) && limit.allows(rule + " " + noun.name(), now))
                    .ifPresent(since -> LOG.warn(
                            "{} the rule {} reads {} from {} on, but rows that were last written before {} have expired, so its"
                                    + " result may lack some; lengthen the period with ./kontor retention, or narrow the query."
                                    + " This is logged at most once an hour",
                            Code.QUERY_BEYOND_RETENTION,
                            rule,
                            noun.name(),
                            since,
                            oldest));
        }
    }

    /** Returns the earliest time that a condition asks for. One without a lower bound means whatever there is. */
    private static Optional<Instant> since(NounModel noun, Filter where) {
        return switch (where) {
            case Filter.Compare(var field, var operator, var value) ->
                switch (operator) {
                    case EQ, GT, GTE -> time(noun, field, value);
                    default -> Optional.empty();
                };
            case Filter.All(var parts) -> bounds(noun, parts).max(Comparator.naturalOrder());
            case Filter.Any(var parts) -> bounds(noun, parts).min(Comparator.naturalOrder());
            case Filter.Not _ -> Optional.empty();
        };
    }

    private static Stream<Instant> bounds(NounModel noun, List<Filter> parts) {
        return parts.stream().flatMap(part -> since(noun, part).stream());
    }

    private static Optional<Instant> time(NounModel noun, String field, JsonNode value) {
        if (!value.isTextual() || !(Filters.shape(noun, field) instanceof Shape.Time(var type))) {
            return Optional.empty();
        }
        try {
            return instant(TimeText.parse(value.textValue(), type));
        } catch (DateTimeException e) {
            // A warning must not fail the query.
            return Optional.empty();
        }
    }

    private static Optional<Instant> instant(Object value) {
        return switch (value) {
            case Instant time -> Optional.of(time);
            case OffsetDateTime time -> Optional.of(time.toInstant());
            case ZonedDateTime time -> Optional.of(time.toInstant());
            case LocalDateTime time -> Optional.of(time.toInstant(ZoneOffset.UTC));
            case LocalDate day -> Optional.of(day.atStartOfDay().toInstant(ZoneOffset.UTC));
            case YearMonth month -> Optional.of(month.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC));
            default -> Optional.empty();
        };
    }
}
