package kontor.node.transfer;

import static kontor.node.transfer.RandomTable.any;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One of the ways in which programs save a {@link RandomTable} as text.
 *
 * @param marks the decimal mark, and then the separator of thousands if there is one
 * @param money the form of an amount, with # for its figures
 * @param loss the form of a negative amount, with # for its figures and ¤ for the form of money around the rest
 * @param protection the form of digits that are text, with # for them
 */
record CsvDialect(
        Charset charset,
        boolean mark,
        char separator,
        boolean quotesAll,
        String lineEnd,
        boolean endsLine,
        String marks,
        String money,
        String loss,
        String dates,
        String protection,
        List<String> truths) {

    static CsvDialect next(RandomGenerator random, RandomTable table) {
        var encoding = any(
                random, random.nextBoolean() ? table.language().encodings() : List.of("UTF-8", "UTF-16LE", "UTF-16BE"));
        var charset = Charset.forName(encoding);
        var money = any(
                random, List.of("#", "#", "#", "$#", "# €", "€ #", "# EUR", "USD #", "£#", "# zł", "CHF #", "R$ #"));
        var marks = any(random, List.of(".", ",", ".,", ",.", ", ", ".'", ",\u00a0"));
        var encoder = charset.newEncoder();
        return new CsvDialect(
                charset,
                encoding.startsWith("UTF") && random.nextBoolean(),
                any(random, List.of(',', ';', '\t', '|')),
                random.nextInt(4) == 0,
                any(random, List.of("\n", "\r\n", "\r")),
                random.nextInt(4) > 0,
                encoder.canEncode(marks) ? marks : ",",
                encoder.canEncode(money) ? money : "#",
                any(random, List.of("-¤", "-¤", "(¤)", "¤-", "-#", "#-", "(#)")),
                any(
                        random,
                        List.of(
                                "yyyy-MM-dd",
                                "dd.MM.yyyy",
                                "d/M/yyyy",
                                "MM/dd/yyyy",
                                "MM.dd.yyyy",
                                "yy/MM/dd",
                                "dd-MM-yy",
                                "d MMM yyyy",
                                "ddMMyyyy")),
                any(random, List.of("#", "#", "'#", "=\"#\"", "\t#")),
                any(random, List.of(List.of("true", "false"), List.of("JA", "NEIN"), List.of("1", "0"))));
    }

    /** Returns the options that leave nothing to guess. */
    ImportOptions allOptions() {
        return new ImportOptions(
                charset, separator, marks.charAt(0), dates, 1930, null, null, Map.of(), Set.of(), false, null);
    }

    /** Returns the options without which a file says something else than was meant: its dates look like usual ones. */
    ImportOptions fewestOptions() {
        var unusual = dates.equals("MM.dd.yyyy") || dates.equals("yy/MM/dd");
        return new ImportOptions(
                null, null, null, unusual ? dates : null, 1930, null, null, Map.of(), Set.of(), false, null);
    }

    String text(RandomTable table) {
        var lines = new ArrayList<String>();
        if (table.title() != null) {
            lines.add(table.title());
            lines.add("");
        }
        lines.add(line(new ArrayList<>(RandomTable.HEADER)));
        table.lines().forEach(one -> lines.add(line(one.cells())));
        return (mark ? "\ufeff" : "") + String.join(lineEnd, lines) + (endsLine ? lineEnd : "");
    }

    private String line(List<@Nullable Object> cells) {
        return cells.stream().map(this::cell).map(this::quoted).collect(Collectors.joining("" + separator));
    }

    private String cell(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Boolean truth -> truths.get(truth ? 0 : 1);
            case LocalDate date -> DateTimeFormatter.ofPattern(dates, Locale.US).format(date);
            case Long count -> figures(BigDecimal.valueOf(count));
            case BigDecimal amount -> amount(amount);
            case String digits when digits.matches("\\d+") -> protection.replace("#", digits);
            default -> value.toString();
        };
    }

    private String amount(BigDecimal amount) {
        var figures = figures(amount.abs());
        if (amount.signum() >= 0) {
            return money.replace("#", figures);
        }
        return loss.contains("¤")
                ? loss.replace("¤", money.replace("#", figures))
                : money.replace("#", loss.replace("#", figures));
    }

    private String figures(BigDecimal number) {
        var text = String.format(Locale.US, "%,." + number.scale() + "f", number);
        return text.replace(".", "#").replace(",", marks.substring(1)).replace('#', marks.charAt(0));
    }

    private String quoted(String cell) {
        var needs = cell.chars().anyMatch(c -> c == separator || "\"\r\n\t".indexOf(c) >= 0);
        return quotesAll || needs ? "\"" + cell.replace("\"", "\"\"") + "\"" : cell;
    }
}
