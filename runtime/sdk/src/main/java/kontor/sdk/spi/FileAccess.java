package kontor.sdk.spi;

import java.io.InputStream;
import java.time.Duration;
import kontor.sdk.StoredFile;
import org.jspecify.annotations.Nullable;

/** The methods of {@link StoredFile}, as a run or the body of a step carries them out. For the runtime. */
public interface FileAccess {
    /** Returns the access of the current thread. Refused (KON-1101) outside a rule and its steps. */
    static FileAccess current() {
        var step = InsideStep.current();
        return step == null ? Run.current().fileAccess() : step.fileAccess();
    }

    /** Tells the current run, if there is one, that its code has made a reference from a text. */
    static void noteText(String id) {
        if (InsideStep.current() != null || Run.CURRENT.isBound()) {
            current().suspect(id);
        }
    }

    /** Stores a file, and returns its id. */
    String create(String name, String type, InputStream content);

    StoredFile.About about(String id);

    InputStream open(String id);

    String link(String id, Duration validity);

    /** Returns who has uploaded a file; null for any other file. */
    default @Nullable String uploader(String id) {
        throw new UnsupportedOperationException(getClass().getName() + " knows no uploaders");
    }

    /** Lets the run use a file that a request to {@code /api} has named. */
    default void allow(String id) {}

    /** Notes an id that the code has had as text, which a caller at {@code /api} may have supplied. */
    default void suspect(String id) {}
}
