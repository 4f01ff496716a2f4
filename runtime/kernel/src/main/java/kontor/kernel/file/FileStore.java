package kontor.kernel.file;

import java.io.InputStream;
import java.time.Duration;
import kontor.kernel.model.Erased;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The files of a node or a rehearsal. All calls block. They are refused with KON-1800 or KON-1801 for a file that is unknown or forgotten,
 * with KON-1805 if the node has no place for files, and with KON-3xxx while that place or the store is away.
 */
public interface FileStore {
    /** Bound while a connector carries out an operation, on the thread that called it. */
    ScopedValue<FileStore> CURRENT = ScopedValue.newInstance();

    /** The longest validity of a link. */
    Duration MAX_VALIDITY = Duration.ofDays(366);

    /** Stores a file durably. If that is refused (KON-1802 to KON-1804, KON-1809), nothing is left of it. */
    StoredFile.About put(NewFile file, InputStream content);

    StoredFile.About about(String id);

    /** Opens a file. The stream fails before its last byte if the content is not the one that was stored. */
    InputStream open(String id);

    /** Returns a signed URL of a file, which is kept at least until the link expires. */
    String link(String id, Duration validity);

    /** Returns the caller who has uploaded a file; null for any other file. */
    default @Nullable String uploader(String id) {
        about(id);
        return null;
    }

    /** Returns the refusal of an id that names no file. */
    static KontorException unknown(String id) {
        return Erased.TEXT.equals(id)
                ? forgotten(id)
                : new KontorException(
                        Code.NO_SUCH_FILE,
                        "there is no file '" + id
                                + "'; it was never stored, or was deleted because nothing referred to it");
    }

    static KontorException forgotten(String id) {
        return new KontorException(Code.FILE_FORGOTTEN, "the file " + id + " was deleted when its person was erased");
    }

    /** Refuses (KON-1810) a validity that no link may have. */
    static void checkValidity(Duration validity) {
        if (!validity.isPositive() || validity.compareTo(MAX_VALIDITY) > 0) {
            throw new KontorException(
                    Code.INVALID_LINK_VALIDITY,
                    "a link was to be valid for " + validity + "; expected more than 0, and at most "
                            + MAX_VALIDITY.toDays() + " days");
        }
    }
}
