package kontor.node.transfer;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Guards formulas in the middle of a text. A spreadsheet that splits a file at another separator than its own does not
 * see the quotes around a cell, so that {@code x;=1+1} begins a new cell at the semicolon.
 */
final class InnerFormulas {
    /** The start of such a cell, the apostrophes that it has already, and the sign of a formula. */
    private static final Pattern START =
            Pattern.compile("([,;\\t|\\r\\n][ \"]*+)('*+)(?=([=+@-])([\\d.]++ ?[-+*/^&])?)");

    private InnerFormulas() {}

    /** Adds an apostrophe before each. */
    static String guarded(String text) {
        return replaced(text, true);
    }

    /** Reverses {@link #guarded}. */
    static String plain(String text) {
        return text.indexOf('\'') < 0 ? text : replaced(text, false);
    }

    private static String replaced(String text, boolean add) {
        int lastCall = Math.max(text.lastIndexOf('('), text.lastIndexOf('|'));
        return START.matcher(text).replaceAll(found -> {
            var marks = found.group(2);
            if (computes(found, lastCall)) {
                marks = add ? marks + "'" : marks.substring(Math.min(1, marks.length()));
            }
            return Matcher.quoteReplacement(found.group(1) + marks);
        });
    }

    // Dashes of lists and negative numbers are left alone, unless arithmetic or a call follows.
    private static boolean computes(MatchResult found, int lastCall) {
        return found.group(3).equals("=") || found.group(4) != null || found.end() < lastCall;
    }
}
