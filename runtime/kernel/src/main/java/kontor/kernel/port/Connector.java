package kontor.kernel.port;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import kontor.kernel.port.Meters.Called;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/**
 * An adapter for an external service: mail, Slack, a payment provider. It is called on a virtual thread and may block.
 */
public interface Connector {
    /** Returns the name by which rules call it, such as {@code email}. */
    String name();

    /**
     * Returns whether an operation is read-only. Such an operation can safely be repeated after a crash, so the attempt
     * itself need not be recorded.
     */
    default boolean reads(String operation) {
        return false;
    }

    /**
     * Carries out an operation. It is called at least once, so it passes the key on if the service accepts one.
     *
     * @param operation the operation's name
     * @param request its argument
     * @param idempotencyKey the same for each attempt of one step
     * @return the result, which is recorded with the step
     * @throws kontor.sdk.KontorException for a permanent refusal, which the rule's body sees
     * @throws NotYet if the service needs more time
     * @throws Exception for any other failure, after which the run is retried
     */
    JsonNode call(String operation, JsonNode request, String idempotencyKey) throws Exception;

    /**
     * Returns how a call that returned counts in the metrics. "The mail server is down" is a result, but counts as a
     * failure.
     */
    default Called outcome(String operation, JsonNode answer) {
        return Called.DONE;
    }

    /** Says that a call cannot be made yet. Its step is repeated after the pause, under the same key, and uses up no attempt. */
    @ApiStatus.Internal
    final class NotYet extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final Duration pause;

        /** Creates one; the reason is shown as the run's error. */
        public NotYet(String reason, Duration pause) {
            super(reason);
            this.pause = pause;
        }

        /** Returns the time until the next try. */
        public Duration pause() {
            return pause;
        }
    }

    /** Returns the refusal of an operation that a connector does not have (KON-4002); {@code known} lists those that it has. */
    static KontorException unknownOperation(String connector, String operation, String known) {
        return new KontorException(
                Code.UNKNOWN_OPERATION,
                "the connector '" + connector + "' has no operation '" + operation + "'; it has " + known);
    }
}
