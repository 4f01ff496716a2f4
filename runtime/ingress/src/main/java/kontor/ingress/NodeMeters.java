package kontor.ingress;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.kernel.model.Model;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Spans;
import kontor.kernel.run.RunState;
import org.jetbrains.annotations.ApiStatus;

/**
 * A node's meters for Prometheus. Each type, rule and noun of the model is registered at zero from the start, so that
 * an alert sees a rule's first failure as an increase. Unknown names are counted together as {@code other}, which
 * bounds the number of series.
 */
public final class NodeMeters implements Meters {
    private static final String OTHER = "other";
    private static final int MAX_KINDS = 64;
    private static final int MAX_OPERATIONS = 256;
    private static final List<RunState> ENDED =
            List.of(RunState.COMPLETED, RunState.FAILED, RunState.REFUSED, RunState.CANCELLED);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final MultiGauge held = MultiGauge.builder("kontor.retention.held.seconds")
            .description("How far beyond the retention period messages are kept for a wait")
            .register(registry);
    private final Spans spans;
    private final MetersByName<Counter> accepted;
    private final MetersByName<Counter> written;
    private final MetersByName<RuleMeters> rules;
    private final Map<String, Counter> kinds = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Map<Called, Timer>>> calls = new ConcurrentHashMap<>();
    private final Counter records;
    private final Counter events;
    private final Timer commits;
    private final Timer reads;
    private final Timer entityWaits;

    /** Meters that are looked up by a name in the model. */
    private record MetersByName<T>(Map<String, T> known, T other, Function<String, T> meter) {
        static <T> MetersByName<T> of(Function<String, T> meter) {
            return new MetersByName<>(new ConcurrentHashMap<>(), meter.apply(OTHER), meter);
        }

        void add(String name) {
            known.computeIfAbsent(name, meter);
        }

        T get(String name) {
            return known.getOrDefault(name, other);
        }
    }

    private record RuleMeters(
            Map<RunState, Counter> ended,
            Counter retries,
            Counter skipped,
            Counter missed,
            Timer duration,
            AtomicLong queued,
            Counter committed,
            Counter refused) {}

    /** Creates the model's meters, all at zero, without tracing. */
    public NodeMeters(Model model) {
        this(model, Spans.NONE);
    }

    /** Creates the model's meters, all at zero; {@code spans} receives the spans of messages and runs. */
    public NodeMeters(Model model, Spans spans) {
        this.spans = spans;
        accepted = MetersByName.of(type -> counter("messages.accepted", "Messages that were accepted", "type", type));
        written =
                MetersByName.of(noun -> counter("entity.writes", "Events of entities that are durable", "noun", noun));

        rules = MetersByName.of(this::ruleMeters);
        records = counter("journal.records", "Records of shards that are durable");
        events = counter("journal.events", "Events in records of shards that are durable");
        commits = timer("store.commit", "How long the store took to make a batch of writes durable", Buckets.SHORT);
        reads = timer("store.read", "How long the store took to answer", Buckets.SHORT);
        entityWaits = timer("transaction.wait", "How long a transaction waited for a reserved entity", Buckets.SHORT);
        add(model);
    }

    /** Adds the meters of a release. */
    void add(Model model) {
        model.types().forEach(accepted::add);
        model.nouns().forEach(noun -> written.add(noun.name()));
        model.rules().forEach(rule -> model.lineage().part(rule.name()).names().forEach(rules::add));
    }

    PrometheusMeterRegistry registry() {
        return registry;
    }

    private RuleMeters ruleMeters(String rule) {
        var ended = new EnumMap<RunState, Counter>(RunState.class);
        for (var state : ENDED) {
            ended.put(state, counter("runs.ended", "Runs that have ended", "rule", rule, "state", state.word()));
        }
        var retries = counter("run.retries", "Attempts that failed and are retried", "rule", rule);
        var took = timer(
                "run.duration",
                "From a message's acceptance to its run's end, sleeps and waits included",
                Buckets.LONG,
                "rule",
                rule);
        var skipped = counter(
                "schedule.ticks.skipped", "Ticks that passed while a run of their rule was in progress", "rule", rule);
        var missed =
                counter("schedule.ticks.missed", "Ticks of an outage that gave way to the latest one", "rule", rule);
        var queued = new AtomicLong();
        Gauge.builder("kontor.runs.queued", queued::get)
                .description("Runs that flow control holds back")
                .tag("rule", rule)
                .register(registry);
        return new RuleMeters(
                ended,
                retries,
                skipped,
                missed,
                took,
                queued,
                transactions(rule, "committed"),
                transactions(rule, "refused"));
    }

    private Counter transactions(String rule, String outcome) {
        return counter("transactions", "Transactions that were decided", "rule", rule, "outcome", outcome);
    }

