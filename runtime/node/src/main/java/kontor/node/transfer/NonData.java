package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import kontor.node.transfer.Table.Row;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the rows of a table that are not data: totals, subtotals, footers and repeated headers. The evidence is a
 * row's shape (gaps where others have values, an id unlike the others) and its sums. Where that is strong the row is
 * left out, where it is weak the row is refused, and a sum alone proves nothing: 1, 2, 3 is data.
 */
final class NonData {
    private static final int MAX_PATTERNS = 1_000;

    /** A label only tips the balance for a row that its sums or its shape have made suspect. */
    private static final Pattern LABEL = Pattern.compile("(?iu)(grand |sub ?-?|sous-)?(totals?|totale|totaal|totalt|sum"
            + "|summe|summa|suma|somme|soma|gesamt(summe|ergebnis)?|insgesamt|zwischensumme|celkem|razem|toplam|итого"
            + "|всего|σύνολο|合計|小計|総計|合计|总计|합계):?");

    private final Table table;
    private final int idColumn;
    private final BiFunction<Integer, JsonNode, @Nullable BigDecimal> numbers;
    private final long[] filled;
    private final Map<String, Integer> patterns = new HashMap<>();
    private long rows;
    private long lastWideLine;

    /** The judgement of a row. */
    enum Verdict {
        DATA(""),
        UNLIKE("is imported, but looks unlike the other rows"),
        TOTAL("is a total"),
        FOOTER("is a remark"),
        HEADER("repeats the header"),
        MAYBE_TOTAL("looks like the sum of the others, not like a row"),
        MAYBE_REMARK("looks like a heading or a remark, not like a row");

        final String text;

        Verdict(String text) {
            this.text = text;
        }

        boolean isLeftOut() {
            return this == TOTAL || this == FOOTER || this == HEADER;
        }

        boolean isDoubt() {
            return this == MAYBE_TOTAL || this == MAYBE_REMARK;
        }
    }

    /** Creates a judge; {@code numbers} returns the number in a cell of a column, or null. */
    NonData(Table table, int idColumn, BiFunction<Integer, JsonNode, @Nullable BigDecimal> numbers) {
        this.table = table;
        this.idColumn = idColumn;
        this.numbers = numbers;
        this.filled = new long[table.header().size()];
    }

    /** Learns the shape of the rows in the first pass. */
    void inspect(Row row) {
        if (count(row) > 1) {
            rows++;
            lastWideLine = row.line();
            for (int i = 0; i < filled.length; i++) {
                filled[i] += has(row, i) ? 1 : 0;
            }
        }
        if (has(row, idColumn) && hasWords(row) && patterns.size() < MAX_PATTERNS) {
            patterns.merge(pattern(id(row)), 1, Integer::sum);
        }
    }

    /** Begins a later pass. */
    Pass pass() {
        return new Pass();
    }

    // --- the shape of one row

    private String id(Row row) {
        return Cells.plain(row.cell(idColumn).asText(""));
    }

    /** A dash or a line of them is no value. */
    private static boolean has(Row row, int column) {
        var text = row.cell(column).asText("");
        for (int i = 0; i < text.length(); i++) {
            if ("-–—=_* ".indexOf(text.charAt(i)) < 0) {
                return true;
            }
        }
        return false;
    }

    private int count(Row row) {
        int count = 0;
        for (int i = 0; i < filled.length; i++) {
            count += has(row, i) ? 1 : 0;
        }
        return count;
    }

    /** Whether the row has, beside its id, something that is neither a number nor a currency. */
    private boolean hasWords(Row row) {
        for (int i = 0; i < filled.length; i++) {
            if (i != idColumn
                    && has(row, i)
                    && numbers.apply(i, row.cell(i)) == null
                    && !Currencies.isOne(row.cell(i).asText())) {
                return true;
            }
        }
        return false;
    }

