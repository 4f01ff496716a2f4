package kontor.sdk.spi;

import java.io.InputStream;
import java.time.Duration;
import kontor.sdk.StoredFile;

/** The methods of {@link StoredFile}, as a run or the body of a step carries them out. For the runtime. */
public interface FileAccess {
    /** Returns the access of the current thread. Refused (KON-1101) outside a rule and its steps. */
    static FileAccess current() {
        var step = InsideStep.current();
        return step == null ? Run.current().fileAccess() : step.fileAccess();
    }

    /** Stores a file, and returns its id. */
    String create(String name, String type, InputStream content);

    StoredFile.About about(String id);

    InputStream open(String id);

    String link(String id, Duration validity);
}
