package kontor.node.transfer;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes numbers that a spreadsheet has saved as it showed them: as {@code 4.00638E+12}, as {@code ########}, or
 * with zeros after the fifteenth digit. The last can be told only from a whole column.
 */
final class LostDigits {
    private static final Pattern SCIENTIFIC = Pattern.compile("[+-]?\\d(?:[.,](\\d{1,20}))?[Ee](\\+?)(\\d{1,3})");
    private static final Pattern HASHES = Pattern.compile("#{6,}");

    /** A narrow column shortens numbers from this exponent on, and any column those from {@link #LONG} on. */
    private static final int NARROW = 6;

    private static final int LONG = 11;
    private static final int KEPT = 15;

    /** So many zeros beyond the kept digits, and no other digit there, are no chance. */
    private static final int TELLING_ZEROS = 4;

    private final String column;
    private @Nullable Sighting first;
    private int zeros;
    private boolean disproved;

    LostDigits(String column) {
        this.column = column;
    }

    /** Returns whether a cell is a shortened number. In text, {@code 1E23} may be a code, so the plus must be there. */
    static boolean isShortened(String cell, boolean isNumber) {
        if (cell.length() < 4 || (cell.indexOf('E') < 0 && cell.indexOf('e') < 0)) {
            return cell.startsWith("#") && HASHES.matcher(cell).matches();
        }
        var found = SCIENTIFIC.matcher(cell);
        if (!found.matches()) {
            return false;
        }
        int decimals = found.group(1) == null ? 0 : found.group(1).length();
        int exponent = Integer.parseInt(found.group(3));
        return exponent > decimals
                && (found.group(2).isEmpty()
                        ? (isNumber || decimals > 2) && decimals > 1 && exponent >= LONG
                        : exponent >= NARROW);
    }

    /** Returns whether a number of JSON was written with an exponent in place of its last digits. */
    static boolean isShortened(BigDecimal number) {
        return number.scale() < 0 && number.precision() > 2 && number.precision() - number.scale() > LONG;
    }

    static CellFormatException refusal(String cell) {
        return new CellFormatException(Cells.quoted(cell)
                + " has lost digits, as when a spreadsheet shortens a long number; format the column as text in the"
                + " original and export it again, or write all digits");
    }

    /** Inspects a cell in the first pass. */
    void inspect(String cell, long line) {
        if (!disproved && isLong(cell)) {
            disproved = !endsInZeros(cell);
            // A number that is round before the fifteenth digit says nothing, and neither does a repeated one.
            if (!cell.startsWith("00", KEPT - 2)
                    && (first == null || !first.cell().equals(cell))) {
                zeros = Math.min(TELLING_ZEROS, zeros + cell.length() - KEPT);
                first = first == null ? new Sighting(cell, line) : first;
            }
        }
    }

    /** Returns whether a cell's last digits have been replaced by zeros. */
    boolean isZeroed(String cell) {
        return !disproved && zeros >= TELLING_ZEROS && isLong(cell);
    }

    List<Note> notes() {
        return disproved || first == null || zeros >= TELLING_ZEROS
                ? List.of()
                : List.of(new Note(
                        Note.Kind.NUMBERS,
                        column,
                        first + " may have lost digits: a spreadsheet keeps fifteen, and only zeros follow them"));
    }

    private static boolean isLong(String cell) {
        return cell.length() > KEPT
                && cell.length() <= 2 * KEPT
                && cell.charAt(0) != '0'
                && cell.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private static boolean endsInZeros(String cell) {
        return cell.chars().skip(KEPT).allMatch(c -> c == '0');
    }
}
