package kontor.kernel.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Message;
import kontor.kernel.port.Write;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.core.Transition;
import org.jspecify.annotations.Nullable;

/**
 * Turns a write into changes of rows. All its events are checked and folded before the first row changes: a write that
 * breaks the order is refused with KON-3009 and changes nothing, and a run that begins and ends in one record is
 * written once. Only a message's identity may be left to the store ({@link RowAccess#refusesStoredMessages}).
 */
public final class RowChanges<X extends Exception> {
    /** Within the reach of every recovery, and as late as possible: a node of an earlier version would take the timer for a timeout. */
    private static final Duration FINDABLE = Duration.ofMinutes(29);

    private final RowAccess<X> rows;

    /** The changes whose order matters, or that need no folding. */
    private final List<RowChange<X>> changes = new ArrayList<>();

    private final Map<Key, Stored> entities = new HashMap<>();
    private final Set<Stored> overwritten = Collections.newSetFromMap(new IdentityHashMap<>(2));

    /** The messages that this write adds or dispatches, and whether they are pending. */
    private final Map<Key, Boolean> messages = new HashMap<>();

    private final Map<String, RunRecord> newRuns = new HashMap<>();
    private final Map<String, RunRecord> movedRuns = new LinkedHashMap<>();
    private final Map<String, Map<Integer, StepRecord>> steps = new LinkedHashMap<>();
    private final Map<String, StoredSchedule> schedules = new LinkedHashMap<>();

    /** The last state of each row; null if it is deleted. A transaction often adds and deletes one in the same record. */
    private final Map<String, @Nullable FlowRow> flow = new LinkedHashMap<>();

    /** An id within its noun or source. */
    private record Key(String space, String id) {}

    private interface RowChange<X extends Exception> {
        void apply() throws X;
    }

    private RowChanges(RowAccess<X> rows) {
        this.rows = rows;
    }

    /** Applies a write to the rows of its shard. */
    public static <X extends Exception> void apply(Write write, RowAccess<X> rows) throws X {
        var planned = new RowChanges<>(rows);
        switch (write) {
            case Stored stored -> planned.entity(stored);
            case ShardRecord record -> planned.record(record);
            case RowWrite own -> own.apply(rows);
            default -> throw new IllegalArgumentException("not a write of a shard: " + write.getClass());
        }
        planned.write();
    }

    private void record(ShardRecord record) throws X {
        var head = rows.head();
        if (record.sequence() != head.sequence() + 1) {
            throw WriteConflicts.sequence(record.shard(), head.sequence(), record.sequence());
        }
        if (record.epoch() < head.epoch()) {
            throw WriteConflicts.epoch(record.shard(), head.epoch(), record.epoch());
        }
        changes.add(() -> rows.putHead(new RowAccess.Head(record.sequence(), record.epoch())));
        for (var event : record.events()) {
            event(event);
        }
    }

    private void event(ShardEvent event) throws X {
        switch (event) {
            case ShardEvent.EntityWritten(var stored) -> entity(stored);
            case ShardEvent.Accepted(var message, var runs) -> {
                newMessage(message, false);
                start(runs);
                changes.add(() -> rows.addMessage(message, folded(runs)));
            }
            case ShardEvent.Dispatched(var source, var message, var runs) -> dispatch(source, message, runs);
            case ShardEvent.Moved(var run) -> move(run);
            case ShardEvent.Stepped(var run, var recorded) -> {
                var all = stepsOf(run);
                recorded.forEach(step -> all.put(step.index(), step));
            }
            case ShardEvent.Answered answered -> answer(answered);
            case ShardEvent.Cancelling(var run, var operation) -> {
                if (hasRun(run) && !run(run).state().ended()) {
                    move(findable(run(run).operated(operation), operation.at()));
                }
            }
            case ShardEvent.Awaiting wait -> {
                requireRun(wait.run());
                changes.add(() -> rows.putWait(wait));
            }
            case ShardEvent.WaitFiled(var run, var step, var address, long _) ->
                changes.add(() -> rows.fileWait(run, step, address));
            case ShardEvent.AwaitingOver(var run, var step) -> changes.add(() -> rows.deleteWait(run, step));
            case ShardEvent.EachMoved(var run, var step, var state) ->
                changes.add(state == null ? () -> rows.deleteEach(run, step) : () -> rows.putEach(run, step, state));
            case ShardEvent.FlowMoved(var name, var row) -> flow.put(name, row);
            case ShardEvent.Taken(var from, var sequence) -> changes.add(() -> rows.putWatermark(from, sequence));
            case ShardEvent.Posted posted -> changes.add(() -> rows.putEnvelope(posted));
            case ShardEvent.Delivered(var to, var sequence) -> changes.add(() -> rows.deleteEnvelopes(to, sequence));
            case ShardEvent.Delayed(var message, var due) -> changes.add(() -> rows.putDelayed(message, due));
            case ShardEvent.Undelayed(var message) -> changes.add(() -> rows.deleteDelayed(message));
            case ShardEvent.Ticked(var rule, var tick, var run) ->
                schedules.put(rule, schedule(rule).ticked(tick, run));
            case ShardEvent.Scheduled(var rule, var times, var from) ->
                schedules.put(rule, schedule(rule).scheduled(times, from));
            case ShardEvent.Skipped(var rule, var tick, int _) ->
                schedules.put(rule, schedule(rule).skipping(tick));
            case ShardEvent.Paused(var rule, var paused, var change) ->
                schedules.put(rule, schedule(rule).pausing(paused, change));
        }
    }

