package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import kontor.kernel.Limits;
import kontor.kernel.run.StepKind;

/** Counts the sends that have led to a run since its chain of messages last waited. Only those can be a tight loop. */
public final class ChainDepth {
    /** A shorter wait for other runs may be nothing but the backlog of a loop that fans out. */
    private static final Duration BACKLOG = Duration.ofMinutes(1);

    private int depth;
    private Duration slept = Duration.ZERO;

    ChainDepth(int depth) {
        this.depth = depth;
    }

    /** The sends that count for what the run does next. */
    public int sends() {
        return depth;
    }

    /** The sends that count for a message with this delay. */
    public int sends(Duration delay) {
        return slept.plus(delay).compareTo(Limits.CHAIN_PAUSE) >= 0 ? 0 : depth;
    }

    /** Notes a step for which the run was suspended between two of its times. */
    void waited(StepKind kind, JsonNode request, JsonNode result, Instant from, Instant to) {
        if (depth == 0 || to.isAfter(from.plus(BACKLOG))) {
            depth = 0;
        } else if (kind == StepKind.NEXT && !result.isNull()) {
            // A loop that feeds its own wait finds ever deeper messages.
            depth = Math.min(depth, result.path("depth").asInt());
        } else if (request.path("until").isTextual() && (kind == StepKind.SLEEP || kind == StepKind.NEXT)) {
            var asked =
                    Duration.between(from, Instant.parse(request.get("until").asText()));
            slept = asked.isPositive() ? slept.plus(asked) : slept;
            depth = sends(Duration.ZERO);
        }
    }
}
