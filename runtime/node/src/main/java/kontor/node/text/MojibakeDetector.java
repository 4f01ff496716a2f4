package kontor.node.text;

/**
 * Detects text that was wrongly decoded as Windows-1252. In the wrong encoding, accented letters become symbols or
 * capitals inside words (M„rz, MŠrz), or whole words consist of accented letters (Ïðèâåò).
 */
final class MojibakeDetector {
    /** Punctuation that legitimately occurs inside words: can’t, north–south, co·op. */
    private static final String TYPED = "’‘´–—…·\u00ad";

    private static final int MAX_ACCENTED_RUN = 3;

    private char before = ' ';
    private char last = ' ';
    private int run;
    private String problem = "some bytes have no character";

    /** Consumes the next character. Returns false once the text is implausible. */
    boolean accept(char next) {
        var wrong = isWithinWord(next) || isCapitalAtEnd(next) || isForeign(next);
        if (wrong) {
            problem = "it would read '" + before + last + next + "'";
        }
        before = last;
        last = next;
        return !wrong;
    }

    // A non-ASCII symbol or capital between letters.
    private boolean isWithinWord(char next) {
        return last >= 128
                && Character.isLetter(before)
                && Character.isLowerCase(next)
                && !Character.isLowerCase(last)
                && !Character.isSpaceChar(last)
                && TYPED.indexOf(last) < 0;
    }

    private boolean isCapitalAtEnd(char next) {
        return next >= 128 && Character.isUpperCase(next) && Character.isLowerCase(last);
    }

    private boolean isForeign(char next) {
        run = next >= 128 && Character.isLetter(next) ? run + 1 : 0;
        return run > MAX_ACCENTED_RUN;
    }

    /** Describes the problem that was found. */
    String problem() {
        return problem;
    }
}