    private void write() throws X {
        for (var change : changes) {
            change.apply();
        }
        for (var run : movedRuns.values()) {
            rows.putRun(run);
        }
        for (var ofRun : steps.entrySet()) {
            rows.putSteps(ofRun.getKey(), ofRun.getValue().values());
        }
        for (var schedule : schedules.entrySet()) {
            rows.putSchedule(schedule.getKey(), schedule.getValue());
        }
        for (var moved : flow.entrySet()) {
            if (moved.getValue() == null) {
                rows.deleteFlow(moved.getKey());
            } else {
                rows.putFlow(moved.getValue());
            }
        }
    }

    // --- entities

    private void entity(Stored stored) throws X {
        var before = entities.put(new Key(stored.noun(), stored.id()), stored);
        long version = before == null
                ? rows.version(stored.noun(), stored.id())
                : before.event().version();
        if (version != stored.event().version() - 1
                || version != stored.before().version()) {
            throw WriteConflicts.version(
                    stored.noun(), stored.id(), version, stored.event().version());
        }
        if (before != null && overwrites(stored.event(), before.event())) {
            overwritten.add(before);
        }
        changes.add(() -> rows.putEntity(stored, overwritten.contains(stored)));
        for (var caused : stored.caused()) {
            newMessage(caused.message(), caused.pending());
            changes.add(() -> rows.addCaused(caused));
        }
    }

    // An update writes only the columns of its change.
    private static boolean overwrites(EntityEvent later, EntityEvent earlier) {
        return later.kind() == EntityEvent.Kind.UPDATED
                && earlier.kind() == EntityEvent.Kind.UPDATED
                && earlier.change().properties().stream()
                        .allMatch(field -> later.change().has(field.getKey()));
    }

    // --- messages

    private void newMessage(Message message, boolean pending) throws X {
        if (messages.put(new Key(message.source(), message.id()), pending) != null
                || (!rows.refusesStoredMessages() && rows.hasMessage(message.source(), message.id()))) {
            throw WriteConflicts.identity(message.source(), message.id());
        }
    }

    private void dispatch(String source, String id, List<RunRecord> runs) throws X {
        var pending = messages.put(new Key(source, id), false);
        if (pending == null ? rows.isPending(source, id) : pending) {
            start(runs);
            changes.add(() -> rows.addRuns(source, id, folded(runs)));
        } else if (pending == null && !rows.hasMessage(source, id)) {
            throw WriteConflicts.unknown("message", source + " " + id);
        } else if (!runs.isEmpty()) {
            throw WriteConflicts.dispatched(source, id);
        }
    }

    // --- runs

    private void start(List<RunRecord> runs) throws X {
        for (var run : runs) {
            if (hasRun(run.id())) {
                throw WriteConflicts.run(run.id());
            }
            newRuns.put(run.id(), run);
        }
    }

    /** Returns the new runs in the state that they have at the end of the write. */
    private List<RunRecord> folded(List<RunRecord> started) {
        var folded = new ArrayList<>(started);
        folded.replaceAll(run -> newRuns.getOrDefault(run.id(), run));
        return folded;
    }

    private boolean hasRun(String id) throws X {
        return newRuns.containsKey(id) || rows.hasRun(id);
    }

    private void requireRun(String id) throws X {
        if (!hasRun(id)) {
            throw WriteConflicts.unknown("run", id);
        }
    }

    private RunRecord run(String id) throws X {
        var changed = (newRuns.containsKey(id) ? newRuns : movedRuns).get(id);
        return changed == null ? rows.run(id) : changed;
    }

    private void move(RunRecord run) throws X {
        requireRun(run.id());
        (newRuns.containsKey(run.id()) ? newRuns : movedRuns).put(run.id(), run);
    }

    /** Gives a suspended run a timer, without which a recovery would not find it. One at a gate is found by its pass. */
    private static RunRecord findable(RunRecord run, Instant now) {
        var at = now.plus(FINDABLE);
        boolean isFound = run.state() == RunState.RUNNING
                || run.state() == RunState.BLOCKED
                || run.phase() == RunPhase.GATED
                || (run.wakeAt() != null && run.wakeAt().isBefore(at));
        return isFound ? run : run.until(run.state(), at);
    }

    private Map<Integer, StepRecord> stepsOf(String run) throws X {
        requireRun(run);
        return steps.computeIfAbsent(run, _ -> new TreeMap<>());
    }

    // The first answer counts.
    private void answer(ShardEvent.Answered answered) throws X {
        var changed = stepsOf(answered.run());
        var step = changed.get(answered.step());
        if (step == null && !newRuns.containsKey(answered.run())) {
            step = rows.step(answered.run(), answered.step());
        }
        if (step != null && step.outcome() == null) {
            changed.put(step.index(), step.ended(answered.outcome(), answered.at()));
            var run = run(answered.run());
            // The late answer to an abandoned step must not end a wait of the compensation.
            if (step.endedAt() == null && Transition.ANSWER.appliesTo(run.phase())) {
                move(Transition.ANSWER.apply(run, PreviousAttempt.SUSPENDED).until(RunState.RUNNING, answered.at()));
            }
        }
    }

    private StoredSchedule schedule(String rule) throws X {
        var changed = schedules.get(rule);
        return changed == null ? rows.schedule(rule) : changed;
    }
}
