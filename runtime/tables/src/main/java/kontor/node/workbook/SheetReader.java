package kontor.node.workbook;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.jspecify.annotations.Nullable;

/** Makes one pass over the rows of a sheet. */
public final class SheetReader {
    private static final int COLUMNS = SpreadsheetVersion.EXCEL2007.getMaxColumns();
    private static final int LONGEST_ROW = 4 * XmlPart.LONGEST_TEXT;
    private static final int MOST_MERGED = 300_000;
    private static final Pattern RANGE = Pattern.compile("[A-Z]{1,3}[1-9]\\d{0,6}(:[A-Z]{1,3}[1-9]\\d{0,6})?");
    private static final Pattern SUM =
            Pattern.compile("(?:SUM\\(|SUBTOTAL\\(\\d+, ?)\\$?([A-Z]+)\\$?\\d+:\\$?\\1\\$?\\d+\\)");

    private final XmlPart xml;
    private final @Nullable SharedStrings strings;
    private final List<NumberFormat> formats;
    private final CellValues values;
    private final BitSet hiddenColumns = new BitSet();
    private final List<Merged> merged = new ArrayList<>();
    private int number;
    private boolean sums;

    /**
     * A row with at least one value.
     *
     * @param number its number as a spreadsheet shows it, from 1
     * @param hidden whether it is hidden or filtered out
     * @param sums whether a formula in it adds up other rows of its own column
     * @param cells the values by column, from 0
     */
    public record Row(int number, boolean hidden, boolean sums, SortedMap<Integer, Value> cells) {}

    /** Merged cells, from the first row and column to the last, counted as in {@link Row}. */
    public record Merged(int top, int left, int bottom, int right) {
        /** Returns the range as a spreadsheet names it, such as {@code B2:B4}. */
        public String name() {
            return letters(left) + top + ":" + letters(right) + bottom;
        }
    }

    /** The hidden columns and the merged cells, which are known only after the last row. */
    public record Layout(BitSet hiddenColumns, List<Merged> merged) {}

    SheetReader(XmlPart xml, @Nullable SharedStrings strings, List<NumberFormat> formats, CellValues values) {
        this.xml = xml;
        this.strings = strings;
        this.formats = formats;
        this.values = values;
    }

    /** Returns the name of a column, such as {@code AB}. */
    public static String letters(int column) {
        return CellReference.convertNumToColString(column);
    }

    /** Returns the number of the row that is being read, or 0. */
    int number() {
        return number;
    }

    Layout read(Predicate<Row> wantsMore) throws IOException, XMLStreamException {
        var more = true;
        while (more && xml.nextInside(0)) {
            switch (xml.name()) {
                case "col" -> column();
                case "mergeCell" -> merged();
                case "row" -> more = !isInData() || row(wantsMore);
                default -> {}
            }
        }
        return new Layout(hiddenColumns, merged);
    }

    // The anchors of controls have elements of the same names, deeper down.
    private boolean isInData() {
        return xml.depth() == 3;
    }

    private void column() throws XMLStreamException {
        if (isInData() && xml.isSet("hidden")) {
            int first = Math.clamp(xml.number("min", 1), 1, COLUMNS);
            hiddenColumns.set(first - 1, Math.clamp(xml.number("max", first), first, COLUMNS));
        }
    }

    private void merged() throws XMLStreamException {
        if (merged.size() == MOST_MERGED) {
            throw Archive.tooLarge("a sheet has more than " + MOST_MERGED + " ranges of merged cells");
        }
        var name = xml.attribute("ref", "");
        if (!RANGE.matcher(name).matches()) {
            throw new XMLStreamException("a range of merged cells is unreadable");
        }
        var range = CellRangeAddress.valueOf(name);
        merged.add(new Merged(
                range.getFirstRow() + 1, range.getFirstColumn(), range.getLastRow() + 1, range.getLastColumn()));
    }

    private boolean row(Predicate<Row> wantsMore) throws IOException, XMLStreamException {
        int previous = number;
        number = xml.number("r", number + 1);
        if (number <= previous) {
            throw new XMLStreamException("it follows row " + previous);
        }
        var hidden = xml.isSet("hidden");
        sums = false;
        var cells = new TreeMap<Integer, Value>();
        int column = -1;
        long characters = 0;
        for (int depth = xml.depth(); xml.nextInside(depth); ) {
            if (xml.name().equals("c")) {
                column = columnAfter(column);
                var value = cell(column);
                characters += value instanceof Value.Text(var text) ? text.length() : 0;
                if (characters > LONGEST_ROW) {
                    value = new Value.Unusable("(text)", "its row has more than " + LONGEST_ROW + " characters");
                }
                if (value != null && cells.put(column, value) != null) {
                    throw new XMLStreamException("it has two cells in column " + letters(column));
                }
            }
        }
        return cells.isEmpty() || wantsMore.test(new Row(number, hidden, sums, cells));
    }

    private int columnAfter(int previous) throws XMLStreamException {
        var name = xml.attribute("r", "");
        int end = 0;
        while (end < name.length() && Character.isLetter(name.charAt(end))) {
            end++;
        }
        int column = name.isEmpty() ? previous + 1 : CellReference.convertColStringToIndex(name.substring(0, end));
        if (end > 3 || column < 0 || column >= COLUMNS) {
            throw new XMLStreamException("a cell is in none of the " + COLUMNS + " columns");
        }
        return column;
    }

    private @Nullable Value cell(int column) throws IOException, XMLStreamException {
        var type = xml.attribute("t", "n");
        var format = format(xml.number("s", 0));
        String stored = null;
        var formula = false;
        for (int depth = xml.depth(); xml.nextInside(depth); ) {
            switch (xml.name()) {
                case "v" -> stored = xml.text();
                case "is" -> stored = xml.runs();
                case "f" -> {
                    formula = true;
                    var sum = SUM.matcher(xml.text());
                    sums |= sum.matches() && sum.group(1).equals(letters(column));
                }
                default -> {}
            }
        }
        if (type.equals("s") && stored != null && !stored.isBlank()) {
            if (strings == null) {
                throw new XMLStreamException("the part with its texts is missing");
            }
            stored = strings.get(XmlPart.whole(stored));
        }
        return values.of(type, stored, formula, format);
    }

    private NumberFormat format(int style) throws XMLStreamException {
        if (style == 0 && formats.isEmpty()) {
            return NumberFormat.GENERAL;
        }
        if (style < 0 || style >= formats.size()) {
            throw new XMLStreamException("a cell has style " + style + " of " + formats.size());
        }
        return formats.get(style);
    }
}
