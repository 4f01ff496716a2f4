/**
 * The metrics for Prometheus, and the last hour's samples for the console. Begin with
 * {@link kontor.ingress.metrics.PrometheusMetrics}.
 */
@NullMarked
package kontor.ingress.metrics;

import org.jspecify.annotations.NullMarked;
