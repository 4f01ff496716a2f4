package kontor.node.transfer;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A number apart from what stands around it: a currency, and any of the ways to write that it is negative.
 *
 * @param figures the digits with their marks and exponent
 * @param negative whether it is negative
 * @param currency the currency's sign or code, or null
 * @param booked whether it is negative in an accountant's notation, rather than by a leading minus
 */
record Amount(String figures, boolean negative, @Nullable String currency, boolean booked) {
    /** A longer cell is no number, and is not looked at. */
    static final int MAX_LENGTH = 1_000;

    private static final String MINUS = "-−–—‐‑‒﹣－";
    /** Japanese accounts mark a loss with a triangle. */
    private static final String LOSS = "▲△";

    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern TOKEN = Pattern.compile("[\\p{L}\\p{Sc}]+\\.?|[^\\s\\p{Z}]");
    /** The dash of {@code 5,-} and {@code 5.–} stands for no cents. */
    private static final Pattern NO_CENTS = Pattern.compile("^[.,][" + MINUS + "]{1,2}");

    /** Splits a cell, or returns null if it is no amount. */
    static @Nullable Amount of(String cell) {
        if (cell.isEmpty() || cell.length() > MAX_LENGTH) {
            return null;
        }
        if (isDigit(cell.charAt(0)) && isDigit(cell.charAt(cell.length() - 1))) {
            return new Amount(cell, false, null, false);
        }
        int from = 0;
        int to = cell.length();
        while (from < to && !isDigit(cell.charAt(from))) {
            from++;
        }
        while (to > from && !isDigit(cell.charAt(to - 1))) {
            to--;
        }
        if (from == to) {
            return null;
        }
        // The point of "Fr.5" ends the abbreviation, and that of ".5" begins the number.
        if (from > 0 && isMark(cell.charAt(from - 1)) && (from == 1 || !Character.isLetter(cell.charAt(from - 2)))) {
            from--;
        }
        var figures = cell.substring(from, to);
        var after = cell.substring(to);
        var noCents = NO_CENTS.matcher(after);
        if (noCents.find() || (!after.isEmpty() && isMark(after.charAt(0)))) {
            figures += after.charAt(0);
            after = after.substring(noCents.find(0) ? noCents.end() : 1);
        }
        return around(figures, cell.substring(0, from), after);
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }

    private static boolean isMark(char character) {
        return character == '.' || character == ',';
    }

    private static @Nullable Amount around(String figures, String before, String after) {
        // The signs in their order, with # for the figures and - for any minus.
        var signs = new StringBuilder();
        String currency = null;
        var tokens = TOKEN.matcher(INVISIBLE.matcher(before + " # " + after).replaceAll(""));
        while (tokens.find()) {
            var token = tokens.group();
            if (!Currencies.isOne(token)) {
                signs.append(MINUS.contains(token) ? "-" : LOSS.contains(token) ? "▲" : token);
            } else if (currency == null) {
                currency = token;
            } else if (currency.length() == 1 && token.length() == 3) {
                // In "$5 USD" the code is the more exact.
                currency = token;
            } else if (token.length() != 1 || currency.length() != 3) {
                return null;
            }
        }
        return switch (signs.toString()) {
            case "#", "+#", "#+" -> new Amount(figures, false, currency, false);
            case "-#" -> new Amount(figures, true, currency, false);
            case "#-", "(#)", "<#>", "▲#", "（#）" -> new Amount(figures, true, currency, true);
            default -> null;
        };
    }
}
