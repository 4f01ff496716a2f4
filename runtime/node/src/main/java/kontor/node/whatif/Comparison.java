package kontor.node.whatif;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import kontor.kernel.guard.Fence;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Erased;
import kontor.kernel.model.Model;
import kontor.kernel.release.Manifest;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardEvent;
import org.jspecify.annotations.Nullable;

/** Finds the recorded twin of each run of a backtest, and follows the edit from run to run. */
final class Comparison implements Copy.Script {
    final Model model;
    private final Set<String> forced = new HashSet<>();
    final Findings findings;
    final Fence fence;
    final @Nullable MailTexts mails;
    final Map<String, String> outsideReads;

    private final Recording recording;
    private final Edit edit;
    private final Instant since;
    private final Consumer<Instant> progress;
    private final Rules rules = new Rules();
    private final Map<String, Trace> traces = new HashMap<>();
    private final Map<String, RunRecord> states = new HashMap<>();

    /** By their causes in the copy, the steps that have not passed on their messages as in production. */
    private final Map<String, Link> links = new HashMap<>();

    /** By their causes, the recorded runs that are omitted unless they begin before the copy rests. */
    private final Map<String, Omission> expected = new LinkedHashMap<>();

    private final PriorityQueue<Action> actions = new PriorityQueue<>(Comparator.comparing(Action::at));
    private @Nullable Copy copy;
    private long runs;

    /** A step of the copy: the cause under which production has its runs, if it has the step, and the standing of these runs. */
    private record Link(@Nullable String cause, Standing standing) {}

    /** The rule for which the omitted work of built-in rules counts, and whether the omission rests on an assumed answer. */
    record Omission(String rule, boolean isGuess) {}

    /** An operator's action on a run. */
    record Action(Instant at, String run, OperationRecord operation) {}

    Comparison(
            Release release,
            Recording recording,
            Edit edit,
            @Nullable MailTexts mails,
            Instant since,
            Fence fence,
            Consumer<Instant> progress) {
        this.fence = fence;
        this.mails = mails;
        this.since = since;
        this.model = release.model();
        this.outsideReads = release.outsideReads();
        this.findings = new Findings();
        this.recording = recording;
        this.edit = edit;
        this.progress = progress;
    }

    void watch(Copy watched) {
        copy = watched;
    }

    Instant now() {
        return Objects.requireNonNull(copy).now();
    }

    long runs() {
        return runs;
    }

    /** The actions of operators on the runs that have begun, earliest first. */
    PriorityQueue<Action> actions() {
        return actions;
    }

    /** Returns a value that production has had for a setting; null if no run of the period has read it. */
    @Nullable
    Outcome setting(String name) {
        return recording.setting(name);
    }

    boolean isEdited(RunRecord recorded) {
        return edit.concerns(recorded);
    }

    boolean addsMigration() {
        return edit.addsMigration;
    }

    /** Whether the edit explains that a run is combined with other messages than in production. Otherwise timing does. */
    boolean explainsGrouping(RunRecord run, @Nullable OpenRun twin) {
        return findings.hasReachedMessages(run.type()) || (twin != null && edit.regroups(twin.run()));
    }

    /** Follows a run that was open before the period. Its twin has the steps that were not over by then. */
    void carry(OpenRun open, OpenRun twin) {
        var trace = follow(
                twin.run(),
                twin.message(),
                twin,
                isErased(twin) ? Standing.SAME.doubted(Reason.FORGOTTEN) : Standing.SAME);
        // Its answer may come before the run asks again.
        open.inNamesOf(model).steps().stream()
                .filter(step -> step.outcome() == null)
                .map(Step::of)
                .forEach(trace::begins);
    }

    /** Notes a run that is played although the code differs in its steps before the period. */
    void force(OpenRun open) {
        forced.add(open.run().id());
        findings.gaps.add(
                open.run().rule(),
                "already differ before the period, which is not compared. They are played with the new code,"
                        + " which a deployment gives them only with retry --newest",
                open.run().id());
    }

    /** Whether the code of a recorded run's own rule has changed, and not only its release. */
    boolean isRewritten(RunRecord recorded) {
        var rule = model.rule(recorded.rule());
        return isEdited(recorded)
                && (rule == null
                        || !rule.fingerprint().equals(recorded.fingerprint())
                        || edit.changesConstants(recorded));
    }

