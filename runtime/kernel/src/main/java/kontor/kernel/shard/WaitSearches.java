package kontor.kernel.shard;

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
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.ShardCommand.Matched;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stands in front of a shard, so that the outcome of a wait does not depend on how long the search for earlier messages takes. Until all
 * searches of a step have ended, it holds back the step's matches and the read that would time it out. Then the earliest message wins.
 * Nothing is stored, because a shard that starts searches for all its waits again.
 */
@ApiStatus.Internal
public final class WaitSearches {
    private static final Comparator<Matched> EARLIEST =
            Comparator.comparing((Matched match) -> match.message().accepted()).thenComparingInt(Matched::step);

    private final Map<String, Search> byRun = new HashMap<>();

    private static final class Search {
        final Set<Integer> open = new HashSet<>();
        final Set<String> late = new HashSet<>();
        final Map<Integer, Matched> firstByStep = new TreeMap<>();
        final List<ShardCommand> reads = new ArrayList<>();
        Instant timedOut = Instant.MAX;

        void offer(Matched match) {
            if (!late.contains(match.message().identity())) {
                firstByStep.merge(WaitKey.of(match.step()).step(), match, BinaryOperator.minBy(EARLIEST));
            }
        }
    }

    /** Begins with the waits of a recovered shard, whose timers may be set before their searches begin. */
    public WaitSearches(List<Waiting> recovered) {
        recovered.forEach(this::begun);
    }

    /** Notes that the search of an {@link Effect.Search} has begun. */
    public void begun(Waiting wait) {
        byRun.computeIfAbsent(wait.run(), _ -> new Search()).open.add(wait.step());
    }

    /** Takes a command that has to wait for a search. Returns false for any other, which the shard handles at once. */
    public boolean holds(ShardCommand command, Instant now) {
        if (command instanceof Matched match && byRun.get(match.run()) instanceof Search search) {
            // The stamp alone would not show that it is late: it may be ahead of the clock.
            if (match.message().accepted().isAfter(search.timedOut)) {
                search.late.add(match.message().identity());
            }
            search.offer(match);
            return true;
        }
        if (command instanceof ShardCommand.Loaded(var active)
                && active != null
                && byRun.get(active.run().id()) instanceof Search search
                && isDue(active.run(), now)) {
            search.timedOut = now;
            search.reads.add(command);
            return true;
        }
        return false;
    }

    private static boolean isDue(RunRecord run, Instant now) {
        return run.state() == RunState.WAITING
                && run.wakeAt() != null
                && !run.wakeAt().isAfter(now);
    }

    /** Returns the matches that were held for a search which has failed: it may fail for ever. The timeout waits for its retry. */
    public List<ShardCommand> failed(Waiting wait) {
        var held = byRun.getOrDefault(wait.run(), new Search());
        var commands = Stream.concat(held.firstByStep.values().stream(), held.reads.stream())
                .toList();
        if (held.firstByStep.isEmpty()) {
            return List.of();
        }
        held.firstByStep.clear();
        held.reads.clear();
        return commands;
    }

    /** Takes the result of a search, and returns the commands that the shard must handle next, in order. */
    public List<ShardCommand> ended(Waiting wait, Optional<Message> found) {
        var search = byRun.computeIfAbsent(wait.run(), _ -> new Search());
        found.ifPresent(message -> search.offer(new Matched(wait.run(), wait.step(), message)));
        search.open.remove(wait.step());
        if (!search.open.isEmpty()) {
            return List.of();
        }
        byRun.remove(wait.run());
        // A match makes the read stale, so the shard repeats it.
        return Stream.concat(search.firstByStep.values().stream(), search.reads.stream())
                .toList();
    }
}
