package kontor.kernel.run;

/** Shortens texts and exceptions for the errors that are stored with runs. */
final class Excerpts {
    private static final int MAX_EXCEPTION = 2_000;

    private static final int MAX_TEXT = 300;

    private Excerpts() {}

    /** Shortens a text to at most 300 characters. */
    static String brief(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT - 3) + "...";
    }

    /** Returns an exception's class, its message, and the place in the author's code where it was thrown. */
    static String brief(Throwable thrown) {
        var text = new StringBuilder(thrown.getClass().getSimpleName());
        if (thrown.getMessage() != null) {
            text.append(": ").append(thrown.getMessage());
        }
        for (var frame : thrown.getStackTrace()) {
            if (!frame.getClassName().startsWith("java.")
                    && !frame.getClassName().startsWith("kontor.kernel.")) {
                text.append(" (")
                        .append(frame.getFileName())
                        .append(':')
                        .append(frame.getLineNumber())
                        .append(')');
                break;
            }
        }
        return text.length() <= MAX_EXCEPTION ? text.toString() : text.substring(0, MAX_EXCEPTION);
    }
}
