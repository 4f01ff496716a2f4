package kontor.kernel.shard.lifecycle;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.RunLifecycle;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardCommand.Matched;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.where.Wanted;
import org.jspecify.annotations.Nullable;

/**
 * Stands in front of a shard, so that the outcome of a wait does not depend on how long the search for earlier messages takes.
 * Until all searches of a step have succeeded, it holds back the step's matches and the read that would time it out. Then
 * the earliest message that came in time wins. Nothing is stored, because a shard that starts searches for all its waits again.
 */
public final class WaitSearches {
    private static final Comparator<Matched> EARLIEST =
            Comparator.comparing((Matched match) -> match.message().accepted()).thenComparingInt(Matched::step);

    private static final Set<Operation> ENDING = Set.of(Operation.WAKE, Operation.CANCEL, Operation.UNDO);

    private static final int MAX_FAILURES = 5;

    private final Map<String, Search> byRun = new HashMap<>();

    private static final class Search {
        final Set<Integer> open = new HashSet<>();
        final Set<String> late = new HashSet<>();
        final Map<Integer, Matched> firstByStep = new TreeMap<>();
        final List<ShardCommand> reads = new ArrayList<>();
        boolean isRecovered;
        int failuresSinceMatch;
        Instant until = Instant.MAX;
        Instant timedOut = Instant.MAX;

        @Nullable
        Operation ending;

        boolean isOverruled(ShardSnapshot.ActiveRun read) {
            return ending != null && RunLifecycle.allows(read.run(), read.steps(), ending);
        }

        void offer(Matched match, Instant now) {
            if (!late.contains(match.message().identity()) && !Wanted.isLate(match.message(), until, now)) {
                firstByStep.merge(WaitKey.of(match.step()).step(), match, BinaryOperator.minBy(EARLIEST));
            }
        }

        /** The messages of one request have the same stamp. A search finds the first of them, while any may have been matched. */
        void found(Matched first, Instant now) {
            if (!late.contains(first.message().identity())) {
                firstByStep.computeIfPresent(
                        WaitKey.of(first.step()).step(),
                        (_, held) -> EARLIEST.compare(first, held) == 0 ? first : held);
            }
            offer(first, now);
        }

        List<ShardCommand> releaseReadsAfter(Stream<? extends ShardCommand> first) {
            var commands = Stream.<ShardCommand>concat(first, reads.stream()).toList();
            reads.clear();
            return commands;
        }
    }

    /** Begins with the waits of a recovered shard, whose timers may be set before their searches begin. */
    public WaitSearches(List<Waiting> recovered) {
        recovered.forEach(wait -> begun(wait, null));
        byRun.values().forEach(search -> search.isRecovered = true);
    }

    /** Notes that the search of an {@link Effect.Search} has begun, or will when its wait is durable. */
    public void begun(Waiting wait, @Nullable Instant until) {
        var search = byRun.computeIfAbsent(wait.run(), _ -> new Search());
        // An operator may have ended an earlier step during its search.
        if (search.open.removeIf(
                key -> WaitKey.of(key).step() < WaitKey.of(wait.step()).step())) {
            search.late.clear();
            search.isRecovered = false;
            search.timedOut = Instant.MAX;
            search.ending = null;
        }
        search.open.add(wait.step());
        search.until = Wanted.credible(until, wait.since());
    }

    /** Whether a wait was stored before the shard started. */
    public boolean isRecovered(Waiting wait) {
        return byRun.get(wait.run()) instanceof Search search && search.isRecovered;
    }

    /** Takes a command, and returns those that the shard must handle now: usually just that one. */
    public List<ShardCommand> admit(ShardCommand command, Instant now) {
        if (byRun.isEmpty()) {
            return List.of(command);
        }
        var commands = switch (command) {
            case ShardCommand.OperateRun asked -> operate(asked.run(), asked.operation(), command);
            case ShardCommand.Operate asked -> operate(asked.run().run().id(), asked.operation(), command);
            default -> List.of(command);
        };
        return commands.stream().filter(one -> !holds(one, now)).toList();
    }

    // An operation needs the read, and the search may fail for ever.
    private List<ShardCommand> operate(String run, Operation operation, ShardCommand command) {
        if (ENDING.contains(operation) && byRun.get(run) instanceof Search search) {
            search.ending = operation;
            return search.releaseReadsAfter(Stream.of(command));
        }
        return List.of(command);
    }

    private boolean holds(ShardCommand command, Instant now) {
        if (command instanceof Matched match && byRun.get(match.run()) instanceof Search search) {
            // The stamp alone would not show that it is late: it may be ahead of the clock.
            if (match.message().accepted().isAfter(search.timedOut)) {
                search.late.add(match.message().identity());
            }
            search.offer(match, now);
            return true;
        }
        if (command instanceof ShardCommand.Loaded(var active)
                && active != null
                && byRun.get(active.run().id()) instanceof Search search
                && !search.isOverruled(active)
                && isDue(active.run(), now)) {
            search.timedOut = now;
            search.reads.add(command);
            return true;
        }
        // A failed read refuses the operation.
        if (command instanceof ShardCommand.NotLoaded failed && byRun.get(failed.run()) instanceof Search search) {
            search.ending = null;
        }
        return false;
    }

    /** Whether a run waits, and its timeout has passed. */
    public static boolean isDue(RunRecord run, Instant now) {
        return run.state() == RunState.WAITING
                && run.wakeAt() != null
                && !run.wakeAt().isAfter(now);
    }

    /**
     * Counts a failure, and returns whether to end the search without a result. That is only done for the repetition after a restart, when
     * the store delivers new matches but cannot search, and the step waits for one kind of message. An earlier match stays for the next wait.
     */
    public boolean givesUp(Waiting wait) {
        var key = WaitKey.of(wait.step());
        return byRun.get(wait.run()) instanceof Search search
                && search.isRecovered
                && key.count() == 1
                && search.firstByStep.containsKey(key.step())
                && ++search.failuresSinceMatch >= MAX_FAILURES;
    }

    /** Takes the result of a search, and returns the commands that the shard must handle next, in order. */
    public List<ShardCommand> ended(Waiting wait, Optional<Message> found, Instant now) {
        var search = byRun.computeIfAbsent(wait.run(), _ -> new Search());
        found.ifPresent(message -> search.found(new Matched(wait.run(), wait.step(), message), now));
        search.open.remove(wait.step());
        if (!search.open.isEmpty()) {
            return List.of();
        }
        byRun.remove(wait.run());
        // A match makes the read stale, so the shard repeats it.
        return search.releaseReadsAfter(search.firstByStep.values().stream());
    }
}
