/**
 * The metrics for Prometheus, and the last hour's samples for the console. Begin with
 * {@link kontor.ingress.metrics.PrometheusMetrics}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.metrics;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
