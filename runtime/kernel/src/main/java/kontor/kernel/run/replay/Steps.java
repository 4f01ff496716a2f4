package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kontor.kernel.Names;
import kontor.kernel.builtin.KeyMade;
import kontor.kernel.entity.EntityState;
import kontor.kernel.file.FileStore;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.TraceContext;
import kontor.kernel.model.Json;
import kontor.kernel.model.Misfits;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Shapes;
import kontor.kernel.model.Translation;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Connector;
import kontor.kernel.run.Handover;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Outgoing;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.TemplateOwner;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.Trial;
import kontor.kernel.run.WaitKey;
import kontor.kernel.where.Filter;
import kontor.kernel.where.FilterTranslation;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Condition;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of steps that the verbs are built from. Each returns its recorded outcome during a replay; otherwise it is
 * carried out and added to the {@link RunJournal}.
 */
public final class Steps {
    /** A connector that fails at a file for one of these reasons may succeed later, so they end the attempt. */
    private static final Set<String> FILE_AWAY = Code.ids(
            Code.PLACE_AWAY, Code.PLACE_REFUSES, Code.NO_PLACE_FOR_FILES, Code.FILE_CUT_OFF, Code.FILE_DAMAGED);

    private final Ticket ticket;
    private final RuleModel rule;
    private final RunHost host;
    private final Model code;
    private final EachLevels levels;
    private final RunJournal journal;
    private final CallAttempts calls;
    private final ReadData data;
    private final ArgumentCheck arguments;
    private final SeenMessages seen = new SeenMessages();
    private final Set<String> generatedIds = new HashSet<>();
    private final ChainDepth chain;
    private @Nullable String decidedBy;
    private boolean hasOwnDecision;
    private final RunTime time;
    private Consumer<StepKind> beforeRead = _ -> {};
    private Consumer<Query> afterQuery = _ -> {};
    private final CallerFiles callerFiles;
    private @Nullable TraceContext trace;

    public Steps(Ticket ticket, RuleModel rule, Model code, RunHost host, @Nullable Trial trial) {
        this.code = code;
        this.ticket = ticket;
        this.rule = rule;
        this.host = host;
        this.levels = new EachLevels(ticket, host);
        this.journal = new RunJournal(ticket, rule.name(), levels, host, code, trial);
        this.calls = new CallAttempts(ticket, host, journal);
        this.data = new ReadData(code, rule, journal, isOldRelease(), ticket.run(), host.precedent());
        this.arguments = new ArgumentCheck(code, rule, journal);
        this.time = new RunTime(ticket, host, levels, journal);
        this.chain = new ChainDepth(ticket.message().depth());
        if (chain.sends() > 0 && rule.flow().hasGates()) {
            chain.admitted(rule.flow(), Duration.between(now(), journal.nextStartedAt()));
        }
        this.decidedBy = message().cause() instanceof Cause cause ? cause.decidedBy() : null;
        this.callerFiles =
                new CallerFiles(levels.message(), () -> host.provisions().files());
        if (journal.inherited() instanceof StepRecord first) {
            seen.inherit(Handover.in(first), type -> nameIn(code, type));
        }
        seen.take(message().id(), message().type(), message().accepted());
        if (rule.flow().exclusive() && ticket.run().row() == null) {
            seen.observe(journal.receipts());
        }
    }

    /** The body of an {@code each}. */
    @FunctionalInterface
    public interface RowBody {
        void run(JsonNode row) throws Exception;
    }

    public Message message() {
        return levels.message();
    }

    /** The release whose code is running. Steps are recorded in its names, and carried out in those of the newest. */
    public Model code() {
        return code;
    }

    /** Translates an entity from a step's answer into the names of the running code. */
    public JsonNode entity(NounModel noun, JsonNode state) {
        journal.requireComplete(noun.shape(), state);
        var translated = Translation.value(noun.shape(), state);
        data.row(noun, translated);
        callerFiles.see(noun.shape(), translated);
        return translated;
    }

    public ReadData data() {
        return data;
    }

    public ArgumentCheck arguments() {
        return arguments;
    }

    /** The files of the node, as this run may use them. */
    public CallerFiles callerFiles() {
        return callerFiles;
    }

    /** Whether the code is of an earlier release than the store's. */
    public boolean isOldRelease() {
        return !code.release().equals(host.model().release());
    }

