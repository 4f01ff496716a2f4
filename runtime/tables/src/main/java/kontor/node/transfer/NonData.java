package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kontor.node.transfer.Table.Row;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the rows of a table that are not data: totals, subtotals, footers and repeated headers. The evidence is a
 * row's shape (gaps where others have values, an id unlike the others) and its sums. Where that is strong the row is
 * left out, where it is weak the row is refused, and a sum alone proves nothing: 1, 2, 3 is data.
 */
final class NonData {
    /** A label only tips the balance for a row that its sums or its shape have made suspect. */
    private static final Pattern LABEL = Pattern.compile("(?iu)(grand |sub ?-?|sous-)?(totals?|totale|totaal|totalt|sum"
            + "|summe|summa|suma|somme|soma|gesamt(summe|ergebnis)?|insgesamt|zwischensumme|celkem|razem|toplam|итого"
            + "|всего|σύνολο|合計|小計|総計|合计|总计|합계):?");

    private final Table table;
    private final int idColumn;
    private final BiFunction<Integer, JsonNode, @Nullable BigDecimal> numbers;
    private final long[] filled;
    private final Map<IdForm, Integer> forms = new HashMap<>();
    /** The latest value of each column in the first pass. */
    private final Map<Integer, JsonNode> above = new HashMap<>();

    private long rows;
    private long lastWideLine;
    private long lastWideLineWithId;
    private long lastLineWithoutId;

    /** The judgement of a row. */
    enum Verdict {
        DATA(""),
        UNLIKE("is imported, but looks unlike the other rows"),
        SUMMING("is imported, although it holds the sum of the rows above it"),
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

        boolean isNoted() {
            return this == UNLIKE || this == SUMMING;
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
            lastWideLineWithId = has(row, idColumn) ? row.line() : lastWideLineWithId;
            for (int i = 0; i < filled.length; i++) {
                filled[i] += has(row, i) ? 1 : 0;
            }
        }
        if (count(row) > 0 && !has(row, idColumn)) {
            lastLineWithoutId = row.line();
        }
        if (has(row, idColumn) && hasWords(row) && !(hasGap(row) && hasOnlyPlacesOfNumbers(row))) {
            forms.merge(IdForm.of(id(row)), 1, Integer::sum);
        }
        IntStream.range(0, filled.length).filter(i -> has(row, i)).forEach(i -> above.put(i, row.cell(i)));
    }

