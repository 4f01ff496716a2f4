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

    @Test
    void aFigureOfTheStoreHasBothItsNames() {
        var figures = Map.of("store_writes_total", 7.0, "store_queue_bytes", 3.0);
        try (var metrics = new PrometheusMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))) {
            assertThat(metrics.scrape(Map.of("store", () -> figures), true).lines())
                    .contains("kontor_store_store_writes 7.0", "kontor_store_store_queue_bytes 3.0")
                    .contains("kontor_store_writes_total 7.0", "kontor_store_queue_bytes 3.0")
                    .contains("# TYPE kontor_store_writes_total counter");
        }
    }
}
