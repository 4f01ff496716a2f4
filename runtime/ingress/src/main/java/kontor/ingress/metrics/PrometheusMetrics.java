package kontor.ingress.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The metrics for Prometheus: requests by route and status, and those of the node, the store and the JVM. */
public final class PrometheusMetrics implements AutoCloseable {
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final int INTERNAL_ERROR = 500;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Pattern SUPERSEDED = Pattern.compile("(?m)^(# \\w+ )?process_cpu_time_ns_total .*\\n");

    /** The histograms of these names have the same values as their sums. */
    private static final Set<String> IN_HISTOGRAMS = Set.of("store_commit_seconds_total", "store_read_seconds_total");

    private final PrometheusMeterRegistry registry;
    private final ConcurrentHashMap<RequestKey, Timer> timers = new ConcurrentHashMap<>();
    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private final JvmGcMetrics collector = new JvmGcMetrics();
    private final LatencyHistogram latencies = new LatencyHistogram();

    private record RequestKey(String method, String route, int status) {}

    public PrometheusMetrics(PrometheusMeterRegistry registry) {
        this.registry = registry;
        collector.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        var nanos = registry.find("process.cpu.time").functionCounter();
        if (nanos != null) {
            FunctionCounter.builder("process.cpu.seconds", nanos, counter -> counter.count() / NANOS_PER_SECOND)
                    .description("The processor time that the process has used")
                    .register(registry);
        }
    }

    /** Registers a route's errors at zero, so that an alert sees the first one as an increase. */
    public void expect(String route) {
        errors(route);
    }

    private Counter errors(String route) {
        return Counter.builder("kontor.http.errors")
                .description("Requests that have ended with 500")
                .tag("route", route)
                .register(registry);
    }

    /**
     * Records a request. To bound the number of series, the route is its pattern, never its path, and a nonstandard
     * method is recorded as {@code other}.
     */
    public void recordRequest(String method, String route, int status, long nanos) {
        var key = new RequestKey(METHODS.contains(method) ? method : "other", route, status);
        var timer = timers.get(key);
        if (timer == null) {
            timer = timers.computeIfAbsent(key, this::timer);
        }
        timer.record(Duration.ofNanos(nanos));
        if (status == INTERNAL_ERROR) {
            errors(route).increment();
        }
        if (method.equals("POST") || route.startsWith("/api/")) {
            latencies.record(nanos);
        }
    }

    /** The response times of POST requests and of the business's own API. */
    public LatencyHistogram latencies() {
        return latencies;
    }

    private Timer timer(RequestKey key) {
        return Timer.builder("kontor.http.requests")
                .description("Requests by route and status")
                .tag("method", key.method)
                .tag("route", key.route)
                .tag("status", Integer.toString(key.status))
                .serviceLevelObjectives(
                        Duration.ofMillis(1),
                        Duration.ofMillis(5),
                        Duration.ofMillis(10),
                        Duration.ofMillis(50),
                        Duration.ofMillis(100),
                        Duration.ofMillis(500),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(5))
                .register(registry);
    }

    /** Registers a gauge, which is read on each scrape. */
    public void gauge(String name, String description, Supplier<Number> value) {
        // The routes are rebuilt for each release, and register their gauges again.
        registry.find("kontor." + name).gauges().forEach(registry::remove);
        Gauge.builder("kontor." + name, value).description(description).register(registry);
    }

    /**
     * Returns all metrics in Prometheus' text format, including the given ones, each under its prefix.
     *
     * @param withSuperseded whether to include the one name that Prometheus' conventions forbid in any form, for the dashboards
     *     that use it
     */
    public String scrape(Map<String, Supplier<Map<String, Double>>> metrics, boolean withSuperseded) {
        metrics.forEach((prefix, read) -> read.get().keySet().forEach(name -> registerOnce(prefix, name, read)));
        // A gauge's name may not end with _count.
        var text = registry.scrape().replace("# TYPE system_cpu_count gauge", "# TYPE system_cpu_count untyped");
        return withSuperseded ? text : SUPERSEDED.matcher(text).replaceAll("");
    }

    private void registerOnce(String prefix, String name, Supplier<Map<String, Double>> read) {
        var full = prefix + "." + name;
        if (!known.add(full)) {
            return;
        }
        var description = "The " + prefix + "'s " + name;
        Supplier<Number> value = () -> read.get().getOrDefault(name, Double.NaN);
        gauge(full, description, value);
        // A figure that repeats its prefix is also exported without the repetition.
        if (name.startsWith(prefix + "_") && !IN_HISTOGRAMS.contains(name)) {
            counterOrGauge(name, description, value);
        }
    }

    /** Registers a counter if the name ends with {@code _total}, and otherwise a gauge. */
    public void counterOrGauge(String name, String description, Supplier<Number> value) {
        if (name.endsWith("_total")) {
            // The registry refers weakly to the counted object.
            FunctionCounter.builder("kontor." + name, this, _ -> value.get().doubleValue())
                    .description(description)
                    .register(registry);
        } else {
            gauge(name, description, value);
        }
    }

    @Override
    public void close() {
        collector.close();
        registry.close();
    }
}
