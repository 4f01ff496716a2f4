package kontor.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Map;
import kontor.ingress.metrics.PrometheusMetrics;
import org.junit.jupiter.api.Test;

class PrometheusMetricsTest {
    @Test
    void theErrorsOfARouteBeginAtZeroAndCountOnlyStatus500() {
        try (var metrics = new PrometheusMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))) {
            metrics.expect("/events");
            metrics.recordRequest("POST", "/events", 503, 1);
            assertThat(metrics.scrape(Map.of(), true)).contains("kontor_http_errors_total{route=\"/events\"} 0.0");

            metrics.recordRequest("POST", "/events", 500, 1);
            assertThat(metrics.scrape(Map.of(), true)).contains("kontor_http_errors_total{route=\"/events\"} 1.0");
        }
    }
}