    private Counter counter(String name, String description, String... tags) {
        return Counter.builder("kontor." + name)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private Timer timer(String name, String description, Duration[] buckets, String... tags) {
        return Timer.builder("kontor." + name)
                .description(description)
                .tags(tags)
                .serviceLevelObjectives(buckets)
                .register(registry);
    }

    // --- recording

    /** Sets how far beyond the retention period each type is kept. */
    @ApiStatus.Internal
    public void held(Map<String, Long> seconds) {
        held.register(
                seconds.entrySet().stream()
                        .<MultiGauge.Row<?>>map(one -> MultiGauge.Row.of(Tags.of("type", one.getKey()), one::getValue))
                        .toList(),
                true);
    }

    @Override
    public Spans spans() {
        return spans;
    }

    @Override
    public void accepted(String type) {
        accepted.get(type).increment();
    }

    @Override
    public void ended(String rule, RunState state, Duration took) {
        var of = rules.get(rule);
        var counter = of.ended.get(state);
        if (counter != null) {
            counter.increment();
            of.duration.record(took);
        }
    }

    @Override
    public void retried(String rule) {
        rules.get(rule).retries.increment();
    }

    @Override
    public void skipped(String rule) {
        rules.get(rule).skipped.increment();
    }

    @Override
    public void missed(String rule, int ticks) {
        rules.get(rule).missed.increment(ticks);
    }

    @Override
    public void queued(String rule, long change) {
        rules.get(rule).queued.addAndGet(change);
    }

    @Override
    public void began(String kind) {
        var counter = kinds.get(kind);
        if (counter == null) {
            var name = kinds.size() < MAX_KINDS ? kind : OTHER;
            counter = kinds.computeIfAbsent(
                    name, _ -> counter("steps", "Steps that were executed, excluding replayed ones", "kind", name));
        }
        counter.increment();
    }

    @Override
    public void called(String connector, String operation, Called outcome, long nanos) {
        var timers = timers(connector, operation).get(outcome);
        if (timers != null) {
            timers.record(nanos, TimeUnit.NANOSECONDS);
        }
    }

    // An operation's first call registers all three outcomes, two of them at zero.
    private Map<Called, Timer> timers(String connector, String operation) {
        var operations = calls.get(connector);
        var timers = operations == null ? null : operations.get(operation);
        if (timers != null) {
            return timers;
        }
        // For each connector, so that the computed names of steps crowd out no others.
        var name = operations == null || operations.size() < MAX_OPERATIONS ? operation : OTHER;
        return calls.computeIfAbsent(connector, _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(name, _ -> callTimers(connector, name));
    }

    private Map<Called, Timer> callTimers(String connector, String operation) {
        var timers = new EnumMap<Called, Timer>(Called.class);
        for (var outcome : Called.values()) {
            timers.put(
                    outcome,
                    timer(
                            "connector.calls",
                            "Calls of connectors and how long they took",
                            Buckets.CALLS,
                            "connector",
                            connector,
                            "operation",
                            operation,
                            "outcome",
                            outcome.word()));
        }
        return timers;
    }

    @Override
    public void transacted(String rule, boolean committed) {
        var of = rules.get(rule);
        (committed ? of.committed : of.refused).increment();
    }

    @Override
    public void waitedForEntity(Duration time) {
        entityWaits.record(time);
    }

    @Override
    public void pooled(String source, Connections connections) {
        Map.<String, Supplier<Number>>of("active", connections::active, "idle", connections::idle)
                .forEach((state, count) -> Gauge.builder("kontor.sql.connections", count)
                        .description("Connections to a data source")
                        .tags("source", source, "state", state)
                        .register(registry));
        Gauge.builder("kontor.sql.waiting", connections::waiting)
                .description("Steps that wait for a connection")
                .tag("source", source)
                .register(registry);
    }

    @Override
    public void written(String noun) {
        written.get(noun).increment();
    }

    @Override
    public void recorded(int count) {
        records.increment();
        events.increment(count);
    }

    @Override
    public void committed(long nanos) {
        commits.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void read(long nanos) {
        reads.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** The bounds of the histograms. */
    private static final class Buckets {
        /** For operations on this machine. */
        static final Duration[] SHORT = millis(1, 2, 5, 10, 25, 50, 100, 250, 1_000, 5_000);
        /** For calls over a network. */
        static final Duration[] CALLS = millis(5, 25, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000);
        /** For runs, which may sleep. */
        static final Duration[] LONG = millis(5, 25, 100, 500, 1_000, 5_000, 30_000, 300_000, 3_600_000, 86_400_000);

        private Buckets() {}

        private static Duration[] millis(long... bounds) {
            var durations = new Duration[bounds.length];
            for (int i = 0; i < bounds.length; i++) {
                durations[i] = Duration.ofMillis(bounds[i]);
            }
            return durations;
        }
    }
}
