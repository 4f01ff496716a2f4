package kontor.kernel.flow;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A gate on a run's route. Its limits date from when the route was planned, and are used only if the rule is gone.
 *
 * @param period for a throttle, how long after a start its permit returns
 */
public record Stage(GateId gate, int permits, @Nullable Duration period) {}
