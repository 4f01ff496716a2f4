package kontor.kernel.run.replay;

import kontor.kernel.Limits;
import kontor.kernel.guard.Thrown;
import kontor.kernel.model.Sizes;
import kontor.kernel.provision.Secrets;

/** Shortens texts and exceptions for the errors that are stored with runs. */
public final class Excerpts {
    private static final int MAX_TEXT = 300;

    private Excerpts() {}

    /** Shortens a text to at most 300 characters. */
    public static String brief(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT - 3) + "...";
    }

    /** Shortens a text to at most this many characters, without splitting one. */
    public static String cut(String text, int characters) {
        return text.codePointCount(0, text.length()) <= characters
                ? text
                : text.substring(0, text.offsetByCodePoints(0, characters - 3)) + "...";
    }

    /** Returns an exception's class, its message, and the place in the author's code where it was thrown. */
    public static String brief(Throwable thrown) {
        return Thrown.describe(thrown);
    }

    /** Returns the message of a refusal, shortened to what can be stored. */
    public static String detail(Exception refusal) {
        return detail(refusal, Secrets.NONE);
    }

    /** Returns the message of a refusal by a business's code, without secrets. */
    public static String detail(Exception refusal, Secrets secrets) {
        var detail = secrets.struck(String.valueOf(refusal.getMessage()));
        // A character has at most six bytes in JSON.
        return Sizes.ofText(detail) <= Limits.DETAIL
                ? detail
                : detail.substring(0, detail.offsetByCodePoints(0, Limits.DETAIL / 6 - 1)) + "...";
    }
}
