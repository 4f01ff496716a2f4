package kontor.testkit.virtual;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Model;
import kontor.kernel.run.BranchPlan;
import kontor.kernel.run.Branches;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;

/** Runs of a real store that continue on a virtual node. */
public final class OpenRuns {
    private final List<OpenRun> runs;
    private final Map<String, EachState> progress;
    private final Set<String> ids;
    private final Map<String, List<EachPage>> pagesByParent;

    /** Takes the runs, and by their ids the progress of their {@code each} where it is known. */
    public OpenRuns(List<OpenRun> runs, Map<String, EachState> progress) {
        this.runs = runs;
        this.progress = progress;
        this.ids = runs.stream().map(open -> open.run().id()).collect(Collectors.toSet());
        this.pagesByParent = runs.stream()
                .filter(open -> !open.run().awaitsParent())
                .map(open -> EachPage.in(open.message()))
                .filter(Objects::nonNull)
                .collect(Collectors.groupingBy(EachPage::parent));
    }

    /** Returns a run that has moved to the code of a model. */
    public static OpenRun following(Model model, OpenRun open) {
        var run = open.run();
        return new OpenRun(
                run.following(
                        RunRelease.of(model.release())
                                .forcing(run.release().forced())
                                .with(run.release().guarantees()),
                        Objects.requireNonNull(model.rule(run.rule())).fingerprint()),
                open.message(),
                open.steps());
    }

    /** Returns the events that put the runs into the first shard of an empty store. */
    public List<ShardEvent> events() {
        var events = new ArrayList<ShardEvent>();
        var byMessage = runs.stream()
                .collect(Collectors.groupingBy(
                        open -> open.message().identity(), LinkedHashMap::new, Collectors.toList()));
        byMessage
                .values()
                .forEach(some -> events.add(new ShardEvent.Accepted(
                        local(some.getFirst().message()),
                        some.stream().map(this::local).toList())));
        for (var open : runs) {
            events.add(new ShardEvent.Stepped(open.run().id(), open.steps()));
            openEach(open)
                    .ifPresent(each ->
                            events.add(new ShardEvent.EachMoved(open.run().id(), each.index(), lastPages(open, each))));
        }
        return events;
    }

    /** Returns the {@code each}, {@code all} or {@code first} that a run is in. */
    public static Optional<StepRecord> openEach(OpenRun open) {
        return open.steps().stream()
                .filter(step -> (StepKind.EACH.is(step) || Branches.begin(step)) && step.outcome() == null)
                .findFirst();
    }

    /** An {@code each} whose progress is not known ends with the rows that are among the runs. */
    private EachState lastPages(OpenRun parent, StepRecord each) {
        var pages = pagesByParent.getOrDefault(parent.run().id(), List.of()).stream()
                .filter(page -> page.step() == each.index())
                .map(EachPage::page)
                .distinct()
                .toList();
        if (Branches.begin(each)) {
            return branches(parent, each, pages);
        }
        var known = progress.get(parent.run().id());
        return known == null
                ? new EachState(each.target(), StepArguments.without(each), null, true, 0, pages, 0, 0)
                : new EachState(
                        known.noun(),
                        known.where(),
                        known.after(),
                        known.exhausted(),
                        known.nextPage(),
                        pages,
                        known.completed(),
                        known.failed());
    }

    /** Branches go on with the items that have not begun. */
    private static EachState branches(OpenRun parent, StepRecord all, List<Integer> given) {
        var ended = parent.steps().stream()
                .filter(step -> step.index() > all.index() && StepKind.BRANCH.is(step))
                .toList();
        var items = ended.stream().map(step -> Integer.valueOf(step.target())).toList();
        var open = given.stream().filter(item -> !items.contains(item)).toList();
        int next = Stream.concat(items.stream(), open.stream()).reduce(-1, Math::max) + 1;
        long failed = ended.stream()
                .filter(step -> step.outcome() instanceof Outcome.Refused)
                .count();
        return EachState.of(BranchPlan.of(all), next, open, ended.size() - failed, failed);
    }

    private Message local(Message message) {
        var tree = (ObjectNode) Wire.tree(message);
        var replyTo = message.replyTo();
        if (replyTo != null && ids.contains(replyTo.run())) {
            tree.withObjectProperty("replyTo").put("shard", 0);
        } else {
            tree.remove("replyTo");
        }
        if (message.type().equals(EachPage.TYPE)) {
            tree.withObjectProperty("data").put("shard", 0);
        }
        return Wire.of(tree, Message.class);
    }

    private RunRecord local(OpenRun open) {
        var run = Wire.of(((ObjectNode) Wire.tree(open.run())).put("shard", 0), RunRecord.class);
        // A replay stores its wait again.
        return run.state() == RunState.WAITING
                        && !run.awaitsParent()
                        && openEach(open).isEmpty()
                ? run.starting(run.attempts(), run.fingerprint())
                : run;
    }
}
