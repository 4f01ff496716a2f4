package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import kontor.kernel.Limits;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.SecretParts;
import kontor.kernel.model.Sizes;
import kontor.kernel.run.BranchPlan;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.SecretResults;
import kontor.kernel.run.SecretResults.Place;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.replay.RunJournal;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Lambdas.Computation;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Branching;
import kontor.sdk.words.CompletedBranches;
import org.jspecify.annotations.Nullable;

/**
 * {@code all} and {@code first} as steps. A branch is a child run like the row of an {@code each}: it replays its parent
 * up to the step, and there executes the body for its item.
 */
public final class BranchSteps {
    private static final String FORM = "form";
    private static final String SCOPE = "scope";

    private final boolean answers;
    private final RunHost host;
    private final Steps steps;
    private final CheckedWrites writes;
    private final RunJournal journal;

    public BranchSteps(boolean answers, RunHost host, Steps steps, CheckedWrites writes) {
        this.writes = writes;
        this.answers = answers;
        this.host = host;
        this.steps = steps;
        this.journal = steps.journal();
    }

    public <T, R extends @Nullable Object> List<@Nullable R> all(BranchCall<T, R> call) {
        JointUndoSteps.register(call.options(), steps);
        var form = form(call);
        var outcomes = outcomes(call);
        if (!call.options().isPartial()) {
            outcomes.requireEnough();
        }
        return IntStream.range(0, call.items().size())
                .<@Nullable R>mapToObj(item -> value(outcomes.result(item), call.typeOf(item), form))
                .toList();
    }

    public <T, R extends @Nullable Object> @Nullable R first(BranchCall<T, R> call) {
        if (call.items().isEmpty() && !call.options().isPartial()) {
            throw invalid("first(...) was given no items, so it can have no result; test the list with isEmpty()");
        }
        JointUndoSteps.register(call.options(), steps);
        var form = form(call);
        var outcomes = outcomes(call);
        if (!call.options().isPartial()) {
            outcomes.requireEnough();
        }
        return value(outcomes.firstResult(), call.typeOf(0), form);
    }

    /** Runs branches that each have their own class. */
    public List<?> together(List<Class<?>> types, List<Computation<?>> bodies) {
        var items = IntStream.range(0, bodies.size()).boxed().toList();
        JointUndoSteps.registerIfNeeded(steps);
        return all(new BranchCall<Integer, @Nullable Object>(
                StepKind.ALL,
                "together",
                items,
                List.copyOf(types),
                Branching.DEFAULT.keepCompleted(),
                item -> bodies.get(item).run(),
                bodies));
    }

    /**
     * Runs the branches of a scope until one of them ends, and returns whether that is the first one, and has completed.
     *
     * @param code the author's lambda
     * @param takeCancellation takes the message that has cancelled the body
     */
    @SuppressWarnings("NullAway") // Void has only null.
    public boolean scope(Object code, List<Task> bodies, Runnable takeCancellation) {
        var items = List.of("body", "cancellation").subList(0, bodies.size());
        Answer<String, Void> body = item -> {
            bodies.get(items.indexOf(item)).run();
            return null;
        };
        var call = new BranchCall<String, Void>(
                StepKind.ALL,
                SCOPE,
                items,
                List.of(Void.class),
                Branching.DEFAULT.enough(1).failFast(),
                body,
                code);
        JointUndoSteps.registerIfNeeded(steps);
        var form = form(call);
        int step = journal.next();
        var outcomes = outcomes(call);
        try {
            outcomes.requireEnoughOrCancelled();
        } catch (KontorException error) {
            StoppedBody.remains(step, host, steps).takeMessages();
            throw error;
        }
        if (outcomes.result(0) == null) {
            var remains = StoppedBody.remains(step, host, steps);
            try {
                if (remains.thrown() instanceof String thrown) {
                    outcomes.requireLateBody(thrown);
                }
                // The body may have received the same message. Once that is taken, a later one would pass for the
                // cancellation.
                takeCancellation.run();
            } finally {
                remains.takeMessages();
            }
        }
        var _ = value(outcomes.result(0), Void.class, form);
        return outcomes.result(0) != null;
    }

