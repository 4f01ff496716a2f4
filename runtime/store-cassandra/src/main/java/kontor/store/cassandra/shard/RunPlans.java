package kontor.store.cassandra.shard;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.backend.Pruning.RunEnd;
import kontor.kernel.backend.Recovery;
import kontor.kernel.message.Wire;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.CqlChange.Cell;
import org.jspecify.annotations.Nullable;

/** Plans the changes of a shard's runs and their steps. */
final class RunPlans {
    private static final int MAX_CACHED = 1_024;

    private final int shard;
    private final Slots slots;
    private final BucketIndex bucketIndex;
    private final DuePlans due;
    private final PagePlans pages;
    private final Map<String, CachedRun> cache = new LinkedHashMap<>(64, 0.75f, true);
    private final Map<String, RunCounts> counts = new HashMap<>();
    private final Set<CachedRun> dirty = new LinkedHashSet<>();
    private final Set<String> ended = new LinkedHashSet<>();
    private final List<CqlChange> deletions = new ArrayList<>();

    RunPlans(int shard, Slots slots, BucketIndex bucketIndex, DuePlans due, PagePlans pages) {
        this.shard = shard;
        this.slots = slots;
        this.bucketIndex = bucketIndex;
        this.due = due;
        this.pages = pages;
    }

    /** Evicts ended runs and the least recently used ones. Called before the lookups of a batch. */
    void trim() {
        ended.forEach(run -> {
            var one = cache.get(run);
            if (one != null && one.run.state().ended()) {
                cache.remove(run);
            }
        });
        ended.clear();
        var oldest = cache.keySet().iterator();
        while (cache.size() > MAX_CACHED && oldest.hasNext()) {
            oldest.next();
            oldest.remove();
        }
    }

    /** Begins a batch, with the runs that were read for it. */
    void begin(Collection<StoredRun> found) {
        found.forEach(stored -> cache.putIfAbsent(stored.run().id(), new CachedRun(stored)));
        found.forEach(stored -> noteEnd(stored.run()));
    }

    /** Caches a step that was read for this batch, if it is open. */
    void begin(String run, StepRecord step) {
        var one = cache.get(run);
        if (one != null && step.outcome() == null) {
            one.openSteps.putIfAbsent(step.index(), step);
        }
    }

    private void noteEnd(RunRecord run) {
        if (run.state().ended()) {
            ended.add(run.id());
        }
    }

    boolean has(String run) {
        return cache.containsKey(run);
    }

    /** Returns whether a step must be read to find out if it is open. */
    boolean needsRead(String run, int step) {
        var one = cache.get(run);
        return one == null || !one.hasAllOpenSteps && !one.openSteps.containsKey(step);
    }

    CachedRun of(String run) {
        return Objects.requireNonNull(cache.get(run), run);
    }

    void start(RunRecord run, MessagePlans.Location message, int n) {
        var one = new CachedRun(run, message, n);
        cache.put(run.id(), one);
        dirty.add(one);
        count(run.rule(), run.state(), 1);
        if (run.row() != null) {
            pages.started(one);
        }
        noteEnd(run);
    }

    void move(RunRecord next) {
        var one = of(next.id());
        var previous = one.run;
        var before = previous.state();
        one.run = next;
        one.changed = true;
        dirty.add(one);
        if (before != next.state()) {
            count(next.rule(), before, -1);
            count(next.rule(), next.state(), 1);
        }
        if (next.row() != null && before != next.state()) {
            pages.moved(one, previous);
        }
        noteEnd(next);
    }

    /** Loads the stored counts of a rule's runs. */
    void load(String rule, byte[] stored) {
        counts.put(rule, RunCounts.of(stored));
    }

    private void count(String rule, RunState state, int change) {
        var of = counts.computeIfAbsent(rule, _ -> new RunCounts());
        of.add(state, change);
        if (of.isEmpty()) {
            counts.remove(rule);
            slots.remove(SlotKind.OPEN, rule);
        } else {
            slots.put(SlotKind.OPEN, rule, of.open(), 0, of.body());
        }
    }

