package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import kontor.kernel.file.FileStore;
import kontor.testkit.virtual.Witness;

/** The default answers of a rehearsal, for a copy of a store. Internal; it needs no test framework. */
public final class StandIns {
    private final RateCounter rates = new RateCounter();

    /** Returns the answer to a call. Refused for an operation that has no default. */
    public JsonNode answer(Witness.Call call, Instant now) {
        return call.connector().equals("rates") ? rates.take(call, now) : DefaultAnswers.to(call);
    }

    /** Returns a store for files that keeps them in memory. */
    public static FileStore files() {
        return new RehearsalFiles();
    }
}