    private <R extends @Nullable Object> @Nullable R value(@Nullable JsonNode result, Class<R> type, Form form) {
        if (result == null) {
            return null;
        }
        steps.seen().takeFrom(result, steps::currentNameOf);
        writes.takeFrom(result);
        var value = result.path(Branches.VALUE);
        steps.arguments().see(type);
        if (result.has(SecretResults.MARK) || SecretParts.occurIn(type)) {
            value = journal.secrets()
                    .restored(
                            new Place(
                                    steps.runId(),
                                    result.path(SecretResults.MARK).asText()),
                            type,
                            value);
        }
        var translated = form.hasChanged() ? BranchValues.translated(value, type, steps) : value;
        return ResultChanges.read(value, translated, type, steps);
    }

    /** The form of the results that the branches were started for, and that of the running code's class. */
    private record Form(String recorded, String own) {
        boolean hasChanged() {
            return !recorded.equals(own);
        }
    }

    private Form form(BranchCall<?, ?> call) {
        var own = call.form();
        var before = journal.recordedAt(journal.next());
        return new Form(before == null ? own : before.request().path(FORM).asText(), own);
    }

    // --- the parent

    private <T, R extends @Nullable Object> BranchOutcomes outcomes(BranchCall<T, R> call) {
        requireAllowed(call);
        if (!call.items().isEmpty()) {
            steps.arguments().branching(call.kind(), call.code());
        }
        if (steps.levels().isNext(journal.next())) {
            branch(call);
        }
        int step = journal.next();
        var request = request(call);
        var plan = BranchPlan.of(call.kind(), request);
        var summary = await(call, request, plan);
        var outcomes = new BranchOutcomes(call, plan, summary, answers, host, steps);
        if (call.typeOf(0) != Void.class) {
            writes.branched(outcomes.runs());
        }
        if (plan.others() == BranchPlan.Others.STOPPED_WITH_COMMANDS) {
            if (outcomes.stopped().contains(0)) {
                JointUndoSteps.awaitBody(step, steps);
            }
        } else if (summary.has(Branches.STOPPED)
                && plan.others() == BranchPlan.Others.STOPPED
                && (plan.join() != null || steps.has(Guarantee.AWAIT_STOPPED_BRANCHES))) {
            JointUndoSteps.awaitStopped(step, outcomes.stopped(), steps);
        }
        outcomes.requireComplete();
        return outcomes;
    }

    private void requireAllowed(BranchCall<?, ?> call) {
        if (call.items().size() > Limits.BRANCHES) {
            throw invalid(call.title() + " was given " + call.items().size() + " items; at most " + Limits.BRANCHES
                    + " are taken. Give each branch several, or use each(...)");
        }
        var join = call.options().join();
        if (join.enough() > 0
                && (call.kind() == StepKind.FIRST
                        || join.enough() > call.items().size())) {
            throw invalid(call.title() + " was given enough(" + join.enough() + ") and "
                    + call.items().size() + " items; expected all(...) with at least as many items");
        }
        if (join.leavesOthers()
                && (call.options().atOnce() < call.items().size()
                        || call.options().completed() == CompletedBranches.UNDO_WITH_PARENT)) {
            throw invalid(call.title() + " was given leavingOthers(), which needs atOnce("
                    + call.items().size() + ") for its items, and does not combine with undoWithParent()");
        }
    }

    private JsonNode await(BranchCall<?, ?> call, ObjectNode request, BranchPlan plan) {
        if (call.items().isEmpty()) {
            return steps.send(call.kind(), "", request, _ -> Json.object());
        }
        var timeout = call.options().timeout();
        var until = timeout == null ? null : steps.deadline(timeout).due();
        if (until != null && journal.compensations().isCompensating()) {
            request.putIfAbsent(BranchPlan.UNTIL, Json.of(until));
        }
        return steps.suspend(call.kind(), "", request, step -> new Suspension.Branch(step, plan, until));
    }

