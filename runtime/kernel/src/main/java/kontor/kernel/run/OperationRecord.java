package kontor.kernel.run;

import java.time.Instant;
import kontor.kernel.port.Gateway.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A manual operation on a run.
 *
 * @param operation the kind of operation
 * @param by the caller, null if unknown
 * @param at the time of the operation
 */
public record OperationRecord(Operation operation, @Nullable String by, Instant at) {}
