package kontor.kernel.text;

import org.jetbrains.annotations.ApiStatus;

/** Writes text into HTML. */
@ApiStatus.Internal
public final class Html {
    private Html() {}

    /** Escapes a text for an element, or for an attribute in double quotes. */
    public static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