    /** Returns the newest release's version of a noun of the running code. */
    public NounModel newest(NounModel noun) {
        var newest = host.model().noun(noun.name());
        if (newest == null) {
            throw block("it uses the noun " + noun.name() + ", which is gone");
        }
        var removed = data.removed(noun, newest);
        if (removed.isPresent()) {
            throw block("it uses " + noun.name() + "." + removed.get() + ", which is gone");
        }
        return newest;
    }

    /** Blocks the run if its old code writes a value that the newest release could not read. */
    public void requireReadable(String name, List<Misfits.Misfit> misfits) {
        if (!misfits.isEmpty()) {
            throw block("in its " + name + ", " + misfits.getFirst().path() + " "
                    + misfits.getFirst().problem());
        }
    }

    /** Blocks a run whose old code needs something that the newest release lacks. Never returns. */
    public IllegalStateException block(String reason) {
        journal.finish(new End.Blocked(
                Code.RELEASE_OUTDATED,
                "the run continues in release " + code.release() + ", and " + reason
                        + ". Deploy a release that has what it needs, or cancel it"));
        return new IllegalStateException("a blocked run continued");
    }

    public EachLevels levels() {
        return levels;
    }

    public RunJournal journal() {
        return journal;
    }

    public PersonalSteps personal() {
        return journal.personal();
    }

    /** Returns the run's time without taking a step. */
    public Instant now() {
        return time.now();
    }

    /** Returns the time that the rule's code sees, which may take a step. */
    public Instant present() {
        if (time.needsStep()) {
            takeClock(RunTime.PRESENT, time::present);
        }
        return now();
    }

    public Instant messageTime() {
        return time.start();
    }

    /** Whether the run has begun with a guarantee. */
    public boolean has(Guarantee guarantee) {
        return ticket.run().has(guarantee);
    }

    /** Whether a branch of the running code may register a compensation. */
    public boolean mayUndoInBranch() {
        return code.mayUndo(rule) && code.analysis().mayUndoInBranch(rule.name());
    }

    /** Sets the action that precedes each read that is not replayed. */
    public void beforeEachRead(Consumer<StepKind> action) {
        beforeRead = action;
    }

    /** Notes that the run has discarded its reads from a step on. */
    public void repeatsFrom(int step) {
        time.repeatsFrom(step);
    }

    /** Sets the action that follows each query, also in a replay. */
    public void afterEachQuery(Consumer<Query> action) {
        afterQuery = action;
    }

    /** Enters the row or branch of the next step, and returns its id. */
    public String enterChild() {
        time.waited();
        seen.beginChild();
        return journal.enterRow();
    }

    /** Returns a new id: a function of the run and of how many ids it has generated. */
    public String newId(String what) {
        var id = Ids.ofStep(runId(), chance(), what);
        generatedIds.add(id);
        return id;
    }

    /** Whether this run has generated the id itself. */
    public boolean hasGenerated(String id) {
        return generatedIds.contains(id);
    }

    /** Returns a number that no other call of this run gets. */
    public int chance() {
        return journal.chance();
    }

    /** The run that the current steps belong to: a parent while its steps are replayed. */
    public String runId() {
        return levels.runId();
    }

    private TraceContext trace() {
        if (trace == null) {
            trace = TraceContext.above(message(), host::samples);
        }
        return trace;
    }

    public Cause cause(int step) {
        var run = ticket.run().id();
        var place = trace().at(TraceContext.spanOfStep(run, step));
        return Cause.ofStep(message(), run, rule.name(), step).at(place).afterDecisionOf(decidedBy);
    }

    public ChainDepth chain() {
        return chain;
    }

    /** Whether this is certainly the first attempt at any unrecorded step. */
    public boolean first() {
        return ticket.first();
    }

    public void outgoing(Outgoing send) {
        journal.outgoing(send);
    }

    /** The messages that the run has seen. */
    public SeenMessages seen() {
        return seen;
    }

    /** Translates the type of a message, which another run may know from another release. */
    public String currentNameOf(String type) {
        return nameIn(code, type);
    }

    private static String nameIn(Model code, String type) {
        return code.verb(type) instanceof VerbModel verb ? verb.name() : type;
    }

    /** Begins a wait for messages. Its kind survives a rename of their type or of its subject. */
    public SeenMessages.Wait waitFor(String type, Map<String, String> where) {
        return waitFor(type, where, seen);
    }