    void steps(String run, Collection<StepRecord> steps) {
        var one = of(run);
        dirty.add(one);
        for (var step : steps) {
            one.unwrittenSteps.put(step.index(), step);
            if (step.outcome() == null) {
                one.openSteps.put(step.index(), step);
            } else {
                one.openSteps.remove(step.index());
            }
        }
    }

    /** Returns the ends of those of these runs that exist. */
    List<RunEnd> ends(List<String> runs) {
        return runs.stream()
                .map(cache::get)
                .filter(Objects::nonNull)
                .map(one -> new RunEnd(one.run))
                .toList();
    }

    /** Deletes a run that has ended. */
    void drop(String run) {
        var gone = cache.remove(run);
        if (gone != null) {
            count(gone.run.rule(), gone.run.state(), -1);
        }
        deletions.add(CqlChange.delete(ShardTables.RUN, List.of(CqlChange.cell("id", run))));
    }

    // --- writing

    void flush(List<CqlChange> changes) {
        dirty.forEach(one -> flush(one, changes));
        dirty.clear();
        changes.addAll(deletions);
        deletions.clear();
    }

    private void flush(CachedRun one, List<CqlChange> changes) {
        if (one.changed) {
            changes.add(CqlChange.insert(
                    ShardTables.RUN, ShardTables.runKey(one.run.id(), ShardTables.RUN_ROW), cells(one)));
            updateList(one, changes);
            updateActive(one);
            updateTimer(one);
            one.changed = false;
            one.stored = true;
        }
        one.unwrittenSteps.forEach((index, step) -> changes.add(CqlChange.insert(
                ShardTables.RUN,
                ShardTables.runKey(one.run.id(), index),
                List.of(CqlChange.cell("body", Wire.write(step, StepRecord.class))))));
        one.unwrittenSteps.clear();
    }

    private static List<Cell> cells(CachedRun one) {
        var cells = new ArrayList<>(List.of(CqlChange.cell("body", StoredRun.body(one.run))));
        if (!one.stored) {
            cells.add(CqlChange.cell("position", one.position));
            cells.add(CqlChange.cell("n", one.n));
            cells.add(CqlChange.cell("type", one.type));
        }
        var result = StoredRun.result(one.run);
        if (result != null || one.hasResult) {
            cells.add(CqlChange.cell("result", result));
            one.hasResult = result != null;
        }
        return cells;
    }

    // Only rare states are written to the list. The entry is cleared when the run completes.
    private void updateList(CachedRun one, List<CqlChange> changes) {
        var state = one.run.state();
        var cells = new ArrayList<Cell>();
        if (!one.stored) {
            cells.add(CqlChange.cell("run", one.run.id()));
            cells.add(CqlChange.cell("rule", one.run.rule()));
            bucketIndex.add(
                    ShardTables.rule(one.run.rule()), Position.bucket(one.position), ShardTables.feedPartition(shard));
        }
        var word = StoredRun.isIndexed(state) ? state.word() : null;
        if (word != null ? !word.equals(one.indexedState) : state == RunState.COMPLETED && one.indexedState != null) {
            cells.add(CqlChange.cell("state", word));
            one.indexedState = word;
        }
        if (word != null) {
            bucketIndex.add(ShardTables.state(word), Position.bucket(one.position), ShardTables.feedPartition(shard));
        }
        if (!cells.isEmpty()) {
            var key = new ArrayList<>(ShardTables.feedKey(one.position));
            key.add(CqlChange.cell("n", one.n));
            changes.add(CqlChange.insert(ShardTables.RUNS, key, cells));
        }
    }

    private void updateActive(CachedRun one) {
        var state = one.run.state();
        if (Recovery.isAwake(one.run)) {
            slots.put(SlotKind.RUN, one.run.id(), one.position, 2L * one.n + (state == RunState.BLOCKED ? 1 : 0));
        } else {
            slots.remove(SlotKind.RUN, one.run.id());
        }
    }

    private void updateTimer(CachedRun one) {
        @Nullable Instant next = StoredRun.due(one.run);
        if (Objects.equals(next, one.due)) {
            return;
        }
        if (one.due != null) {
            due.remove(one.due, DuePlans.OF_RUN, one.run.id());
        }
        if (next != null) {
            due.put(next, DuePlans.OF_RUN, one.run.id(), null);
        }
        one.due = next;
    }
}
