package kontor.kernel.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import kontor.kernel.Limits;
import kontor.kernel.flow.GateEntry.State;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * A semaphore with a queue. Its limits come from the newest rule of the entry in question, so a deployment changes them
 * at once.
 */
final class Gate {
    final GateId id;

    /** Orders gates with the same due time. */
    final long serial;

    /** The time of its next decision unless a signal comes first; maintained by {@link Gates}. */
    @Nullable
    Instant due;

    /** All entries but the cooling ones: a run may request a permit again while its earlier start is cooling. */
    private final Map<String, GateEntry> byRun = new HashMap<>(2);

    private final TreeMap<Long, GateEntry> collecting = new TreeMap<>();
    private final FairQueue waiting = new FairQueue();
    private final TreeSet<GateEntry> cooling =
            new TreeSet<>(Comparator.comparing(GateEntry::at).thenComparingLong(GateEntry::number));
    private final SequencedSet<String> holding = LinkedHashSet.newLinkedHashSet(1);
    private long collectedBytes;

    /** The shard, as a gate sees it. */
    interface Host {
        void store(String name, @Nullable FlowRow row);

        void send(int shard, GateSignal signal);
    }

    Gate(GateId id, long serial) {
        this.id = id;
        this.serial = serial;
    }

    // --- entries

    /** Takes an entry into memory. */
    void add(GateEntry entry) {
        switch (entry.state()) {
            case COLLECTING -> {
                collecting.put(entry.number(), entry);
                collectedBytes += item(entry).bytes();
            }
            case WAITING -> waiting.add(entry);
            case HOLDING -> holding.add(entry.run());
            case COOLING -> cooling.add(entry);
        }
        if (entry.state() != State.COOLING) {
            byRun.put(entry.run(), entry);
        }
    }

    private void remove(GateEntry entry) {
        switch (entry.state()) {
            case COLLECTING -> {
                collecting.remove(entry.number());
                collectedBytes -= item(entry).bytes();
            }
            case WAITING -> waiting.remove(entry);
            case HOLDING -> holding.remove(entry.run());
            case COOLING -> cooling.remove(entry);
        }
        if (entry.state() != State.COOLING) {
            byRun.remove(entry.run());
        }
    }

    private void put(GateEntry entry, Host host) {
        add(entry);
        host.store(entry.name(), entry);
    }

    private void replace(GateEntry entry, GateEntry by, Host host) {
        remove(entry);
        put(by, host);
    }

    private void delete(GateEntry entry, Host host) {
        remove(entry);
        host.store(entry.name(), null);
    }

    private static GateRequest.Item item(GateEntry entry) {
        return Objects.requireNonNull(entry.request().item(), "an entry that is collected has its message");
    }

    // --- signals

    void enter(long number, GateRequest request, Instant now, Host host) {
        var entry = new GateEntry(number, request, State.COLLECTING, 0, now, now);
        put(request.item() == null ? entry.inRound(waiting.roundFor(request)) : entry, host);
    }

    /** Grants a permit at once, if one is free and no run waits for it. */
    boolean tryEnter(long number, GateRequest request, Model model, Instant now, Host host) {
        var free = request.item() == null && waiting.size() == 0 && hasRoom(request, model);
        if (free) {
            put(new GateEntry(number, request, State.HOLDING, 0, now, now), host);
        }
        return free;
    }

    void leave(String run, boolean used, Instant now, Host host) {
        var entry = byRun.get(run);
        if (entry != null && used) {
            replace(entry, entry.in(State.COOLING).dated(entry.since(), now), host);
        } else if (entry != null) {
            delete(entry, host);
            // A run that was admitted has been told whom it has superseded.
            var older = entry.state() == State.HOLDING ? null : entry.supersedes();
            if (older != null) {
                host.send(older.shard(), new GateSignal.Settle(older, GateSignal.Settle.Fate.IS_CANCELLED, null, null));
            }
        }
    }

    // --- decisions

    /** Makes one decision; returns whether there was one to make. */
    boolean step(Model model, Instant now, Host host) {
        if (isDue(coolsAt(model), now)) {
            delete(cooling.first(), host);
            return true;
        }
        var collect = collect(model);
        if (!collecting.isEmpty() && collect == null) {
            var entry = oldest();
            replace(entry, entry.inRound(waiting.roundFor(entry.request())), host);
            return true;
        }
        if (collecting.size() > 1 && collect instanceof FlowControl.Debounce) {
            supersede(host);
            return true;
        }
        var next = waiting.first();
        if (next != null && hasRoom(next.request(), model)) {
            admit(next, List.of(), host);
            return true;
        }
        if (isDue(collectedAt(model), now)) {
            var members = collect instanceof FlowControl.Batch batch ? takeBatch(batch, host) : List.<Member>of();
            admit(oldest(), members, host);
            return true;
        }
        return false;
    }

