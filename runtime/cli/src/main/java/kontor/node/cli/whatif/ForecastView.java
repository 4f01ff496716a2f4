package kontor.node.cli.whatif;

import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.node.cli.terminal.Text;
import kontor.node.whatif.ForecastReport;
import kontor.node.whatif.ForecastReport.Day;

/** Lays out a forecast. */
public final class ForecastView {
    private static final int BAR = 12;

    private ForecastView() {}

    public static Sheet of(ForecastReport report) {
        var sheet = new Sheet("Forecast" + (report.subject() == null ? "" : " for " + report.subject()) + " from "
                + report.from().truncatedTo(ChronoUnit.SECONDS) + " to "
                + report.until().truncatedTo(ChronoUnit.SECONDS));
        sheet.say("If no further message arrives: " + Text.count(total(report, Day::mails), "mail") + ", "
                + Text.count(total(report, Day::calls), "call") + ", " + Text.count(total(report, Day::writes), "write")
                + ".");
        if (report.assumed() > 0) {
            sheet.say("The answers of " + Text.count(report.assumed(), "call") + " are made up, as in a rehearsal.");
        }
        report.notes().forEach(note -> sheet.say("Note: " + note));
        plots(sheet, report);
        tables(sheet, report);
        return sheet;
    }

    private static long total(ForecastReport report, ToLongFunction<Day> count) {
        return report.days().stream().mapToLong(count).sum();
    }

    private static void plots(Sheet sheet, ForecastReport report) {
        sheet.plot("Mails", byDay(report, day -> BigDecimal.valueOf(day.mails())));
        sheet.plot("Calls", byDay(report, day -> BigDecimal.valueOf(day.calls())));
        sheet.plot("Writes", byDay(report, day -> BigDecimal.valueOf(day.writes())));
        report.rules().stream()
                .flatMap(work -> work.sums().keySet().stream())
                .distinct()
                .sorted()
                .forEach(field -> sheet.plot(
                        report.titleOf(field), byDay(report, day -> day.sums().getOrDefault(field, BigDecimal.ZERO))));
    }

    private static Map<String, BigDecimal> byDay(ForecastReport report, Function<Day, BigDecimal> value) {
        return report.days().stream().collect(Collectors.toMap(Day::day, value, BigDecimal::add, TreeMap::new));
    }

    private static void tables(Sheet sheet, ForecastReport report) {
        long most = report.days().stream()
                .flatMap(day -> day.rules().stream())
                .mapToLong(ForecastView::effects)
                .max()
                .orElse(1);
        sheet.table(
                "By rule",
                List.of("Rule", "Mails", "Calls", "Writes", "Sums"),
                report.rules().stream()
                        .map(work -> Stream.concat(counts(work), Stream.of(sums(report, work)))
                                .toList()),
                Integer.MAX_VALUE);
        sheet.table(
                "By day (UTC)",
                List.of("Day", "Rule", "Mails", "Calls", "Writes", "Plot", "Sums"),
                report.days().stream().flatMap(day -> day.rules().stream().map(work -> row(report, day, work, most))),
                Integer.MAX_VALUE);
        sheet.table(
                "Runs that would fail",
                List.of("Rule", "Runs", "Error"),
                report.failures().stream()
                        .map(one -> List.of(one.rule(), Text.number(one.count()), one.code() + " " + one.detail())),
                Integer.MAX_VALUE);
        sheet.table(
                "Next",
                List.of("At", "Rule", "Kind", "Effect"),
                report.next().stream()
                        .map(one -> List.of(
                                one.at().truncatedTo(ChronoUnit.SECONDS).toString(),
                                one.rule(),
                                one.kind(),
                                one.what())),
                report.subject() == null ? 5 : Integer.MAX_VALUE);
    }

    private static List<String> row(ForecastReport report, Day day, ForecastReport.Work work, long most) {
        var bar = "#".repeat((int) Math.ceilDiv(effects(work) * BAR, most));
        return Stream.of(Stream.of(day.day()), counts(work), Stream.of(bar, sums(report, work)))
                .flatMap(Function.identity())
                .toList();
    }

    private static long effects(ForecastReport.Work work) {
        return work.mails() + work.calls() + work.writes();
    }

    private static Stream<String> counts(ForecastReport.Work work) {
        return Stream.of(work.rule(), Text.number(work.mails()), Text.number(work.calls()), Text.number(work.writes()));
    }

    private static String sums(ForecastReport report, ForecastReport.Work work) {
        return work.sums().entrySet().stream()
                .map(sum -> report.titleOf(sum.getKey()) + " " + Sheet.amount(sum.getValue()))
                .collect(Collectors.joining("; "));
    }
}
