package kontor.kernel.run;

import kontor.kernel.guard.Thrown;

/** Shortens texts and exceptions for the errors that are stored with runs. */
final class Excerpts {
    private static final int MAX_TEXT = 300;

    private Excerpts() {}

    /** Shortens a text to at most 300 characters. */
    static String brief(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT - 3) + "...";
    }

    /** Returns an exception's class, its message, and the place in the author's code where it was thrown. */
    static String brief(Throwable thrown) {
        return Thrown.describe(thrown);
    }
}