    // A step is known by its items. Other code may have other options, and may read the results as another class.
    private ObjectNode request(BranchCall<?, ?> call) {
        var request = Json.object();
        var before = journal.recordedAt(journal.next());
        if (before != null && StepArguments.without(before) instanceof ObjectNode recorded) {
            request.setAll(recorded);
        } else {
            request.put(BranchPlan.AT_ONCE, call.options().atOnce()).put(FORM, call.form());
            if (!call.options().join().equals(Branching.Join.PLAIN)) {
                request.set(BranchPlan.JOIN, Json.of(earlyEndOf(call)));
            }
        }
        var items = request.putArray(BranchPlan.ITEMS);
        IntStream.range(0, call.items().size()).forEach(item -> items.add(item(call, item, before)));
        long bytes = Sizes.of(request);
        if (bytes > Limits.VALUE) {
            throw invalid(Limits.exceeded("the list of " + call.title(), bytes, Limits.VALUE)
                    + "; pass ids, and let each branch read its own data");
        }
        return request;
    }

    private static BranchPlan.EarlyEnd earlyEndOf(BranchCall<?, ?> call) {
        var join = call.options().join();
        var others = call.word().equals(SCOPE)
                ? BranchPlan.Others.STOPPED_WITH_COMMANDS
                : join.leavesOthers() ? BranchPlan.Others.LEFT : BranchPlan.Others.STOPPED;
        return new BranchPlan.EarlyEnd(join.enough(), join.failsFast(), others);
    }

    private static JsonNode item(BranchCall<?, ?> call, int item, @Nullable StepRecord before) {
        var recorded =
                before == null ? null : before.request().path(BranchPlan.ITEMS).get(item);
        return BranchValues.item(call.items().get(item), recorded, "item " + item + " of " + call.title());
    }

    private static KontorException invalid(String detail) {
        return new KontorException(Code.INVALID_BRANCHES, detail);
    }

    // --- a branch

    // The parent's steps have been replayed up to here; the rest of this run is its own branch. Never returns.
    private <T, R extends @Nullable Object> void branch(BranchCall<T, R> call) {
        var step = Objects.requireNonNull(journal.recordedAt(journal.next()));
        var form = form(call);
        var parent = steps.runId();
        int item = Integer.parseInt(steps.enterChild());
        if (!call.kind().is(step) || item >= call.items().size() || !hasItem(call, step, item)) {
            journal.diverge("step " + step.index() + " was " + step.kind() + "(...) with another item " + item);
        }
        // The parent may stay with its release, and must then be able to read the result.
        if (form.hasChanged()) {
            journal.differs("the branches of step " + step.index() + " had results of another form");
        }
        steps.end(false, () -> {
            var value = StepResults.stored(
                    call.body().run(call.items().get(item)),
                    call.typeOf(item),
                    "branch " + item + " of " + call.title());
            ObjectNode result = Json.object().set(Branches.VALUE, SecretParts.without(call.typeOf(item), value));
            if (journal.secrets().keep(new Place(parent, steps.runId()), call.typeOf(item), value)) {
                result.put(SecretResults.MARK, steps.runId());
            }
            // A parent on an older node would give such a message to its next wait, which no later replay could follow.
            if (!host.hasNodeWithoutEditions()) {
                steps.seen().addTo(result);
            }
            writes.addTo(result);
            if (BranchPlan.of(step).others() == BranchPlan.Others.LEFT) {
                result.put(Branches.LEFT, true);
            }
            return steps.withDecider(steps.personal().withQuotations(result));
        });
    }

    // Only its own item, so that a branch does not pay for the length of the list.
    private boolean hasItem(BranchCall<?, ?> call, StepRecord step, int item) {
        return journal.isForced(step)
                || Equivalence.test(step.request().path(BranchPlan.ITEMS).path(item), item(call, item, step));
    }
}
