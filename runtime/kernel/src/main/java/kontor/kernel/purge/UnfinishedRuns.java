package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

/** Finds the runs that are open or have failed. Without an index of subjects, it lists them all once. All calls block. */
@ApiStatus.Internal
public final class UnfinishedRuns {
    private static final int PAGE = 100;
    private static final List<RunState> STATES =
            Stream.concat(OpenRun.STATES.stream(), Stream.of(RunState.FAILED)).toList();

    private final Store store;
    private @Nullable Map<String, List<String>> bySubject;
    private @Nullable Instant oldest;

    public UnfinishedRuns(Store store) {
        this.store = store;
    }

    /** Returns those whose subject or row is an id. */
    public List<RunRecord> about(String id) {
        return candidates(id).filter(run -> STATES.contains(run.state())).toList();
    }

    private Stream<RunRecord> candidates(String id) {
        if (!store.indexesSubjects()) {
            return listed().getOrDefault(id, List.of()).stream()
                    .flatMap(run -> await(store.parked(run, -1)).stream())
                    .map(found -> found.run());
        }
        var first = await(store.runsAbout(id, null, null, PAGE, null));
        return first.cursor() == null
                ? first.items().stream()
                : STATES.stream()
                        .flatMap(state -> Page.all(cursor -> await(store.runsAbout(id, state, null, PAGE, cursor))));
    }

    private synchronized Map<String, List<String>> listed() {
        if (bySubject == null) {
            bySubject = STATES.stream()
                    .flatMap(state -> RetentionHolds.runs(store, state))
                    .collect(Collectors.groupingBy(
                            run -> Objects.requireNonNullElse(run.row(), run.subject()),
                            Collectors.mapping(RunRecord::id, Collectors.toList())));
        }
        return bySubject;
    }

    /** Whether a run that began until an instant may still take a step. */
    synchronized boolean anyUntil(Instant time) {
        if (oldest == null) {
            // The list of a state misses a run that enters it meanwhile, so the open ones are read twice.
            oldest = Stream.of(STATES, List.of(RunState.REFUSED), OpenRun.STATES)
                    .flatMap(List::stream)
                    .flatMap(state -> RetentionHolds.runs(store, state))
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
