package kontor.node.whatif;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Past;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Resumption;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.testkit.virtual.CodeThreads;
import kontor.testkit.virtual.OpenRuns;
import org.jspecify.annotations.Nullable;

/** The runs that are open when a copy begins, as they were at that time. */
final class CarriedRuns {
    private final Release release;
    private final @Nullable Instant at;
    private final Instant until;
    private final List<OpenRun> runs = new ArrayList<>();
    private final Map<String, EachState> progress = new HashMap<>();
    private final Map<String, Model> kept = new HashMap<>();
    private final Map<String, OpenRun> recorded = new LinkedHashMap<>();
    private final List<OpenRun> leftOut = new ArrayList<>();
    private final List<OpenRun> forced = new ArrayList<>();

    /** Reads the runs that are open at a time, or at present, and may do something before another. */
    CarriedRuns(Past past, Release release, @Nullable Instant at, Instant until, Consumer<String> report) {
        this.release = release;
        this.at = at;
        this.until = until;
        Inventory.paged(cursor -> past.open(at, cursor))
                .filter(open -> isCarried(open.run()))
                .forEach(open -> {
                    recorded.put(open.run().run().id(), open.run());
                    if (open.each() != null && at == null) {
                        progress.put(open.run().run().id(), open.each());
                    }
                    report.accept("reading open runs: " + recorded.size());
                });
        var verdicts = new HashMap<String, Boolean>();
        recorded.values().forEach(open -> carry(open, fits(open, verdicts)));
    }

    private boolean isCarried(OpenRun open) {
        var run = open.run();
        // A row that sleeps on keeps its page, and so its parent, from ending.
        var sleepsOn = run.state() == RunState.SLEEPING
                && run.row() == null
                && run.wakeAt() != null
                && run.wakeAt().isAfter(until)
                && open.steps().stream().noneMatch(step -> isLater(step.startedAt()));
        return !isLater(open.message().accepted()) && !Rules.isUpkeep(run.rule()) && (!sleepsOn || mayWakeSooner(open));
    }

    private boolean mayWakeSooner(OpenRun open) {
        return at != null && release.model().rule(open.run().rule()) != null && !canContinue(forcing(rewound(open)));
    }

    private boolean isLater(@Nullable Instant time) {
        return at != null && (time == null || !time.isBefore(at));
    }

    // A row begins with the steps of its parent, and so goes with it.
    private boolean fits(OpenRun open, Map<String, Boolean> verdicts) {
        if (open.run().row() != null) {
            var parent = recorded.get(EachPage.parentOf(open.run()));
            boolean fits = parent != null && fits(parent, verdicts);
            if (fits
                    && at != null
                    && verdicts.putIfAbsent(open.run().id(), true) == null
                    && !canContinue(rewound(open))) {
                forced.add(open);
            }
            return fits;
        }
        return verdicts.computeIfAbsent(open.run().id(), _ -> {
            if (canContinue(rewound(open))) {
                return true;
            }
            var canBeForced =
                    at != null && open.run().state() != RunState.BLOCKED && canContinue(forcing(rewound(open)));
            if (canBeForced) {
                forced.add(open);
            }
            return canBeForced;
        });
    }

    private boolean canContinue(OpenRun open) {
        var model = release.model();
        return model.rule(open.run().rule()) != null
                && (Resumption.follows(open.run(), model)
                        || DryRun.obstacle(
                                        model,
                                        open.atRest(),
                                        task -> Thread.startVirtualThread(CodeThreads.marked(task)))
                                .completeOnTimeout(Optional.of("it does not end"), 1, TimeUnit.MINUTES)
                                .join()
                                .isEmpty());
    }

    /** Lets the steps that ended before a backtest count as done, whatever their values. An open one decides when the run continues. */
    private OpenRun forcing(OpenRun open) {
        if (at == null) {
            return open;
        }
        var run = open.run();
        var page = EachPage.in(open.message());
        int last = open.steps().stream()
                .takeWhile(step -> step.outcome() != null)
                .mapToInt(StepRecord::index)
                .max()
                .orElse(page == null ? -1 : page.step());
        var own = run.release().forcing(Math.max(run.release().forced(), last + 1));
        return new OpenRun(run.following(own, run.fingerprint()), open.message(), open.steps());
    }