    // A subtotal whose amount is cut off, or is #REF!, must not make the labels of the other subtotals look like ids.
    private boolean hasOnlyPlacesOfNumbers(Row row) {
        return IntStream.range(0, filled.length)
                .filter(i -> i != idColumn && has(row, i))
                .allMatch(i -> {
                    var cell = above.get(i);
                    return cell != null && numbers.apply(i, cell) != null;
                });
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

    /**
     * The look of an id.
     *
     * @param isCode whether it has digits or an at sign and no space, as no label has
     * @param first the Unicode category of its first character, which tells the case and caseless scripts
     * @param capitals whether it has no small letter
     */
    private record IdForm(boolean isCode, int first, boolean capitals, boolean spaced) {
        private static final IdForm CODE = new IdForm(true, 0, false, false);

        static IdForm of(String id) {
            var spaced = id.indexOf(' ') > 0;
            return id.isEmpty() || (!spaced && id.chars().anyMatch(c -> Character.isDigit(c) || c == '@'))
                    ? CODE
                    : new IdForm(
                            false,
                            Character.getType(id.charAt(0)),
                            id.chars().noneMatch(Character::isLowerCase),
                            spaced);
        }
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
        private final Set<IdForm> formsAbove = new HashSet<>();
        /** The columns in which a row since the last total has something that is no number, so that their sums are unknown. */
        private final BitSet unsummed = new BitSet();

        private long dataRows;
        private int longestId;
        private boolean totalled;
        private boolean lookedAhead;

        private Pass() {}

        Verdict judge(Row row) {
            if (repeatsHeader(row)) {
                return Verdict.HEADER;
            }
            var values = values(row);
            var verdict = count(row) <= 1 ? lone(row, values) : wide(row, values);
            if (verdict == Verdict.TOTAL || verdict == Verdict.MAYBE_TOTAL) {
                sums.beginGroup();
                unsummed.clear();
                totalled = true;
            } else if (verdict == Verdict.DATA || verdict.isNoted()) {
                sums.add(values);
                IntStream.range(0, values.length)
                        .filter(i -> values[i] == null && has(row, i))
                        .forEach(unsummed::set);
                // If it is a subtotal that does not add up, it must not hide the later ones.
                if (verdict == Verdict.UNLIKE) {
                    sums.beginGroup();
                }
                dataRows++;
                totalled = false;
                if (verdict == Verdict.DATA && has(row, idColumn) && row.flaw() == null) {
                    formsAbove.add(IdForm.of(id(row)));
                    longestId = Math.max(longestId, id(row).length());
                }
            }
            return verdict;
        }

        /** Whether the row's id is a word or a phrase that is unlike the ids of the others. */
        private boolean isOdd(Row row) {
            var id = id(row);
            var form = IdForm.of(id);
            if (form.isCode) {
                return false;
            }
            int own = hasWords(row) ? 1 : 0;
            var usual = formsAbove.contains(form) || forms.getOrDefault(form, 0) > own;
            return !usual && (!formsAbove.isEmpty() || forms.size() > own);
        }

        /** Whether the row's id is a much longer word than the ids above, which is evidence only beside a sum. */
        private boolean isLong(Row row) {
            var id = id(row);
            return longestId > 0 && id.length() > 2 * longestId + 1 && !IdForm.of(id).isCode;
        }

        // A row with one value may be a remark, the start of a row that was cut off, or a row that clears its fields.
        private Verdict lone(Row row, @Nullable BigDecimal[] values) {
            if (filled.length < 2 || rows == 0) {
                return Verdict.DATA;
            }
            var id = id(row);
            var below = row.line() > lastWideLine;
            if (!has(row, idColumn)) {
                if (sums.match(values).terms() > 1) {
                    return Verdict.TOTAL;
                }
                var ruled = count(row) == 0 && id.length() != 1;
                return ruled || (below && totalled) ? Verdict.FOOTER : Verdict.DATA;
            }
            if (!isOdd(row)) {
                // A word under a table whose ids are words may head the remarks that follow in other columns.
                var heads = !IdForm.of(id).isCode && row.line() > lastWideLineWithId && row.line() < lastLineWithoutId;
                return heads && row.flaw() == null ? Verdict.MAYBE_REMARK : Verdict.DATA;
            }
            var prose = id.indexOf(' ') > 0 || id.endsWith(":") || !Character.isLetter(id.charAt(0));
            if (below && (totalled || (prose && formsAbove.stream().noneMatch(IdForm::spaced)))) {
                return Verdict.FOOTER;
            }
            return row.flaw() == null ? Verdict.MAYBE_REMARK : Verdict.DATA;
        }

        private Verdict wide(Row row, @Nullable BigDecimal[] values) {
            var sum = sums.match(values);
            var gap = hasGap(row);
            if (!has(row, idColumn)) {
                var plain = gap || !hasWords(row) || row.line() == lastWideLine;
                var sure = sum.terms() > 0 && (isLabelled(row) || sum.isImprobable() || (sum.terms() > 1 && plain));
                return sure ? Verdict.TOTAL : Verdict.DATA;
            }
            if (sum.terms() == 0) {
                return notSumming(row, values, gap);
            }
            return hasWords(row) && !gap ? fullAndSumming(row, sum) : sparseAndSumming(row, sum, gap);
        }

        // A company may be called Total, and a total may have its label beside a count in the id's column.
        private Verdict fullAndSumming(Row row, RunningSums.Match sum) {
            var named = isLabelled(row);
            if (isOdd(row)) {
                return named || sum.terms() > 1 ? Verdict.MAYBE_TOTAL : Verdict.DATA;
            }
            if (named && sum.terms() > 1) {
                return LABEL.matcher(id(row)).matches() ? Verdict.SUMMING : Verdict.MAYBE_TOTAL;
            }
            return sum.isImprobable() ? Verdict.SUMMING : Verdict.DATA;
        }

        private Verdict sparseAndSumming(Row row, RunningSums.Match sum, boolean gap) {
            var words = hasWords(row);
            var last = row.line() == lastWideLine;
            var several = sum.terms() > 1;
            var named = isLabelled(row);
            if (isOdd(row) || (several && isLong(row))) {
                if (named || sum.isImprobable() || (!words && (gap || (several && last)))) {
                    return Verdict.TOTAL;
                }
                return several ? Verdict.MAYBE_TOTAL : Verdict.DATA;
            }
            if (named && !words) {
                return Verdict.TOTAL;
            }
            if ((named && several) || (sum.isImprobable() && (gap || last))) {
                return Verdict.MAYBE_TOTAL;
            }
            var id = id(row);
            var mayBeLabel = id.equals(String.valueOf(dataRows)) || (id.length() > 3 && !IdForm.of(id).isCode);
            if (words || !several || !mayBeLabel) {
                return Verdict.DATA;
            }
            return gap || (last && sum.terms() > 2) ? Verdict.MAYBE_TOTAL : Verdict.SUMMING;
        }

        private Verdict notSumming(Row row, @Nullable BigDecimal[] values, boolean gap) {
            if (!isOdd(row)) {
                return gap && LABEL.matcher(id(row)).matches() && !hasWords(row) ? Verdict.MAYBE_TOTAL : Verdict.DATA;
            }
            var words = hasWords(row);
            var last = row.line() == lastWideLine;
            if (!gap) {
                var counts = !words
                        && !forms.isEmpty()
                        && last
                        && Arrays.asList(values).contains(BigDecimal.valueOf(dataRows));
                return counts ? Verdict.MAYBE_TOTAL : !words && isLabelled(row) ? Verdict.UNLIKE : Verdict.DATA;
            }
            if (!words && sums.isEmpty() && isSumOfAll(values)) {
                return Verdict.TOTAL;
            }
            var maySum = unsummed.stream().anyMatch(i -> values[i] != null);
            if (isLabelled(row) || (!words && (last || maySum || sums.isFigure(values)))) {
                return Verdict.MAYBE_TOTAL;
            }
            if (totalled
                    || id(row).endsWith(":")
                    || (last && formsAbove.equals(Set.of(IdForm.CODE)) && id(row).contains(" "))) {
                return Verdict.MAYBE_REMARK;
            }
            return words && !last ? Verdict.DATA : Verdict.UNLIKE;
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
