package kontor.node.cli.terminal;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A table with aligned columns. Long cells are truncated if it is too wide for the terminal. */
public final class TextTable {
    private static final String GAP = "  ";
    private static final int MIN_WIDTH = 12;
    private static final Pattern NUMBER = Pattern.compile("-?[\\d,]+(\\.\\d+)?");

    private final List<String> heads;
    private final List<List<String>> rows = new ArrayList<>();
    private final Set<String> untruncated = new HashSet<>();

    public TextTable(String... heads) {
        this(Arrays.asList(heads));
    }

    public TextTable(List<String> heads) {
        this.heads = List.copyOf(heads);
    }

    /** Exempts a column from truncation, because users copy its values. */
    public TextTable neverTruncate(String head) {
        untruncated.add(head);
        return this;
    }

    public TextTable row(String... cells) {
        return row(Arrays.asList(cells));
    }

    public TextTable row(List<String> cells) {
        if (cells.size() != heads.size()) {
            throw new IllegalArgumentException(cells.size() + " cells for " + heads.size() + " columns");
        }
        rows.add(List.copyOf(cells));
        return this;
    }

    /** Prints the table, within the given width if possible. */
    public void print(PrintWriter out, int width) {
        var widths = widths(width);
        var numeric = IntStream.range(0, heads.size()).mapToObj(this::isNumeric).toList();
        if (heads.stream().anyMatch(head -> !head.isEmpty())) {
            out.println(line(widths, numeric, heads));
        }
        rows.forEach(row -> out.println(line(widths, numeric, row)));
        out.flush();
    }

    /** Returns whether it can be printed in this width without truncating a cell. */
    public boolean fits(int width) {
        return IntStream.range(0, heads.size()).map(this::natural).sum() + GAP.length() * (heads.size() - 1) <= width;
    }

    private int[] widths(int width) {
        var widths = IntStream.range(0, heads.size()).map(this::natural).toArray();
        int gaps = GAP.length() * (heads.size() - 1);
        int over = Arrays.stream(widths).sum() + gaps - width;
        while (over > 0) {
            int widest = widest(widths);
            if (widest < 0) {
                break;
            }
            widths[widest]--;
            over--;
        }
        return widths;
    }

    private int natural(int column) {
        int longest = rows.stream()
                .mapToInt(row -> Text.length(row.get(column)))
                .max()
                .orElse(0);
        return Math.max(longest, Text.length(heads.get(column)));
    }

    /** Returns the widest column that may be truncated, or -1 if there is none. */
    private int widest(int[] widths) {
        return IntStream.range(0, widths.length)
                .filter(column -> widths[column] > MIN_WIDTH && !untruncated.contains(heads.get(column)))
                .reduce((one, other) -> widths[other] > widths[one] ? other : one)
                .orElse(-1);
    }

    private static String line(int[] widths, List<Boolean> numeric, List<String> cells) {
        var line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            var cell = Text.shortened(cells.get(i), widths[i]);
            var space = " ".repeat(widths[i] - Text.length(cell));
            line.append(i == 0 ? "" : GAP);
            line.append(numeric.get(i) ? space + cell : cell + space);
        }
        return line.toString().stripTrailing();
    }

    private boolean isNumeric(int column) {
        var cells = rows.stream()
                .map(row -> row.get(column))
                .filter(cell -> !cell.equals(Text.NOTHING))
                .toList();
        return !cells.isEmpty()
                && cells.stream().allMatch(cell -> NUMBER.matcher(cell).matches());
    }
}
