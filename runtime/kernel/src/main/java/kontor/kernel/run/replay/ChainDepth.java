package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import kontor.kernel.Limits;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.run.StepKind;

/** Counts the sends that have led to a run since its chain of messages last waited. Only those can be a tight loop. */
public final class ChainDepth {
    /** A shorter wait for other runs may be nothing but the backlog of a loop that fans out. */
    private static final Duration BACKLOG = Duration.ofMinutes(1);

    /** Less than a pause, because the chain's own work uses up a part of a throttle's period. */
    private static final Duration TIMED_WAIT = Limits.CHAIN_PAUSE.dividedBy(2);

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

    /** Notes how long the run took to pass its rule's gates. A wait for a turn or a concurrency limit alone is only a backlog. */
    void admitted(FlowControl flow, Duration after) {
        boolean isTimed = flow.collect() != null || flow.limits().stream().anyMatch(limit -> limit.period() != null);
        if ((isTimed && after.compareTo(TIMED_WAIT) >= 0)
                || flow.limits().stream().anyMatch(ChainDepth::pacesEveryChain)) {
            depth = 0;
        }
    }

    // A throttle with a key does not: a loop may have a new key each time.
    private static boolean pacesEveryChain(FlowControl.Limit limit) {
        return limit.key() == null
                && limit.permits() < Limits.CHAIN
                && limit.period() instanceof Duration period
                && period.compareTo(Limits.CHAIN_PAUSE) >= 0;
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