    /** Whether the row lacks a value that most others have. */
    private boolean hasGap(Row row) {
        long others = rows - (count(row) > 1 ? 1 : 0);
        for (int i = 0; i < filled.length; i++) {
            if (i != idColumn && !has(row, i) && filled[i] > 0 && filled[i] * 3 >= others) {
                return true;
            }
        }
        return false;
    }

    private boolean isLabelled(Row row) {
        return row.cells().stream()
                .map(cell -> cell.asText(""))
                .anyMatch(text -> text.length() < 20 && LABEL.matcher(text).matches());
    }

    /** Reduces an id to the kinds of its characters: {@code K-1042} becomes {@code A-9}. */
    private static String pattern(String id) {
        var kinds = new StringBuilder();
        for (int i = 0; i < id.length() && kinds.length() < 12; i++) {
            char next = id.charAt(i);
            char kind = Character.isDigit(next)
                    ? '9'
                    : Character.isUpperCase(next)
                            ? 'A'
                            : Character.isLowerCase(next) ? 'a' : Character.isLetter(next) ? 'x' : next;
            if (kinds.isEmpty() || kinds.charAt(kinds.length() - 1) != kind) {
                kinds.append(kind);
            }
        }
        return kinds.toString();
    }

    private @Nullable BigDecimal[] values(Row row) {
        var values = new BigDecimal[filled.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = i != idColumn && has(row, i) ? numbers.apply(i, row.cell(i)) : null;
        }
        return values;
    }

    private boolean repeatsHeader(Row row) {
        List<String> header = table.header();
        for (int i = 0; i < header.size(); i++) {
            if (!header.get(i).equals(row.cell(i).asText(""))) {
                return false;
            }
        }
        return header.size() > 1;
    }

    /** Judges the rows in their order. */
    final class Pass {
        private final RunningSums sums = new RunningSums(filled.length);
        private final Set<String> patternsAbove = new HashSet<>();
        private int longestId;
        private boolean totalled;
        private boolean lookedAhead;

        private Pass() {}

        Verdict judge(Row row) {
            if (repeatsHeader(row)) {
                return Verdict.HEADER;
            }
            var values = values(row);
            var verdict = count(row) <= 1 ? lone(row) : wide(row, values);
            if (verdict == Verdict.TOTAL || verdict == Verdict.MAYBE_TOTAL) {
                sums.beginGroup();
                totalled = true;
            } else if (verdict == Verdict.DATA || verdict == Verdict.UNLIKE) {
                sums.add(values);
                totalled = false;
                if (verdict == Verdict.DATA && has(row, idColumn) && patternsAbove.size() < MAX_PATTERNS) {
                    patternsAbove.add(pattern(id(row)));
                    longestId = Math.max(longestId, id(row).length());
                }
            }
            return verdict;
        }

        private boolean isOdd(Row row) {
            var id = id(row);
            var pattern = pattern(id);
            int own = hasWords(row) ? 1 : 0;
            int alike = patterns.getOrDefault(pattern, 0);
            if (patternsAbove.contains(pattern) || alike > own) {
                return longestId > 0 && longestId <= 2 && id.length() > 4 && pattern.indexOf('9') < 0;
            }
            return patterns.size() < MAX_PATTERNS && (!patternsAbove.isEmpty() || patterns.size() > own);
        }

        // A row with one value may be a remark, the start of a row that was cut off, or a row that clears its fields.
        private Verdict lone(Row row) {
            if (filled.length < 2 || rows == 0) {
                return Verdict.DATA;
            }
            if (!has(row, idColumn)) {
                var sum = sums.match(values(row));
                var below = row.line() > lastWideLine;
                return count(row) == 0 && (id(row).length() != 1)
                        ? Verdict.FOOTER
                        : sum.terms() > 1 ? Verdict.TOTAL : below && totalled ? Verdict.FOOTER : Verdict.DATA;
            }
            if (!isOdd(row)) {
                return Verdict.DATA;
            }
            var id = id(row);
            var prose = id.indexOf(' ') > 0 || id.startsWith("#") || id.endsWith(":");
            if (row.line() > lastWideLine
                    && (totalled || (prose && patternsAbove.stream().noneMatch(one -> one.contains(" "))))) {
                return Verdict.FOOTER;
            }
            return row.flaw() != null
                    ? Verdict.DATA
                    : prose || id.chars().noneMatch(Character::isDigit) ? Verdict.MAYBE_REMARK : Verdict.UNLIKE;
        }