    @Override
    public RunRecord named(RunRecord run, Message message) {
        var link = linkOf(message);
        var twin = link.cause() == null ? null : recording.take(link.cause(), message, run);
        var standing = twin == null ? withoutTwin(link.standing(), run, message) : with(link.standing(), twin, message);
        var named = twin == null
                ? run
                : RunRecord.accepted(
                        twin.run().id(),
                        run.shard(),
                        run.rule(),
                        message,
                        run.row(),
                        run.fingerprint(),
                        standing.isShifted() ? run.startedAt() : twin.run().startedAt(),
                        run.release());
        follow(named, message, twin, standing);
        return named;
    }

    private Link linkOf(Message message) {
        var cause = Recording.cause(message);
        return links.getOrDefault(cause, new Link(cause, Standing.SAME));
    }

    private Standing withoutTwin(Standing given, RunRecord run, Message message) {
        if (Rules.isUpkeep(run.rule())) {
            return given.doubted(Reason.RACE);
        }
        return given.isAffected() || (run.row() == null && edit.explainsStart(run.rule(), message))
                ? given.affected()
                : given.doubted(Reason.RACE);
    }

    private static Standing with(Standing given, OpenRun twin, Message message) {
        if (isErased(twin)) {
            return given.doubted(Reason.FORGOTTEN);
        }
        var isSame = given.isAffected()
                || twin.run().row() != null
                || Equivalence.test(message.data(), twin.message().data());
        return isSame ? given : given.doubted(Reason.RACE);
    }

    private static boolean isErased(OpenRun twin) {
        return twin.message().hash().equals(Erased.HASH)
                || twin.steps().stream().anyMatch(step -> step.hash().equals(Erased.HASH));
    }

    private void noteErasure(OpenRun twin) {
        if (twin.steps().stream()
                .anyMatch(step -> StepKind.TRANSACTION.is(step) && step.hash().equals(Erased.HASH))) {
            findings.erased(twin.run().id());
        }
    }

    // Its earlier steps have the old values, so a row that it writes may be right under neither release.
    private boolean isForced(RunRecord run) {
        return forced.contains(run.id());
    }

    private Trace follow(RunRecord run, Message message, @Nullable OpenRun twin, Standing standing) {
        runs++;
        var trace = new Trace(this, run, rules.of(run, message), twin, isForced(run) ? standing.guessed() : standing);
        traces.put(run.id(), trace);
        if (twin != null) {
            noteErasure(twin);
            if (isRewritten(twin.run())) {
                findings.rewritten(run.rule());
            }
            twin.run().operations().stream()
                    .filter(one -> !one.at().isBefore(since))
                    .forEach(one -> actions.add(new Action(one.at(), run.id(), one)));
        }
        return trace;
    }

    // A run that an operator retries has ended before, and all its steps have been judged.
    @Override
    public Guide guide(Ticket ticket) {
        var _ = fence.takeLatest();
        return traces.computeIfAbsent(
                ticket.run().id(),
                _ -> new Trace(
                        this,
                        ticket.run(),
                        rules.of(ticket.run(), ticket.message()),
                        null,
                        Standing.SAME.doubted(Reason.OPERATED)));
    }

    @Override
    public Instant continued(String run, int step, Instant ended) {
        var trace = traces.get(run);
        return trace == null ? ended : trace.continued(step, ended);
    }

    /** Notes which recorded step a step corresponds to, for the runs that it causes. */
    void link(String run, String rule, Step step, @Nullable StepRecord recorded, Standing standing) {
        var cause = recorded == null ? null : Recording.cause(run, recorded.index());
        if (recorded == null || recorded.index() != step.index() || !standing.equals(Standing.SAME)) {
            links.put(Recording.cause(run, step.index()), new Link(cause, standing));
        }
        // The write may cross no edge any more.
        if (cause != null && step.writes() && standing.isAffected() && standing.doubt() == null) {
            expected.put(cause, new Omission(rule, standing.isGuess()));
        }
    }

    /** Lets a write wait. The copy may rest meanwhile, and must not take the runs of this cause as omitted. */
    void postponing(String cause, Runnable wait) {
        var omission = expected.remove(cause);
        wait.run();
        if (omission != null) {
            expected.put(cause, omission);
        }
    }

