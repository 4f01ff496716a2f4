package kontor.kernel.flow;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The result of a run whose message a debounce or a batch has left to another run. */
public final class MergedRun {
    private static final String SUPERSEDED = "supersededBy";
    private static final String BATCHED = "batchedInto";

    private MergedRun() {}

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

    public static boolean isResult(@Nullable JsonNode result) {
        return result != null && result.size() == 1 && (result.has(SUPERSEDED) || result.has(BATCHED));
    }
}
