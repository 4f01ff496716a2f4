package kontor.kernel.backend;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.backend.ListRows.Mark;
import kontor.kernel.backend.ListRows.MessageScan;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunRecord;

/** The rows of shards, found by the scans of {@link SlotLists}. A backend overrides the slow methods when it has indexes for them. */
public abstract class ScannedShards implements ShardRows {
    private final SlotLists lists;

    protected ScannedShards(SlotLists lists) {
        this.lists = lists;
    }

    /** Does {@link OldMessages#delete} for the messages at these positions. Another pass may have deleted some of them. */
    protected abstract CompletionStage<Long> deleteMessages(List<Long> positions, Instant before);

    /** Slow on a large store: it reads all runs and all delayed messages. */
    @Override
    public CompletionStage<List<Due>> timers(int shard, Instant after, Instant until) {
        var timers = new ArrayDeque<Due>();
        return eachRun(run -> {
                    var timer = run.shard() == shard ? Recovery.timer(run) : null;
                    if (timer != null) {
                        // Of two runs that are due at once, the older wakes first.
                        timers.addFirst(timer);
                    }
                })
                .thenCompose(_ -> lists.slots(Slot.Delayed.class, (slot, owner) -> {
                    if (owner == shard) {
                        timers.add(new Due(
                                slot.delayed().due(), null, slot.delayed().message()));
                    }
                }))
                .thenApply(_ -> List.copyOf(timers));
    }

    /** Slow on a large store: it reads the waits for all types. */
    @Override
    public CompletionStage<List<Waiting>> waits(String type) {
        var waits = new ArrayList<Waiting>();
        return lists.slots(Slot.Wait.class, (slot, _) -> {
                    if (slot.waiting().type().equals(type)) {
                        waits.add(slot.waiting());
                    }
                })
                .thenApply(_ -> waits);
    }

    /** Slow on a large store: it reads all runs. */
    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        var counts = new HashMap<String, Long>();
        return eachRun(run -> {
                    if (!run.state().ended()) {
                        counts.merge(run.rule(), 1L, Long::sum);
                    }
                })
                .thenApply(_ -> counts);
    }

    // A scan for each state would miss a run that changes its state between two of them.
    private CompletionStage<Void> eachRun(Consumer<RunRecord> runs) {
        return lists.runs(null, null, Mark.NEWEST, (_, run) -> {
            runs.accept(run);
            return true;
        });
    }

    @Override
    public CompletionStage<Map<Integer, Long>> sequences(int first, int last) {
        var sequences = new HashMap<Integer, Long>();
        return lists.slots(Slot.Head.class, (head, shard) -> {
                    if (shard >= first && shard <= last && head.sequence() > 0) {
                        sequences.put(shard, head.sequence());
                    }
                })
                .thenApply(_ -> sequences);
    }

    /** Slow on a large store: a pass reads the whole log, because positions do not follow the times of acceptance. */
    @Override
    public OldMessages<?> oldMessages(Instant before) {
        return scan(() -> before);
    }

    @Override
    public CompletionStage<OldMessages<?>> oldMessages(PrunePlan plan) {
        return CompletableFuture.completedStage(scan(plan));
    }

    private OldMessages<Long> scan(PrunePlan plan) {
        return new OldMessages<>() {
            private long position;

            @Override
            public CompletionStage<Batch<Long>> next(int limit) {
                var old = new LinkedHashMap<Long, PrunePlan.Old>();
                return lists.messages(new MessageScan(null, null, position, false, false), (at, logged) -> {
                            position = at;
                            var message = logged.message();
                            if (message.accepted().isBefore(plan.cutoff(message.type()))) {
                                old.put(
                                        at,
                                        new PrunePlan.Old(
                                                message.type(), message.source(), message.id(), message.accepted()));
                            }
                            return old.size() < limit;
                        })
                        .thenCompose(_ -> plan.approve(old))
                        .thenApply(approved -> new Batch<>(approved, old.size() < limit));
            }

            @Override
            public CompletionStage<Long> delete(List<Long> candidates) {
                return deleteMessages(candidates, plan.before());
            }
        };
    }
}