    /** The same among the messages of another run. */
    public SeenMessages.Wait waitFor(String type, Map<String, String> where, SeenMessages among) {
        var named = new TreeMap<>(where);
        var subject = code.verb(type) instanceof VerbModel verb && verb.subject() != null
                ? named.remove(verb.subject())
                : null;
        if (subject != null) {
            named.put(Condition.SUBJECT, subject);
        }
        var origin = levels.origin();
        return among
        .new Wait(
                type,
                WaitPositions.kindOf(code.lineage().spellings(type).getFirst(), named),
                origin.type().equals(Names.PAGE) ? origin.accepted() : seen.startOf(origin),
                subject != null && host.model().stampsInOrder(type));
    }

    // --- reading, writing, sending

    /** A step that only reads. */
    public Outcome read(StepKind kind, String target, JsonNode request, IntFunction<Outcome> action) {
        return observe(kind, target, request, false, (step, _) -> {
            beforeRead.accept(kind);
            return action.apply(step);
        });
    }

    /** A read of many rows. */
    public JsonNode query(StepKind kind, NounModel noun, JsonNode request, Supplier<Outcome> action) {
        var startedAt = journal.nextStartedAt();
        var answer = Values.done(read(kind, noun.name(), request, _ -> action.get()));
        afterQuery.accept(new Query(runId(), journal.index(), kind, noun.name(), request, startedAt, now(), answer));
        return answer;
    }

    /** A step that commits together with its record, and with that of the reads before it. */
    public Outcome commit(StepKind kind, String target, JsonNode request, Action action) {
        return observe(kind, target, request, false, action);
    }

    /** A step with an effect: everything observed before is recorded first. */
    public Outcome effect(StepKind kind, String target, JsonNode request, Action action) {
        return observe(kind, target, request, true, action);
    }

    /** Carries out a step. */
    @FunctionalInterface
    public interface Action {
        Outcome apply(int step, String hash);
    }

    private Outcome observe(StepKind kind, String target, JsonNode request, boolean effect, Action action) {
        var before = journal.begin(kind, target, request);
        if (before != null && before.outcome() != null) {
            return before.outcome();
        }
        if (effect) {
            journal.flushObserved();
        }
        var started = host.clock();
        Outcome outcome;
        try {
            outcome = host.precedent().outcome(() -> action.apply(journal.index(), journal.hash()));
        } catch (StoreRefusal refusal) {
            outcome = refusal.outcome();
        }
        journal.addObserved(outcome, started, 1);
        return outcome;
    }

    /** A send, which leaves with the next record. It needs no record of its own: a replay makes the same send. */
    public JsonNode send(StepKind kind, String target, JsonNode request, IntFunction<JsonNode> action) {
        var before = journal.begin(kind, target, request);
        if (before != null && before.outcome() instanceof Done(var value)) {
            return value;
        }
        var value = action.apply(journal.index());
        journal.addDone(value);
        return value;
    }

    /** A command and its answer. */
    public Outcome ask(StepKind kind, String target, JsonNode request, Consumer<Integer> action) {
        var before = journal.begin(kind, target, request);
        time.waited();
        if (before != null && before.outcome() != null) {
            return before.outcome();
        }
        var step = journal.index();
        if (before == null) {
            action.accept(step);
            journal.addOpen(host.clock(), 1);
            journal.flush();
        }
        // A suspension would release the turn of an inOrder() rule, and restart a rule's timeout.
        if (rule.options().inOrder() || rule.options().timeout() != null || host.repliesSoon(step)) {
            return personal().answered(target, host.reply(step));
        }
        journal.suspend(new Suspension.Reply(step));
        throw new IllegalStateException("a suspended run continued");
    }

    // --- waiting

    /**
     * The end of a sleep or wait.
     *
     * @param asked by the run's own time: the same on every replay, so it identifies the step
     * @param due by the clock: when the run continues
     */
    public record Deadline(Instant asked, Instant due) {}

    /** The end of a duration that counts from the next step, however long the run took to get there. */
    public Deadline deadline(Duration duration) {
        return new Deadline(now().plus(duration), journal.nextStartedAt().plus(duration));
    }

    /**
     * Sets the run's time to the clock's, as a step. A run that an earlier release has executed past this point has no
     * such step.
     */
    public void readClock() {
        if (!journal.continuesOtherThan(StepKind.CLOCK)) {
            takeClock("", host::clock);
        }
    }