    private void carry(OpenRun open, boolean fits) {
        if (open.run().state() == RunState.BLOCKED) {
            leftOut.add(open);
        } else if (fits) {
            runs.add(OpenRuns.following(release.model(), forcing(rewound(open))));
        } else {
            var id = release.model().releaseOf(open.run());
            var own = release.model().keptRuleOf(open.run()) == null
                    ? Optional.<Model>empty()
                    : release.kept().apply(id);
            own.ifPresent(code -> kept.put(id, code));
            (own.isPresent() ? runs : leftOut).add(open);
        }
    }

    /** Returns a run as it was when the copy begins. */
    private OpenRun rewound(OpenRun open) {
        if (at == null) {
            return open;
        }
        var steps = open.steps().stream()
                .filter(step -> !isLater(StepKind.BRANCH.is(step) ? step.endedAt() : step.startedAt()))
                .map(step -> isLater(step.endedAt()) ? reopened(step) : step)
                .toList();
        var run = open.run().uncancelled().starting(1, open.run().fingerprint()).withError(null);
        var isInEach =
                OpenRuns.openEach(new OpenRun(run, open.message(), steps)).isPresent();
        return new OpenRun(isInEach ? run.in(RunState.WAITING) : run, open.message(), steps);
    }

    private static StepRecord reopened(StepRecord step) {
        return new StepRecord(
                step.index(), step.kind(), step.target(), step.hash(), step.request(), null, step.startedAt(), null, 1);
    }

    /** Whether a run had begun a step before the copy begins. The message of such a step does not arise in the copy. */
    boolean hasTaken(String run, int index) {
        var open = recorded.get(run);
        return open == null
                ? at == null || Ids.isOfRunBefore(run, at)
                : open.steps().stream().anyMatch(step -> step.index() == index && !isLater(step.startedAt()));
    }

    /** The runs as the copy gets them. */
    List<OpenRun> runs() {
        return runs;
    }

    /** Returns a run with all that it has done since. */
    OpenRun recorded(String run) {
        return Objects.requireNonNull(recorded.get(run));
    }

    /** Returns the transactions that were decided when the copy begins, and that their runs may still be waiting to see applied. */
    List<StepRecord> committing() {
        return recorded.values().stream()
                .map(open -> rewound(open).steps())
                .filter(steps -> !steps.isEmpty())
                .map(List::getLast)
                .filter(StepKind.TRANSACTION::is)
                .toList();
    }

    /** The runs whose steps before the period fit the code only with other values. */
    List<OpenRun> forced() {
        return forced;
    }

    /** The runs that no available code can continue. */
    List<OpenRun> leftOut() {
        return leftOut;
    }

    /** The earlier releases that runs stay with, by their ids. */
    Map<String, Model> kept() {
        return kept;
    }

    /** Returns the events that put the runs into a copy, with the earlier messages that they may still wait for. */
    List<ShardEvent> events(Past past) {
        var events = new ArrayList<>(new OpenRuns(runs, progress).events());
        var own = runs.stream().map(open -> open.message().identity()).collect(Collectors.toSet());
        runs.stream()
                .map(open -> open.message().accepted())
                .min(Comparator.naturalOrder())
                .ifPresent(oldest -> awaited(past, oldest)
                        .filter(message -> !isLater(message.accepted()) && !own.contains(message.identity()))
                        .forEach(message -> events.add(
                                new ShardEvent.Accepted(release.model().translate(message), List.of()))));
        return events;
    }

    private Stream<Message> awaited(Past past, Instant since) {
        return release.model().deployment().awaited().stream()
                .flatMap(type -> release.model().lineage().spellings(type).stream())
                .distinct()
                .flatMap(type -> Inventory.paged(cursor -> past.log(type, since, cursor)))
                .sorted(Comparator.comparingLong(Past.Entry::position))
                .map(Past.Entry::message);
    }
}
