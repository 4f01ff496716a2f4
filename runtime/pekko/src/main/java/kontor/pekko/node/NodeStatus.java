package kontor.pekko.node;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import kontor.kernel.port.Meters;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.ShardEvent;
import kontor.sdk.spi.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state and metrics of a node: which shards are up, how much is in flight in them, and how much has been done. */
public final class NodeStatus {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStatus.class);

    private final Set<Integer> up = ConcurrentHashMap.newKeySet();
    private final Set<Integer> seen = ConcurrentHashMap.newKeySet();
    private final LongAdder accepted = new LongAdder();
    private final LongAdder records = new LongAdder();
    private final LongAdder recorded = new LongAdder();
    private final LongAdder runsStarted = new LongAdder();
    private final AtomicInteger executing = new AtomicInteger();
    private final AtomicIntegerArray live;
    private final AtomicIntegerArray outgoing;
    private final AtomicIntegerArray backlog;
    private final LookBacks lookBacks = new LookBacks();
    private final AtomicIntegerArray reserved;
    private final AtomicLongArray reservedSeconds;
    private final Map<Integer, Map<String, Long>> queued = new ConcurrentHashMap<>();
    private final Meters meters;

    public NodeStatus(int shards, Meters meters) {
        this.live = new AtomicIntegerArray(shards);
        this.outgoing = new AtomicIntegerArray(shards);
        this.backlog = new AtomicIntegerArray(shards);
        this.reserved = new AtomicIntegerArray(shards);
        this.reservedSeconds = new AtomicLongArray(shards);
        this.meters = meters;
    }

    /** Returns the meters, which count more than these metrics. */
    public Meters meters() {
        return meters;
    }

    /** Marks a shard as up. Returns whether it has been up in this process before. */
    public boolean up(int shard) {
        up.add(shard);
        return !seen.add(shard);
    }

    public void down(int shard) {
        up.remove(shard);
        setGauges(shard, 0, 0, 0);
        reserved(shard, 0, Duration.ZERO);
        queued(shard, Map.of());
    }

    public boolean isUp(int shard) {
        return up.contains(shard);
    }

    public int shardsUp() {
        return up.size();
    }

    /** Sets a shard's gauges: runs in memory, envelopes for other shards, and the size of its backlog. */
    public void setGauges(int shard, int runs, int envelopes, int due) {
        backlog.set(shard, due);
        live.set(shard, runs);
        outgoing.set(shard, envelopes);
    }

    /** Sets the number of a shard's entities that transactions have reserved, and the age of the oldest reservation. */
    public void reserved(int shard, int entities, Duration longest) {
        reserved.set(shard, entities);
        reservedSeconds.set(shard, longest.toSeconds());
    }

    /** Sets the number of a shard's runs that wait at a gate, by rule. */
    public void queued(int shard, Map<String, Long> now) {
        var before = queued.put(shard, now);
        var changes = new HashMap<>(now);
        if (before != null) {
            before.forEach((rule, runs) -> changes.merge(rule, -runs, Long::sum));
        }
        changes.forEach(meters::queued);
    }

    public long queued() {
        return queued.values().stream()
                .flatMap(rules -> rules.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    public LookBacks lookBacks() {
        return lookBacks;
    }

    public void accepted(String type) {
        accepted.increment();
        meters.accepted(type);
    }

    /** Returns the number of durable records so far. */
    public long records() {
        return records.sum();
    }

    /** Counts the events of a record that has become durable. */
    public void record(List<ShardEvent> events) {
        records.increment();
        recorded.add(events.size());
        meters.recorded(events.size());
        for (var event : events) {
            if (event instanceof ShardEvent.Moved(var run)) {
                moved(run);
            } else if (event instanceof ShardEvent.Skipped skipped) {
                skipped(skipped);
            }
        }
    }

    private void skipped(ShardEvent.Skipped skipped) {
        meters.skipped(skipped.rule());
        if (skipped.count() == 1) {
            LOG.warn(
                    "schedule {}: the tick of {} is skipped, because the run of an earlier one is still going on;"
                            + " kontor_schedule_ticks_skipped_total counts further ones",
                    skipped.rule(),
                    skipped.tick());
        }
    }

    /** Logs and counts the ticks that an outage has cost a schedule. */
    public void missed(Effect.TicksMissed ticks) {
        meters.missed(ticks.rule(), ticks.count());
        LOG.warn(
                "{} schedule {}: {}{} missed from {} on will not run, only the tick of {}. If each tick has work of its own,"
                        + " catch up on it by hand, and give the rule .missed(Missed.ALL)",
                Code.TICKS_MISSED,
                ticks.rule(),
                ticks.count() == Effect.TicksMissed.MOST ? "at least " : "",
                ticks.count() == 1 ? "1 tick" : ticks.count() + " ticks",
                ticks.first(),
                ticks.latest());
    }

    private void moved(RunRecord run) {
        var ended = run.endedAt();
        if (ended != null && run.state().ended()) {
            meters.ended(run.rule(), run.state(), took(run.startedAt(), ended));
        } else if (run.state() == RunState.RETRYING) {
            meters.retried(run.rule());
        }
    }

    // Zero if the clock was set back.
    private static Duration took(Instant from, Instant until) {
        return until.isAfter(from) ? Duration.between(from, until) : Duration.ZERO;
    }

    public void started() {
        runsStarted.increment();
        executing.incrementAndGet();
    }

    public void stopped() {
        executing.decrementAndGet();
    }

    /** Returns the number of executing rule bodies. */
    public int executing() {
        return executing.get();
    }

    public Map<String, Double> metrics() {
        var metrics = new TreeMap<String, Double>();
        metrics.put("shards_up", (double) up.size());
        metrics.put("messages_accepted_total", accepted.doubleValue());
        metrics.put("shard_records_total", records.doubleValue());
        metrics.put("shard_events_total", recorded.doubleValue());
        metrics.put("run_starts_total", runsStarted.doubleValue());
        metrics.put("runs_at_work", (double) executing.get());
        metrics.put("runs_in_memory", (double) sum(live));
        metrics.put("outbox_envelopes", (double) sum(outgoing));
        metrics.put("due_backlog", (double) sum(backlog));
        metrics.put("runs_queued", (double) queued());
        metrics.put("reserved_entities", (double) sum(reserved));
        metrics.put("oldest_reservation_seconds", (double) max(reservedSeconds));
        return metrics;
    }

    private static long max(AtomicLongArray shards) {
        return IntStream.range(0, shards.length()).mapToLong(shards::get).max().orElse(0);
    }

    private static int sum(AtomicIntegerArray shards) {
        return IntStream.range(0, shards.length()).map(shards::get).sum();
    }
}
