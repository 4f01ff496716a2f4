package kontor.node.transfer;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The dialect of a CSV file, and the position of its header.
 *
 * @param separator the cell separator
 * @param quote the character around a cell that contains the separator
 * @param above the number of records above the header
 * @param header the column names
 * @param width the most cells of a row: more than the header has names if the lines end with separators
 */
record CsvFormat(char separator, char quote, int above, List<String> header, int width) {
    /** The most characters of a record. It is far more than a row may hold, because columns can be left out. */
    static final int MAX_RECORD = 4 * 1024 * 1024;

    /** The number of lines that are sampled to find the header and the separator. */
    private static final int SAMPLE_LINES = 100;

    private static final String SEPARATORS = ";,\t|";
    private static final Pattern NAMED = Pattern.compile("(?i)\"?sep=(.)\"?");

    /** A CSV record: its first line, and its cells, which are trimmed unless quoted. */
    record Record(long line, List<String> cells, boolean endsQuoted) {
        boolean isEmpty() {
            return cells.stream().allMatch(String::isEmpty);
        }
    }

    private static final class Handler extends AbstractBaseCsvCallbackHandler<Record> {
        private List<String> cells = new ArrayList<>();
        private long size;
        private boolean quotedLast;

        @Override
        protected void handleBegin(long line) {
            cells = new ArrayList<>(cells.size());
            size = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            size += length;
            if (index >= Table.MAX_COLUMNS || size > MAX_RECORD) {
                throw new Unclear("line " + getStartingLineNumber() + " has more than "
                        + (size > MAX_RECORD ? MAX_RECORD + " characters" : Table.MAX_COLUMNS + " cells")
                        + "; are its line ends missing?");
            }
            quotedLast = quoted;
            var text = new String(buffer, offset, length);
            cells.add(quoted ? text : Cells.trimmed(text));
        }

        @Override
        protected Record buildRecord() {
            return new Record(getStartingLineNumber(), cells, quotedLast);
        }
    }

    /** Returns a reader of records; {@code isPart} allows the text to end inside a cell. */
    static CsvReader<Record> reader(Reader text, char separator, char quote, boolean isPart) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .quoteCharacter(quote)
                .maxBufferSize(MAX_RECORD)
                .skipEmptyLines(true)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(isPart)
                .trimWhitespacesAroundQuotes(true)
                .build(new Handler(), text);
    }

    // --- detection

    /** A possible format, scored by its known columns and by the records that are as wide as its header. */
    private record Candidate(CsvFormat format, int known, int even) {
        boolean isBetterThan(Candidate other) {
            return known != other.known
                    ? known > other.known
                    : even != other.even ? even > other.even : format.header.size() > other.format.header.size();
        }

        boolean isAsGoodAs(Candidate other) {
            return !isBetterThan(other) && !other.isBetterThan(this) && !format.header.equals(other.format.header);
        }
    }

    /**
     * Detects the format by choosing the separator that makes the most columns match fields of the noun.
     *
     * @param start the first lines
     * @param given the separator, if the user specified one
     * @param known tests whether a column name is recognized
     */
    static CsvFormat of(String start, @Nullable Character given, Predicate<String> known) {
        var first = NAMED.matcher(start.lines().findFirst().orElse(""));
        var named = first.matches() && !first.group(1).equals("\"") ? first.group(1) : null;
        if (given != null && "\"\r\n".indexOf(given) >= 0) {
            throw new Unclear("--separator cannot be a quote or a line end; expected one such as , ; | or tab");
        }
        var separators = given != null ? given.toString() : named != null ? named : SEPARATORS;
        Candidate best = null;
        Candidate second = null;
        for (char separator : separators.toCharArray()) {
            for (char quote : quotes(start).toCharArray()) {
                var next = separator == quote ? null : candidate(start, separator, quote, known);
                if (next == null) {
                    continue;
                }
                if (best == null || next.isBetterThan(best)) {
                    second = null;
                    best = next;
                } else if (next.isAsGoodAs(best)) {
                    second = next;
                }
            }
        }
        if (best == null) {
            throw new Unclear("line 1 cannot be read as the header of a table; is a quote missing, or one too many?");
        }
        if (second != null) {
            throw new Unclear("the separator is ambiguous: '" + best.format.separator + "' or '"
                    + second.format.separator + "'; say --separator '" + best.format.separator + "'");
        }
        return best.format;
    }

    private static String quotes(String start) {
        var header = start.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
        return header.startsWith("'") && header.endsWith("'") ? "\"'" : "\"";
    }

    private static @Nullable Candidate candidate(String start, char separator, char quote, Predicate<String> known) {
        var records = new ArrayList<Record>();
        try (var reader = reader(new StringReader(start), separator, quote, true)) {
            reader.stream().limit(SAMPLE_LINES).forEach(records::add);
        } catch (CsvParseException e) {
            // The lines above a stray quote still show the format, and reading the table reports its line.
            if (e.getCause() instanceof Unclear tooWide && records.isEmpty()) {
                throw tooWide;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (records.isEmpty()) {
            return null;
        }
        var matches = records.stream()
                .mapToInt(one -> (int) one.cells().stream().filter(known).count())
                .toArray();
        int most = IntStream.of(matches).max().orElse(0);
        // A title may precede the header, which is the first line with more than half of the best line's matches.
        int at = IntStream.range(0, matches.length)
                .filter(i -> most == 0 ? !records.get(i).isEmpty() : matches[i] * 2 > most)
                .findFirst()
                .orElse(0);
        var header = names(records.get(at).cells());
        int even = (int) records.stream()
                .skip(at)
                .filter(one -> one.cells().size() == records.get(at).cells().size())
                .count();
        var format = new CsvFormat(separator, quote, at, header, width(records.subList(at, records.size())));
        return new Candidate(format, matches[at], header.size() > 1 ? even : 0);
    }

    // One row with a further empty cell may have a separator in a value; if most have it, it is their program's habit.
    private static int width(List<Record> records) {
        int header = records.getFirst().cells().size();
        var rows = records.stream().skip(1).filter(one -> !one.isEmpty()).toList();
        var wider = rows.stream()
                .filter(one ->
                        one.cells().size() > header && one.cells().getLast().isEmpty())
                .mapToInt(one -> one.cells().size())
                .summaryStatistics();
        return wider.getCount() * 2 > rows.size() ? wider.getMin() : header;
    }

    // Trailing columns without a name are remnants of deleted ones.
    private static List<String> names(List<String> cells) {
        int size = cells.size();
        while (size > 1 && cells.get(size - 1).isEmpty()) {
            size--;
        }
        return List.copyOf(cells.subList(0, size));
    }
}
