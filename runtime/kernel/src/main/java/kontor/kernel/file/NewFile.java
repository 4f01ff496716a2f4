package kontor.kernel.file;

import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A file that is to be stored. Refused (KON-1804) if its name is too long.
 *
 * @param name any text; it never becomes a path
 * @param type the media type as it was declared, which may be empty
 * @param key the same key with the same name and content gives the same file; null for a file that is always new
 * @param uploader the caller, who may read it
 */
public record NewFile(
        String name,
        String type,
        @Nullable String key,
        @Nullable String uploader) {
    /** The longest name, in characters, as in common file systems. */
    public static final int MAX_NAME = 255;

    public NewFile {
        name = name.isBlank() ? "file" : name;
        int length = name.codePointCount(0, name.length());
        if (length > MAX_NAME) {
            throw new KontorException(
                    Code.INVALID_FILE_NAME,
                    "the file's name has " + length + " characters; expected at most " + MAX_NAME);
        }
    }

    /** Returns a name that a browser or a mail program can save: without folders, control characters and marks that reverse text. */
    public static String saved(String name) {
        return name.replaceAll("[/\\\\\\p{Cc}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]", "_");
    }

    public static KontorException tooLarge(long maxBytes) {
        return new KontorException(
                Code.FILE_TOO_LARGE,
                "the file has more than " + maxBytes
                        + " bytes, which is the limit (kontor.files.max-size); nothing was stored");
    }
}