    private void takeClock(String target, Supplier<Instant> clock) {
        var shown = read(StepKind.CLOCK, target, Json.object(), _ -> new Done(Json.of(clock.get())));
        time.set(Instant.parse(Values.done(shown).asText()));
    }

    public void sleep(Deadline until) {
        var request = Json.object().put("until", until.asked().toString());
        if (until.asked().isAfter(now())) {
            suspend(StepKind.SLEEP, "", request, _ -> new Suspension.Sleep(until.due()));
        } else if (journal.begin(StepKind.SLEEP, "", request) == null) {
            journal.addDone(Json.of(null));
        }
    }

    /** Notes the end of a task, from the outcome of its wait or from the result of the branch that has waited. */
    public void decided(JsonNode outcome) {
        var by = outcome.path(WaitKey.DECIDED_BY).textValue();
        hasOwnDecision |= levels.isOwn() && (by != null || decidedBy != null);
        decidedBy = by;
    }

    /** Adds to the result of a branch who has answered its last task; null if nobody has. */
    public JsonNode withDecider(JsonNode result) {
        return hasOwnDecision ? ((ObjectNode) result).put(WaitKey.DECIDED_BY, decidedBy) : result;
    }

    /** Visits the rows, and returns their summary. */
    public JsonNode each(NounModel noun, Filter filter, RowBody body) {
        if (levels.isNext(journal.next())) {
            journal.requireEach(noun.name(), Filters.json(filter));
            row(noun, filter, body);
        }
        var where = Filters.json(filter);
        return suspend(
                StepKind.EACH,
                noun.name(),
                where,
                step -> new Suspension.Each(
                        step, newest(noun).name(), FilterTranslation.of(noun, newest(noun), where)));
    }

    /** A step whose outcome the shard records while the run has no thread. */
    public JsonNode suspend(StepKind kind, String target, JsonNode request, IntFunction<Suspension> suspension) {
        var before = journal.begin(kind, target, request);
        if (before != null && before.outcome() != null) {
            var ended = before.endedAt() == null
                    ? now()
                    : host.precedent().continued(runId(), before.index(), before.endedAt());
            if (before.outcome() instanceof Done(var result)) {
                chain.waited(kind, request, result, now(), ended);
            }
            time.woke(kind, ended);
            return Values.done(before.outcome());
        }
        var reason = suspension.apply(journal.index());
        if (before == null) {
            journal.addOpen(arguments.noted(kind, request), host.clock(), 1);
        }
        journal.suspend(reason);
        throw new IllegalStateException("a suspended run continued");
    }

    // The parent's steps have been replayed up to here; the rest of this run is its own row.
    private void row(NounModel noun, Filter filter, RowBody body) {
        var id = enterChild();
        var row = readRow(noun, filter, id);
        end(false, () -> {
            if (!row.isNull()) {
                body.run(entity(noun, row));
            }
            return Json.object().put("row", id).put("skipped", row.isNull());
        });
    }

    /** Reads the row of an {@code each} when its run starts. Returns JSON null if the row no longer matches. */
    private JsonNode readRow(NounModel noun, Filter filter, String id) {
        return Values.done(read(StepKind.ROW, noun.name() + "/" + id, Json.of(null), _ -> {
            var state = current(noun, id);
            var matches = state.exists()
                    && Matching.test(FilterTranslation.of(noun, newest(noun), filter), newest(noun), id, state);
            return new Done(matches ? Json.of(state.state()) : NullNode.getInstance());
        }));
    }

    /** Reads an entity within a step. */
    public EntityState current(NounModel noun, String id) {
        return StoreRefusal.await(host, host.read(newest(noun), id)).orElse(EntityState.NONE);
    }

    // --- compensation

    /** Registers a compensation. The step is recorded at once, so that the shard knows of it however the run fails. */
    public void undo(Task compensation) {
        undo(StepKind.UNDO, compensation);
    }

    /** Registers a compensation with a step of this kind. */
    public void undo(StepKind kind, Task compensation) {
        var compensations = journal.compensations();
        if (compensations.isCompensating()) {
            throw new KontorException(Code.NOT_ALLOWED_IN_UNDO, "undo(...) is not allowed inside undo(...)");
        }
        if (compensations.isBeyond(journal.next())) {
            journal.advance();
        } else if (journal.begin(kind, "", Json.object()) == null) {
            journal.addDone(Json.of(null));
            journal.flush();
        }
        if (levels.isOwn() || compensations.collectsBefore(levels.nextEach())) {
            compensations.register(compensation);
            journal.compensateIfStalled();
        }
    }

