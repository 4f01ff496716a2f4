package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import kontor.kernel.file.FileStore;
import kontor.testkit.virtual.Witness;
import kontor.virtual.DefaultAnswers;
import kontor.virtual.RehearsalFiles;

/**
 * The default answers of a rehearsal.
 *
 * @deprecated The node no longer uses the test kit.
 */
@Deprecated
public final class StandIns {
    private final DefaultAnswers defaults = new DefaultAnswers();

    /** Returns the answer to a call. Refused for an operation that has no default. */
    public JsonNode answer(Witness.Call call, Instant now) {
        return defaults.to(call, now);
    }

    /** Returns a store for files that keeps them in memory. */
    public static FileStore files() {
        return new RehearsalFiles();
    }
}