        private Verdict wide(Row row, @Nullable BigDecimal[] values) {
            var sum = sums.match(values);
            var gap = hasGap(row);
            if (!has(row, idColumn)) {
                var sure = isLabelled(row) || sum.isImprobable() || (sum.terms() > 1 && (gap || !hasWords(row)));
                return sum.terms() > 0 && sure ? Verdict.TOTAL : Verdict.DATA;
            }
            if (sum.terms() > 0) {
                return summing(row, sum, gap);
            }
            return gap || !hasWords(row) ? notSumming(row, values, gap) : Verdict.DATA;
        }

        private Verdict summing(Row row, RunningSums.Match sum, boolean gap) {
            var odd = isOdd(row);
            var words = hasWords(row);
            var last = row.line() == lastWideLine;
            var named = isLabelled(row) && (sum.terms() > 1 || odd || !words);
            var telling = named || (sum.isImprobable() && (odd || gap || last));
            if (words && !gap) {
                // A company may be called Total, and a total may have its label beside a count in the id's column.
                var strange = odd || (named && !LABEL.matcher(id(row)).matches());
                return !telling ? Verdict.DATA : strange ? Verdict.MAYBE_TOTAL : Verdict.UNLIKE;
            }
            if (telling) {
                return odd || (named && !words) ? Verdict.TOTAL : Verdict.MAYBE_TOTAL;
            }
            var wordLike = id(row).chars().noneMatch(Character::isDigit);
            if (odd) {
                var sure = !words && (gap ? sum.terms() > 1 || wordLike : sum.terms() > 1 && wordLike && last);
                return sure
                        ? Verdict.TOTAL
                        : sum.terms() > 1 ? Verdict.MAYBE_TOTAL : gap ? Verdict.UNLIKE : Verdict.DATA;
            }
            return gap && !words && wordLike && sum.terms() > 1 && id(row).length() > 3
                    ? Verdict.MAYBE_TOTAL
                    : Verdict.DATA;
        }

        private Verdict notSumming(Row row, @Nullable BigDecimal[] values, boolean gap) {
            var words = hasWords(row);
            if (!isOdd(row)) {
                return gap && !words && LABEL.matcher(id(row)).matches() ? Verdict.MAYBE_TOTAL : Verdict.DATA;
            }
            if (gap && !words && sums.isEmpty() && isSumOfAll(values)) {
                return Verdict.TOTAL;
            }
            if (isLabelled(row) || (gap && !words && sums.isFigure(values))) {
                return gap ? Verdict.MAYBE_TOTAL : Verdict.UNLIKE;
            }
            if (gap && (totalled || id(row).endsWith(":"))) {
                return Verdict.MAYBE_REMARK;
            }
            var label = id(row).chars().noneMatch(Character::isDigit);
            return !gap || words
                    ? Verdict.DATA
                    : label && row.line() == lastWideLine ? Verdict.MAYBE_TOTAL : Verdict.UNLIKE;
        }

        // A total may stand above its rows. All rows, itself included, then add up to its double.
        private boolean isSumOfAll(@Nullable BigDecimal[] values) {
            if (lookedAhead) {
                return false;
            }
            lookedAhead = true;
            var all = new RunningSums(filled.length);
            try {
                table.each(row -> all.add(values(row)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var doubled = new BigDecimal[values.length];
            for (int i = 0; i < values.length; i++) {
                var value = values[i];
                doubled[i] = value == null ? null : value.add(value);
            }
            return all.match(doubled).terms() > 2;
        }
    }
}
