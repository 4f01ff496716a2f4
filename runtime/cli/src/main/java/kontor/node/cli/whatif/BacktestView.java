package kontor.node.cli.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.Text;
import kontor.node.whatif.BacktestReport;
import kontor.node.whatif.BacktestReport.Difference;
import kontor.node.whatif.BacktestReport.Sum;
import org.jspecify.annotations.Nullable;

/** Lays out a backtest. */
public final class BacktestView {
    private static final int PRINTED = 5;

    private BacktestView() {}

    public static Sheet of(BacktestReport report) {
        var sheet = new Sheet("Backtest from " + report.since().truncatedTo(ChronoUnit.SECONDS) + " to "
                + report.until().truncatedTo(ChronoUnit.SECONDS));

        sheet.say(Text.count(report.messages(), "message") + " and " + Text.count(report.runs(), "run") + ": "
                + verdict(report) + ".");
        report.notCompared().forEach(what -> sheet.say("Not compared: " + what + "."));
        report.sums().forEach(sum -> sheet.say(sentence(sum)));
        if (report.assumed() > 0) {
            sheet.say("Assumed answers: " + Text.number(report.assumed())
                    + ". Production has not answered these calls for the same request.");
        }
        report.notes().forEach(note -> sheet.say("Note: " + note));
        sheet.plot("Differences by day", byDay(report, day -> BigDecimal.valueOf(day.differences())));
        report.sums()
                .forEach(sum -> sheet.plot(
                        name(sum) + ": the difference by day",
                        byDay(report, day -> sum.days().getOrDefault(day.day(), BigDecimal.ZERO))));
        tables(sheet, report);
        return sheet;
    }

    private static String verdict(BacktestReport report) {
        long count = report.differences().stream().mapToLong(Difference::count).sum();
        return switch (report.verdict()) {
            case SAME ->
                report.notReproduced().isEmpty() ? "no difference" : "no difference in those that were reproduced";
            case DIFFERENT ->
                Text.count(count, "difference")
                        + (report.notCompared().isEmpty() ? "" : "; cannot tell whether there are more");
            case CANNOT_TELL -> "cannot tell whether anything differs";
        };
    }

    private static String name(Sum sum) {
        return sum.noun() + "." + sum.field() + (sum.currency() == null ? "" : " in " + sum.currency());
    }

    private static String sentence(Sum sum) {
        var change = sum.difference().signum() == 0
                ? "the same in total"
                : Sheet.amount(sum.difference().abs()) + (sum.difference().signum() > 0 ? " higher" : " lower");
        var owners = sum.by() == null ? "" : ", for " + Text.count(sum.owners(), "value") + " of " + sum.by();
        return name(sum) + " would have been " + change + ", in " + Text.count(sum.rows(), "row") + owners + "."
                + (sum.assumedRows() == 0
                        ? ""
                        : " This is a guess for " + Text.count(sum.assumedRows(), "row")
                                + ", because of assumed answers.");
    }

    private static Map<String, BigDecimal> byDay(
            BacktestReport report, Function<BacktestReport.Day, BigDecimal> value) {
        return report.days().stream()
                .collect(Collectors.toMap(BacktestReport.Day::day, value, BigDecimal::add, TreeMap::new));
    }

    private static void tables(Sheet sheet, BacktestReport report) {
        sheet.table(
                "Differences",
                List.of("Rule", "Kind", "Count", "Added", "Removed", "Changed"),
                report.differences().stream()
                        .map(one -> List.of(
                                one.rule(),
                                Json.wireName(one.kind()),
                                Text.number(one.count()),
                                Text.number(one.added()),
                                Text.number(one.removed()),
                                Text.number(one.changed()))),
                Integer.MAX_VALUE);
        sheet.table(
                "Sums of the rows that differ",
                List.of("Field", "Rows", "Was", "Would be", "Difference"),
                report.sums().stream()
                        .map(sum -> List.of(
                                name(sum),
                                Text.number(sum.rows()),
                                Sheet.amount(sum.was()),
                                Sheet.amount(sum.wouldBe()),
                                Sheet.amount(sum.difference()))),
                Integer.MAX_VALUE);
        sheet.table(
                "Not reproduced",
                List.of("Rule", "Count", "Reason", "Example"),
                report.notReproduced().stream()
                        .map(one -> List.of(
                                one.rule(),
                                Text.number(one.count()),
                                one.reason() + ": " + one.explanation(),
                                one.example())),
                Integer.MAX_VALUE);
        for (var one : report.differences()) {
            var kind = Json.wireName(one.kind());
            sheet.table(
                    one.rule() + ": " + one.examples().size() + " of " + Text.count(one.count(), kind),
                    List.of(kind, "Was", "Would be"),
                    one.examples().stream()
                            .map(example -> List.of(
                                    example.what(),
                                    shown(example.was(), example.wouldBe()),
                                    shown(example.wouldBe(), example.was()))),
                    PRINTED);
        }
    }

    /** Returns the parts of a value that the other does not have alike. */
    private static String shown(@Nullable JsonNode value, @Nullable JsonNode other) {
        if (value == null) {
            return Text.NOTHING;
        }
        var parts = new ArrayList<String>();
        collect("", value, other == null ? Json.object() : other, parts);
        return parts.isEmpty() && other == null ? "happens" : String.join(", ", parts);
    }

    private static void collect(String path, JsonNode value, JsonNode other, List<String> parts) {
        if (value.isObject()) {
            value.properties()
                    .forEach(member -> collect(
                            (path.isEmpty() ? "" : path + ".") + member.getKey(),
                            member.getValue(),
                            other.path(member.getKey()),
                            parts));
        } else if (!Equivalence.test(value, other)) {
            parts.add((path.isEmpty() ? "" : path + ": ") + Json.text(value));
        }
    }
}
