package kontor.kernel.backend;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachPage;
import org.jetbrains.annotations.ApiStatus;

/** The old messages that runs still need, because they are open or can be retried; see docs/internals/retention.md. Calls block. */
public final class RetentionHolds {
    private static final int PAGE = 1_000;
    private static final List<RunState> RETRIABLE = List.of(RunState.FAILED, RunState.REFUSED);

    private final Store store;
    private final Model model;
    private final Instant before;
    private final Cutoffs cutoffs;
    private final Map<String, Hold> byType = new TreeMap<>();
    private final Map<String, Optional<RunRecord>> parents = new HashMap<>();
    private final Set<String> messagesOfParents = new HashSet<>();
    private Instant oldest;

    /** The oldest run that may wait for a type, and the time since which messages count for it. */
    public record Hold(String type, Instant since, RunRecord run) {}

    private RetentionHolds(Store store, Model model, Cutoffs cutoffs) {
        this.store = store;
        this.model = model;
        this.cutoffs = cutoffs;
        this.before = cutoffs.latest();
        this.oldest = cutoffs.earliest();
    }

    /** Finds the holds on the messages that were accepted before an instant, given those of the previous clean-up. */
    public static RetentionHolds find(Store store, Model model, Instant before, List<Hold> previous) {
        return find(store, model, new Cutoffs(before, Map.of()), previous);
    }

    static RetentionHolds find(Store store, Model model, Cutoffs cutoffs, List<Hold> previous) {
        var holds = new RetentionHolds(store, model, cutoffs);
        // Known runs are read by id, because they may be changing their state.
        previous.forEach(hold -> holds.read(hold.run().id()).ifPresent(holds::add));
        unfinished(store.forPeople()).forEach(holds::add);
        return holds;
    }

    /** Streams the runs that are open or can be retried. The list of a state misses a run that enters it meanwhile, so open runs come twice. */
    @ApiStatus.Internal
    public static Stream<RunRecord> unfinished(Queries store) {
        return Stream.of(OpenRun.STATES, RETRIABLE, OpenRun.STATES)
                .flatMap(List::stream)
                .flatMap(state -> inState(store, state));
    }

    /** Streams all runs in a state. */
    public static Stream<RunRecord> runs(Store store, RunState state) {
        return inState(store.forPeople(), state);
    }

    private static Stream<RunRecord> inState(Queries store, RunState state) {
        return Store.Page.all(cursor -> await(store.runs(state, null, PAGE, cursor)));
    }

    private void add(RunRecord run) {
        if (!mayContinue(run)) {
            return;
        }
        // A child replays the steps of its ancestors, and a branch waits since they began.
        var ancestors = run.row() == null ? List.<RunRecord>of() : ancestry(EachPage.parentOf(run));
        ancestors.forEach(parent -> messagesOfParents.add(parent.message()));
        var since = accepted(ancestors.isEmpty() ? run : ancestors.getLast());
        if (since.isBefore(before)) {
            oldest = since.isBefore(oldest) ? since : oldest;
            Stream.of(model.awaitedByOwn(run), model.awaitedByNewest(run), superseding(run))
                    .flatMap(Set::stream)
                    .map(type -> type.equals(Names.OWN_TASKS) ? Names.TASK_COMPLETED : type)
                    .map(type -> model.verb(type) instanceof VerbModel verb ? verb.name() : type)
                    .forEach(type -> byType.merge(
                            type, new Hold(type, since, run), BinaryOperator.minBy(Comparator.comparing(Hold::since))));
        }
    }

    // When such a run continues, it searches the log for a newer message that has taken its place.
    private Set<String> superseding(RunRecord run) {
        return run.row() == null
                        && run.state() != RunState.SLEEPING
                        && model.rule(run.rule()) instanceof RuleModel rule
                        && rule.flow().collect() instanceof FlowControl.Debounce
                ? Set.of(run.type())
                : Set.of();
    }

    private boolean mayContinue(RunRecord run) {
        return !run.state().ended()
                || (RETRIABLE.contains(run.state())
                        && !run.endedWithItsPerson()
                        && !Retention.isOver(run, cutoffs.ofRule(model, run.rule())));
    }

    // Not the run's start, which is later if its message had to wait for its runs.
    private Instant accepted(RunRecord run) {
        return Ids.timeOfRun(run.id())
                .or(() -> await(store.parked(run.id(), -1))
                        .map(found -> found.message().accepted()))
                .orElse(run.startedAt());
    }

    /** Returns a run and its ancestors, as far as they are stored. */
    private List<RunRecord> ancestry(String id) {
        var line = new ArrayList<RunRecord>();
        var run = parents.computeIfAbsent(id, this::read);
        while (run.isPresent()) {
            line.add(run.get());
            run = run.filter(one -> one.row() != null)
                    .flatMap(child -> parents.computeIfAbsent(EachPage.parentOf(child), this::read));
        }
        return line;
    }

    private Optional<RunRecord> read(String id) {
        return await(store.parked(id, -1)).map(found -> found.run());
    }

    /** Returns the holds, by type. */
    public List<Hold> all() {
        return List.copyOf(byType.values());
    }

    /** Returns the time before which no run needs a message. */
    Instant oldest() {
        return oldest;
    }

    /** Returns those messages whose runs are needed neither by a child nor by a parent. */
    Set<PrunePlan.Old> withoutRelatives(Collection<PrunePlan.Old> messages) {
        parents.clear();
        return messages.stream()
                .filter(message -> !messagesOfParents.contains(message.id()) && !isNeededByParent(message))
                .collect(Collectors.toSet());
    }

    // A parent may compensate its children, and looks at the failed ones again when the last has ended, and in a retry.
    private boolean isNeededByParent(PrunePlan.Old message) {
        return message.type().equals(EachPage.TYPE)
                && ancestry(EachPage.parentOfPage(message.id())).stream()
                        .anyMatch(parent ->
                                mayContinue(parent) && (parent.state() != RunState.SLEEPING || model.mayUndo(parent)));
    }
}