    /** Omits the rows that an {@code each} has not visited, if the edit has reached it. */
    void rowsEnded(String run, int recordedStep, String rule, Standing standing) {
        if (standing.isAffected() && standing.doubt() == null) {
            omit(Recording.cause(run, recordedStep), new Omission(rule, standing.isGuess()));
        }
    }

    @Override
    public void happened(ShardEvent event) {
        switch (event) {
            case ShardEvent.Accepted(var message, var _) -> started(message);
            case ShardEvent.Dispatched(var source, var id, var _) ->
                Objects.requireNonNull(copy).message(source, id).ifPresent(this::started);
            case ShardEvent.Answered(var run, int step, var outcome, var _)
            when traces.containsKey(run) -> traces.get(run).answered(step, outcome);
            case ShardEvent.Moved(var run) when traces.containsKey(run.id()) -> moved(run, traces.get(run.id()));
            default -> {
                // Steps are followed as they begin.
            }
        }
    }

    private void moved(RunRecord run, Trace trace) {
        trace.moved(run);
        states.put(run.id(), run);
        if (run.state().ended()) {
            traces.remove(run.id());
            states.remove(run.id());
        }
    }

    /** Judges the recorded runs that a message has not started. */
    private void started(Message message) {
        var link = linkOf(message);
        if (link.cause() == null || message.type().equals(EachPage.TYPE)) {
            return;
        }
        for (var twin : recording.takeAll(link.cause(), message)) {
            var standing = with(link.standing(), twin, message);
            if (standing.doubt() == null && (standing.isAffected() || edit.concerns(twin.run()))) {
                omit(twin, new Omission(rules.of(twin.run(), twin.message()), standing.isGuess()));
            } else {
                lose(twin, Objects.requireNonNullElse(standing.doubt(), Reason.RACE));
            }
        }
    }

    /** Takes the runs of a cause as not happening, because of the edit. */
    void omit(String cause, Omission omission) {
        recording.takeAll(cause).forEach(twin -> omit(twin, omission));
    }

    private void omit(OpenRun twin, Omission asked) {
        var rule = Manifest.isBuiltIn(twin.run().rule())
                ? asked.rule()
                : twin.run().rule();
        findings.reach(twin.run().type());
        noteErasure(twin);
        for (var step : twin.steps()) {
            findings.differs(rule, step.startedAt(), Step.of(step), null, asked.isGuess());
            omit(Recording.cause(twin.run().id(), step.index()), new Omission(rule, asked.isGuess()));
        }
    }

    /** Takes the runs of a cause as not reproduced. */
    void lose(String cause, Reason reason) {
        recording.takeAll(cause).forEach(twin -> lose(twin, reason));
    }

    /** Takes a recorded run, and the runs that it has caused, as not reproduced. */
    void lose(OpenRun twin, Reason reason) {
        if (isRewritten(twin.run())) {
            findings.rewritten(twin.run().rule());
        }
        noteErasure(twin);
        findings.notReproduced(
                rules.of(twin.run(), twin.message()),
                reason,
                "run " + twin.run().id());
        for (var step : twin.steps()) {
            findings.doubt(Step.of(step), reason);
            lose(Recording.cause(twin.run().id(), step.index()), reason);
        }
    }

    /** Takes the runs of a message that is not played as not reproduced. */
    void lose(Message message, Reason reason) {
        recording.takeAll(Recording.cause(message), message).forEach(twin -> lose(twin, reason));
    }

    @Override
    public void works(Instant time) {
        progress.accept(time);
    }

    @Override
    public void rests() {
        expected.forEach(this::omit);
        expected.clear();
    }

    /** Judges the runs that are still open, and the recorded ones that have never begun. */
    void finish() {
        states.forEach((run, last) -> Objects.requireNonNull(traces.get(run)).abandon(last));
        for (var twin = recording.takeNext(); twin != null; twin = recording.takeNext()) {
            var standing = linkOf(twin.message()).standing();
            if (standing.isShifted() || edit.explainsAbsence(twin)) {
                omit(twin, new Omission(rules.of(twin.run(), twin.message()), standing.isGuess()));
            } else {
                lose(twin, isErased(twin) ? Reason.FORGOTTEN : Reason.RACE);
            }
        }
    }
}
