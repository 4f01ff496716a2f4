package kontor.kernel.schedule;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * A cron expression in a time zone, with five fields (minute, hour, day of month, month, day of week) or six with
 * seconds first.
 *
 * <p>When the clocks change, hours given by {@code *} or a range follow real time: the schedule ticks whenever the
 * clock shows one of its times. Hours that are listed individually are times of day, and each ticks once a day: at the
 * end of the gap if the clocks skip it, and at its first occurrence if they repeat it.
 */
public final class Cron {
    /** If two schedules both tick more often than this, only their latest ticks are compared. */
    private static final int MAX_COMPARED = 1_000;

    private final String expression;
    private final ZoneId zone;
    private final WallTimes times;

    private Cron(String expression, ZoneId zone, WallTimes times) {
        this.expression = expression;
        this.zone = zone;
        this.times = times;
    }

    /** Parses an expression. Refused (KON-1102) if it is invalid. */
    public static Cron of(String expression, ZoneId zone) {
        try {
            return new Cron(expression, zone, WallTimes.of(expression));
        } catch (IllegalArgumentException e) {
            throw new KontorException(
                    Code.INVALID_CRON,
                    "'" + expression + "' is not a cron expression: " + e.getMessage()
                            + "; expected five fields (minute hour day-of-month month day-of-week), or six with seconds"
                            + " first");
        }
    }

    /** Parses the output of {@link #text}. Returns empty if this version cannot. */
    public static Optional<Cron> read(String text) {
        int zone = text.lastIndexOf(' ');
        try {
            return zone < 0
                    ? Optional.empty()
                    : Optional.of(of(text.substring(0, zone), ZoneId.of(text.substring(zone + 1))));
        } catch (KontorException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the expression and the zone as one string. */
    public String text() {
        return expression + " " + zone.getId();
    }

    public String expression() {
        return expression;
    }

    public ZoneId zone() {
        return zone;
    }

    /** Returns the first tick after an instant, or empty if there will never be one. */
    public Optional<Instant> next(Instant after) {
        return Stream.of(nextOfSpans(after), nextOfDay(after))
                .flatMap(Optional::stream)
                .min(Instant::compareTo);
    }

    private Optional<Instant> nextOfSpans(Instant after) {
        var rules = zone.getRules();
        var from = after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        while (true) {
            var offset = rules.getOffset(from);
            var wall = times.from(LocalDateTime.ofInstant(from, offset), times.spans());
            if (wall.isEmpty()) {
                return Optional.empty();
            }
            var tick = wall.get().toInstant(offset);
            var change = rules.nextTransition(from);
            if (change == null || tick.isBefore(change.getInstant())) {
                return Optional.of(tick);
            }
            from = change.getInstant();
        }
    }

    private Optional<Instant> nextOfDay(Instant after) {
        var wall = LocalDateTime.ofInstant(after, zone).truncatedTo(ChronoUnit.SECONDS);
        while (true) {
            var next = times.from(wall.plusSeconds(1), times.single());
            if (next.isEmpty()) {
                return Optional.empty();
            }
            wall = next.get();
            var tick = instantOf(wall);
            if (tick.isAfter(after)) {
                return Optional.of(tick);
            }
        }
    }

    private Instant instantOf(LocalDateTime wall) {
        var offsets = zone.getRules().getValidOffsets(wall);
        return offsets.isEmpty()
                ? zone.getRules().getTransition(wall).getInstant()
                : wall.toInstant(offsets.getFirst());
    }

    /** Returns the first ticks after an instant, at most {@code most}. */
    public List<Instant> following(Instant after, int most) {
        return Stream.iterate(next(after), Optional::isPresent, tick -> tick.flatMap(this::next))
                .flatMap(Optional::stream)
                .limit(most)
                .toList();
    }

    /** Returns the latest ticks in (after, until], oldest first, at most {@code most}. */
    public List<Instant> between(Instant after, Instant until, int most) {
        // Searches growing windows back from the end, to avoid walking through years of ticks that are a second apart.
        for (long seconds = 64; ; seconds *= 4) {
            var from = until.minusSeconds(seconds);
            var start = from.isBefore(after) ? after : from;
            var ticks = walk(start, until, most);
            if (ticks.size() >= most || !start.isAfter(after)) {
                return ticks;
            }
        }
    }

    private List<Instant> walk(Instant after, Instant until, int most) {
        var ticks = new ArrayDeque<Instant>();
        var next = next(after);
        while (next.isPresent() && !next.get().isAfter(until)) {
            ticks.add(next.get());
            if (ticks.size() > most) {
                ticks.removeFirst();
            }
            next = next(next.get());
        }
        return List.copyOf(ticks);
    }

    /** Returns the last tick in (after, until], or empty if there is none. */
    public Optional<Instant> last(Instant after, Instant until) {
        return between(after, until, 1).stream().findFirst();
    }

    /** Returns the last tick in (after, until] that both schedules have, or empty if there is none. */
    public Optional<Instant> last(Instant after, Instant until, Cron other) {
        var mine = between(after, until, MAX_COMPARED);
        var ticks = mine.size() < MAX_COMPARED ? mine : other.between(after, until, MAX_COMPARED);
        return ticks.reversed().stream()
                .filter(tick -> has(tick) && other.has(tick))
                .findFirst();
    }

    private boolean has(Instant tick) {
        return next(tick.minusSeconds(1)).equals(Optional.of(tick));
    }
}
