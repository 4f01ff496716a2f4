package kontor.node.transfer;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Judges a last line that has all its cells but no line end. Many programs write that, and so does a transfer that
 * breaks off in the last cell. It is refused only if that cell lacks what all above it have.
 */
final class LastLine {
    private static final int MAX_LENGTH = 60;
    private static final Pattern DATE = Pattern.compile("\\d{1,4}[-/.]\\d{1,2}[-/.]\\d.*");
    private static final Pattern DECIMALS = Pattern.compile(".*\\d([.,]\\d{1,2}|[.,]\\d{4,})");

    /** The sign of a negative amount that comes last, so that nothing is missing before it. */
    private static final Pattern CLOSED = Pattern.compile(".*\\d[)-]");

    private int cells;
    private boolean allQuoted = true;
    private int decimals = -1;
    private boolean padded;
    private int dateLength = -1;

    /** Sees the last cell of a line that has its end. */
    void see(String cell, boolean quoted) {
        allQuoted &= quoted;
        cells++;
        if (!cell.isEmpty() && decimals != 0) {
            int own = decimals(cell);
            decimals = decimals < 0 || decimals == own ? own : 0;
            padded |= cell.endsWith("0");
        }
        if (!cell.isEmpty() && dateLength != 0) {
            int own = cell.length() <= MAX_LENGTH && DATE.matcher(cell).matches() ? cell.length() : 0;
            dateLength = dateLength < 0 || dateLength == own ? own : 0;
        }
    }

    private static int decimals(String cell) {
        var found = DECIMALS.matcher(cell);
        return cell.length() <= MAX_LENGTH && found.matches() ? found.group(1).length() - 1 : 0;
    }

    /** Returns the sign that the file was cut off in this cell, which has no quotes, or null if there is none. */
    @Nullable
    String whyCut(String cell) {
        if (cells < 2 || cell.isEmpty()) {
            return cells > 2 && allQuoted ? "lacks the quotes of those above it" : null;
        }
        if (decimals > 0
                && padded
                && decimals(CLOSED.matcher(cell).matches() ? cell.substring(0, cell.length() - 1) : cell) < decimals) {
            return "has fewer decimals than all above it";
        }
        return cell.length() < dateLength - 2 ? "is shorter than the dates above it" : null;
    }
}
