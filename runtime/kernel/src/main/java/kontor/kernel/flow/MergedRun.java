package kontor.kernel.flow;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The result of a run whose message a debounce, a batch or a join has left to another run. */
public final class MergedRun {
    private static final String SUPERSEDED = "supersededBy";
    private static final String BATCHED = "batchedInto";

    private static final String JOINED = "joinedRun";

    private MergedRun() {}

    /** Returns the result of a run whose event an open run has received. */
    @ApiStatus.Internal
    public static JsonNode joined(String open) {
        return Json.object().put(JOINED, open);
    }

    public static JsonNode supersededBy(String newer) {
        return Json.object().put(SUPERSEDED, newer);
    }

    public static JsonNode batchedInto(String batch) {
        return Json.object().put(BATCHED, batch);
    }

    /** Returns the run that executes the batch; null for any other result. */
    @ApiStatus.Internal
    public static @Nullable String batchOf(@Nullable JsonNode result) {
        return result == null ? null : result.path(BATCHED).textValue();
    }

    /** Returns the open run that has received the event; null for any other result. */
    @ApiStatus.Internal
    public static @Nullable String joinedBy(@Nullable JsonNode result) {
        return isResult(result) && result != null ? result.path(JOINED).textValue() : null;
    }

    public static boolean isResult(@Nullable JsonNode result) {
        return result != null
                && result.size() == 1
                && (result.has(SUPERSEDED) || result.has(BATCHED) || result.has(JOINED));
    }
}