    // --- the outside world

    public Outcome call(String connector, String operation, JsonNode request, Class<?> reply) {
        return call(connector, operation, request, reply, UnaryOperator.identity());
    }

    /**
     * Calls a connector; the attempt is durable before it, so that a changed rule is noticed.
     *
     * @param check may refuse an answer before it is recorded
     */
    public Outcome call(
            String connector, String operation, JsonNode given, Class<?> reply, UnaryOperator<Outcome> check) {
        JsonNode request = given.has(Run.HINT) ? given.<ObjectNode>deepCopy().without(Run.HINT) : given;
        var target = connector + "." + operation;
        arguments.see(reply);
        var before = journal.begin(StepKind.CALL, target, request);
        var replaced = replaced(target);
        if (before != null && before.outcome() != null) {
            journal.checkRepeatedCall(before.outcome());
            return before.outcome() instanceof Done(var value)
                    ? new Done(journal.secrets().restored(before, reply, value))
                    : before.outcome();
        }
        var attempts = CallAttempts.attempts(before);
        var started = before == null ? host.clock() : before.startedAt();
        var attempt = host.reads(connector, operation)
                ? null
                : calls.begin(key(journal.index(), target), request, before, replaced, started);
        var outcome =
                journal.secrets().struck(check.apply(called(journal.index(), connector, operation, given, attempt)));
        // An API key is not stored in any form.
        if (outcome instanceof Done(var value) && reply != KeyMade.class) {
            journal.secrets().keep(journal.index(), started, attempts, reply, value);
        }
        journal.addObserved(shown(outcome, reply), started, attempts);
        journal.checkRepeatedCall(outcome);
        return outcome;
    }

    /** Notes the call that has begun, and returns the unsettled step of a compensated pass that it replaces. */
    @Nullable
    public StepRecord replaced(String target) {
        return levels.isOwn() ? calls.replaced(target) : null;
    }

    /** Calls a connector within a step; if the call fails, the attempt ends. */
    public Outcome called(int step, String connector, String operation, JsonNode request) {
        return called(step, connector, operation, request, null);
    }

    private Outcome called(
            int step, String connector, String operation, JsonNode request, CallAttempts.@Nullable Begun attempt) {
        var key = key(step, connector + "." + operation);
        Callable<JsonNode> call = () -> ScopedValue.where(FileStore.CURRENT, callerFiles)
                .where(TemplateOwner.CURRENT, TemplateOwner.of(host.model(), rule.name(), message()))
                .call(() -> host.connector(connector, operation, request, key));
        try {
            return new Done(attempt == null ? call.call() : attempt.make(call));
        } catch (KontorException e) {
            if (FILE_AWAY.contains(e.code())) {
                journal.finish(new End.Threw(e.code(), String.valueOf(e.getMessage())));
            }
            return new Refused(e.code(), String.valueOf(e.getMessage()));
        } catch (RunHost.CallHeld e) {
            throw journal.holdBeforeCall();
        } catch (Connector.NotYet e) {
            journal.finish(new End.Postponed(Code.CALL_POSTPONED.id(), String.valueOf(e.getMessage()), e.pause()));
            throw new IllegalStateException("a finished run continued");
        } catch (Exception e) {
            journal.finish(new End.Threw(
                    Code.CALL_FAILED.id(),
                    connector + "." + operation + " failed: " + Excerpts.brief(e),
                    StackTraces.here()));
            throw new IllegalStateException("a finished run continued");
        }
    }

    private String key(int step, String target) {
        var again = journal.repeatedCall();
        return again == null ? Ids.ofStep(runId(), step, target) : Ids.ofStep(again.run(), again.index(), target);
    }

    private static Outcome shown(Outcome outcome, Class<?> reply) {
        return outcome instanceof Done(var value) ? new Done(Shapes.withoutSecrets(reply, value)) : outcome;
    }

    // --- the end

    /** Runs the body, and ends the attempt with its result. Never returns. */
    public void end(boolean answers, AttemptBody body) {
        journal.end(ended(answers, body));
    }

    /** Runs the body, and returns how it ended. */
    public End ended(boolean answers, AttemptBody body) {
        return (has(Guarantee.SUBJECT_ORDER) ? MissedEntities.failLikeGet(journal, body) : body)
                .ended(answers, host.provisions().secrets());
    }
}
