package kontor.node.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The differences between a period in production and the same period with other code.
 *
 * @param messages the messages and ticks that were played
 * @param runs the runs of the copy
 * @param differences one for each rule and kind
 * @param sums the numeric fields of the rows that differ
 * @param notReproduced the runs and rows that cannot be compared; they are no differences
 * @param assumed the calls and steps that production has not answered for this request, and that differences may rest on
 * @param notCompared the places where the other code may differ unseen
 */
public record BacktestReport(
        Instant since,
        Instant until,
        long messages,
        long runs,
        List<Difference> differences,
        List<Sum> sums,
        List<Day> days,
        List<NotReproduced> notReproduced,
        long assumed,
        List<String> notes,
        List<String> notCompared) {
    /** A report that has compared everything. */
    public BacktestReport(
            Instant since,
            Instant until,
            long messages,
            long runs,
            List<Difference> differences,
            List<Sum> sums,
            List<Day> days,
            List<NotReproduced> notReproduced,
            long assumed,
            List<String> notes) {
        this(since, until, messages, runs, differences, sums, days, notReproduced, assumed, notes, List.of());
    }

    /** The answers to whether the other code makes a difference. */
    @ApiStatus.Internal
    public enum Verdict {
        SAME,
        DIFFERENT,
        CANNOT_TELL
    }

    public Verdict verdict() {
        if (!differences.isEmpty()) {
            return Verdict.DIFFERENT;
        }
        return notCompared.isEmpty() ? Verdict.SAME : Verdict.CANNOT_TELL;
    }

    /** The things that can differ. */
    public enum Kind {
        ROW,
        MAIL,
        CALL,
        /** The answer to a command from outside. */
        ANSWER,
        /** A run that fails on one side only. */
        FAILURE
    }

    /** The differences of one kind that count for a rule, with the first of them. */
    public record Difference(
            String rule, Kind kind, long count, long added, long removed, long changed, List<Example> examples) {}

    /** One difference. {@code was} is null for something that is added, and {@code wouldBe} for something that is removed. */
    public record Example(
            String what, @Nullable JsonNode was, @Nullable JsonNode wouldBe) {}

    /**
     * A numeric field, added up over the rows in which it differs.
     *
     * @param currency the currency of these amounts; null if the field has none
     * @param assumedRows the rows among them that rest on an assumed answer
     * @param by the first indexed text field of the noun, such as {@code account}; null if it has none
     * @param owners the number of different values of that field among these rows
     * @param days the difference by the day on which a row first differed
     */
    public record Sum(
            String noun,
            String field,
            @Nullable String currency,
            BigDecimal was,
            BigDecimal wouldBe,
            BigDecimal difference,
            long rows,
            long assumedRows,
            @Nullable String by,
            long owners,
            Map<String, BigDecimal> days) {}

    /** The number of differences on a day, in UTC. */
    public record Day(String day, long differences) {}

    /** The runs of a rule, and its rows, that cannot be compared for one reason. {@code example} is one of them. */
    public record NotReproduced(String rule, String reason, String explanation, long count, String example) {}
}
