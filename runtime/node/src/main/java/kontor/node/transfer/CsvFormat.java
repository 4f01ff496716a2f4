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
 */
record CsvFormat(char separator, char quote, int above, List<String> header) {
    /** The number of lines that are sampled to find the header and the separator. */
    private static final int SAMPLE_LINES = 100;

    private static final String SEPARATORS = ";,\t|";
    private static final Pattern NAMED = Pattern.compile("(?i)\"?sep=(.)\"?");

    /** A CSV record: its first line, and its cells, which are trimmed unless quoted. */
    record Record(long line, List<String> cells) {
        boolean isEmpty() {
            return cells.stream().allMatch(String::isEmpty);
        }
    }

    private static final class Handler extends AbstractBaseCsvCallbackHandler<Record> {
        private List<String> cells = new ArrayList<>();

        @Override
        protected void handleBegin(long line) {
            cells = new ArrayList<>(cells.size());
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            var text = new String(buffer, offset, length);
            cells.add(quoted ? text : Cells.trimmed(text));
        }

        @Override
        protected Record buildRecord() {
            return new Record(getStartingLineNumber(), cells);
        }
    }

    /** Returns a reader of records; {@code isPart} allows the text to end inside a cell. */
    static CsvReader<Record> reader(Reader text, char separator, char quote, boolean isPart) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .quoteCharacter(quote)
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
        var named = first.matches() ? first.group(1) : null;
        var separators = given != null ? given.toString() : named != null ? named : SEPARATORS;
        Candidate best = null;
        Candidate second = null;
        for (char separator : separators.toCharArray()) {
            for (char quote : quotes(start).toCharArray()) {
                var next = candidate(start, separator, quote, known);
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
            throw new Unclear("the file has no rows that can be read as a table; is a quote missing?");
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
        List<Record> records;
        try (var reader = reader(new StringReader(start), separator, quote, true)) {
            records = reader.stream().limit(SAMPLE_LINES).toList();
        } catch (CsvParseException e) {
            return null;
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
        return new Candidate(new CsvFormat(separator, quote, at, header), matches[at], header.size() > 1 ? even : 0);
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
