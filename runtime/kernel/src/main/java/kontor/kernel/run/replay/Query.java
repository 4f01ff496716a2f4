package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.function.Supplier;
import kontor.kernel.message.Outcome;

/**
 * A step that has listed or aggregated the rows of a noun.
 *
 * @param again asks the store once more, without a step
 */
public record Query(
        String noun, JsonNode request, int step, Instant startedAt, Outcome answer, Supplier<Outcome> again) {}
