package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.backend.RetentionHolds;
import kontor.kernel.entity.StepKey;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Finds the runs that are open or have failed. Without an index of subjects, it lists them all, at most once a minute. All calls block. */
@ApiStatus.Internal
public final class UnfinishedRuns {
    private static final int PAGE = 100;
    private static final List<RunState> STATES =
            Stream.concat(OpenRun.STATES.stream(), Stream.of(RunState.FAILED)).toList();

    private static final Duration FRESH = Duration.ofMinutes(1);

    private final Store store;
    private final InstantSource clock;
    private @Nullable Map<String, Set<String>> bySubject;
    private Instant listedAt = Instant.EPOCH;
    private @Nullable Instant oldest;

    public UnfinishedRuns(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns those whose subject or row is an id. */
    public List<RunRecord> about(String id) {
        return candidates(id).filter(run -> STATES.contains(run.state())).toList();
    }

    /** Returns the run with an id, unless it has ended. */
    Optional<RunRecord> named(String run) {
        return await(store.parked(run, -1)).map(found -> found.run()).filter(found -> STATES.contains(found.state()));
    }

    private Stream<RunRecord> candidates(String id) {
        if (!store.indexesSubjects()) {
            return listed().getOrDefault(id, Set.of()).stream()
                    .flatMap(run -> await(store.parked(run, -1)).stream())
                    .map(found -> found.run());
        }
        var first = await(store.runsAbout(id, null, null, PAGE, null));
        return first.cursor() == null
                ? first.items().stream()
                : Stream.concat(STATES.stream(), OpenRun.STATES.stream())
                        .flatMap(state -> Page.all(cursor -> await(store.runsAbout(id, state, null, PAGE, cursor))))
                        .collect(Collectors.toMap(RunRecord::id, run -> run, (_, later) -> later, LinkedHashMap::new))
                        .values()
                        .stream();
    }

    private synchronized Map<String, Set<String>> listed() {
        if (bySubject == null || listedAt.plus(FRESH).isBefore(clock.instant())) {
            var all = new HashMap<String, Set<String>>();
            RetentionHolds.unfinished(store.forPeople())
                    .forEach(run -> Stream.of(run.row(), run.subject())
                            .filter(Objects::nonNull)
                            .forEach(id -> all.computeIfAbsent(id, _ -> new TreeSet<>())
                                    .add(run.id())));
            bySubject = all;
            listedAt = clock.instant();
        }
        return bySubject;
    }

    /** Whether a run that began until an instant may still take a step. */
    synchronized boolean anyUntil(Instant time) {
        if (oldest == null) {
            oldest = RetentionHolds.unfinished(store.forPeople())
                    .map(RunRecord::startedAt)
                    .min(Comparator.naturalOrder())
                    .orElse(Instant.MAX);
        }
        return !oldest.isAfter(time);
    }

    /** Whether the run that has written an event may ask for that write again. */
    boolean mayRepeat(StepKey key) {
        return await(store.parked(key.run(), -1))
                .filter(found ->
                        found.run().state() != RunState.COMPLETED && found.run().state() != RunState.CANCELLED)
                .flatMap(_ -> await(store.parked(key.run(), key.step())))
                .filter(found ->
                        found.steps().stream().noneMatch(step -> step.index() == key.step() && step.outcome() != null))
                .isPresent();
    }
}