    /** When the next decision is due unless a signal comes first. */
    @Nullable
    Instant nextDue(Model model) {
        return Stream.of(coolsAt(model), collectedAt(model))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private static boolean isDue(@Nullable Instant at, Instant now) {
        return at != null && !at.isAfter(now);
    }

    private GateEntry oldest() {
        return collecting.firstEntry().getValue();
    }

    private void admit(GateEntry entry, List<Member> batch, Host host) {
        replace(entry, entry.in(State.HOLDING), host);
        host.send(entry.request().shard(), new GateSignal.Admit(id, entry.run(), batch, entry.supersedes()));
    }

    private void supersede(Host host) {
        var first = oldest();
        var second = collecting.higherEntry(first.number()).getValue();
        // One shard's requests arrive in order. Those of two shards may overtake each other.
        var overtaken = first.request().shard() != second.request().shard()
                && item(second).accepted().isBefore(item(first).accepted());
        var newer = overtaken ? first : second;
        var older = overtaken ? second : first;
        delete(older, host);
        replace(newer, newer.dated(first.since(), second.at()).superseding(older), host);
        host.send(older.request().shard(), new GateSignal.Supersede(older.run(), newer.run(), first.supersedes()));
    }

    /** Deletes the entries of the next batch except its first, whose run executes for all. */
    private List<Member> takeBatch(FlowControl.Batch batch, Host host) {
        var taken = new ArrayList<GateEntry>();
        long bytes = 0;
        for (var entry : collecting.values()) {
            bytes += item(entry).bytes();
            if (taken.size() == batch.size() || (bytes > Limits.BATCH && !taken.isEmpty())) {
                break;
            }
            taken.add(entry);
        }
        taken.stream().skip(1).forEach(entry -> delete(entry, host));
        return taken.stream()
                .map(entry -> new Member(
                        entry.run(),
                        entry.request().shard(),
                        item(entry).source(),
                        item(entry).id()))
                .toList();
    }

    // --- the rule's options

    private boolean hasRoom(GateRequest request, Model model) {
        return holding.size() + cooling.size() < stage(request, model).permits();
    }

    private Stage stage(GateRequest request, Model model) {
        var rule = model.rule(request.rule());
        if (rule == null) {
            return request.stage();
        }
        if (id.isTurn()) {
            return new Stage(id, rule.options().parallel() ? Integer.MAX_VALUE : 1, null);
        }
        var limit = GateId.scopeOfLimits(model, rule).equals(id.scope())
                ? rule.flow().limit(id.name())
                : null;
        return limit == null ? new Stage(id, Integer.MAX_VALUE, null) : new Stage(id, limit.permits(), limit.period());
    }

    private FlowControl.@Nullable Collect collect(Model model) {
        var rule = collecting.isEmpty() ? null : model.rule(oldest().request().rule());
        return rule == null ? null : rule.flow().collect();
    }

    private @Nullable Instant coolsAt(Model model) {
        if (cooling.isEmpty()) {
            return null;
        }
        var first = cooling.first();
        return first.at()
                .plus(Objects.requireNonNullElse(stage(first.request(), model).period(), Duration.ZERO));
    }

    /** When the collected messages run. While the turn is taken more are collected. */
    private @Nullable Instant collectedAt(Model model) {
        var collect = collect(model);
        if (collect == null || !hasRoom(oldest().request(), model)) {
            return null;
        }
        var first = oldest();
        return switch (collect) {
            case FlowControl.Debounce(var quiet, var atMost) ->
                atMost == null
                        ? first.at().plus(quiet)
                        : earlier(first.at().plus(quiet), first.since().plus(atMost));
            case FlowControl.Batch(int size, var atMost) ->
                collecting.size() >= size || collectedBytes >= Limits.BATCH
                        ? Instant.MIN
                        : first.at().plus(atMost);
        };
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /** Handles a clock that went back: waits that began in its future begin now. */
    void rewind(Instant now) {
        Stream.concat(collecting.values().stream(), cooling.stream())
                .filter(entry -> entry.at().isAfter(now))
                .toList()
                .forEach(entry -> {
                    remove(entry);
                    add(entry.dated(earlier(entry.since(), now), now));
                });
    }

    // --- metrics

    boolean isEmpty() {
        return byRun.isEmpty() && cooling.isEmpty();
    }

    int queued() {
        return waiting.size() + collecting.size();
    }

    /** Returns the run that has had its permit longest; null if none has one. */
    @Nullable
    String oldestHolder() {
        return holding.isEmpty() ? null : holding.getFirst();
    }

    int permitsInUse() {
        return holding.size() + cooling.size();
    }
}
