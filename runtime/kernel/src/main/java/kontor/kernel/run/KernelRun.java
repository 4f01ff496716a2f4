package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import kontor.kernel.Limits;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Misfits;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shapes;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.agent.AgentSteps;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.kernel.run.step.BatchInput;
import kontor.kernel.run.step.BranchCall;
import kontor.kernel.run.step.BranchSteps;
import kontor.kernel.run.step.CheckedWrites;
import kontor.kernel.run.step.EntitySteps;
import kontor.kernel.run.step.FailedRows;
import kontor.kernel.run.step.FileSteps;
import kontor.kernel.run.step.JointUndoSteps;
import kontor.kernel.run.step.MessageSteps;
import kontor.kernel.run.step.ModelSteps;
import kontor.kernel.run.step.OwnStep;
import kontor.kernel.run.step.OwnSteps;
import kontor.kernel.run.step.QuerySteps;
import kontor.kernel.run.step.ReservedReads;
import kontor.kernel.run.step.Roster;
import kontor.kernel.run.step.SqlSteps;
import kontor.kernel.run.step.WaitingInput;
import kontor.kernel.schedule.Cron;
import kontor.kernel.webhook.ForwardRule;
import kontor.kernel.where.Filters;
import kontor.sdk.Allowance;
import kontor.sdk.Db;
import kontor.sdk.EarlyAnswer;
import kontor.sdk.Embedding;
import kontor.sdk.Found;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Lambdas.Body;
import kontor.sdk.Lambdas.Computation;
import kontor.sdk.Lambdas.LongStepBody;
import kontor.sdk.Lambdas.SqlBody;
import kontor.sdk.Lambdas.StepBody;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Lambdas.Test;
import kontor.sdk.Rate;
import kontor.sdk.Receipt;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.StoredFile;
import kontor.sdk.Unless;
import kontor.sdk.spi.AgentPlan;
import kontor.sdk.spi.Aggregate;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.FileAccess;
import kontor.sdk.spi.Run;
import kontor.sdk.spi.SqlStep;
import kontor.sdk.spi.StepPolicy;
import kontor.sdk.spi.TransactionWrites;
import kontor.sdk.words.Action;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Branching;
import kontor.sdk.words.Change;
import kontor.sdk.words.Command;
import kontor.sdk.words.CompletedBranches;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Event;
import kontor.sdk.words.Field;
import kontor.sdk.words.Heartbeat;
import kontor.sdk.words.Noun;
import kontor.sdk.words.NumberField;
import kontor.sdk.words.Schedule;
import kontor.sdk.words.SelectCase;
import kontor.sdk.words.Sort;
import kontor.sdk.words.Verb;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/** The language's verbs as recorded steps: each returns its recorded outcome if there is one, and is carried out otherwise. */
public final class KernelRun implements Run {
    /** The maximum number of rows that {@code list} returns. */
    public static final int MAX_ROWS = Limits.ROWS;
    /** The longest sleep. */
    public static final Duration MAX_SLEEP = Duration.ofDays(5 * 366);
    /** The maximum length of a chain of sends in which each causes the next. */
    public static final int MAX_DEPTH = Limits.CHAIN;

    private final Ticket ticket;
    private final RuleModel rule;
    private final RunHost host;
    private final Steps steps;
    private final MessageSteps messages;
    private final WaitCases cases;
    private final WaitSteps waits;
    private final EntitySteps entities;
    private final CheckedWrites writes;
    private final ModelSteps models;
    private final QuerySteps queries;
    private final OwnSteps own;
    private @Nullable BatchInput batch;
    private int version = 1;

    private KernelRun(Ticket ticket, RuleModel rule, Model code, RunHost host, @Nullable Trial trial) {
        this.ticket = ticket;
        this.rule = rule;
        this.host = host;
        this.steps = new Steps(ticket, rule, code, host, trial);

        JointUndoSteps.awaitStoppedInCompensation(steps);
        this.messages = new MessageSteps(ticket, rule, host, steps);
        var reserved = new ReservedReads(ticket, host, steps);
        steps.beforeEachRead(reserved::beforeRead);
        this.entities = new EntitySteps(ticket, rule, host, steps, reserved);
        this.writes = new CheckedWrites(ticket, rule, host, steps, entities, reserved);
        this.cases = new WaitCases(ticket, host, steps);
        this.waits = new WaitSteps(ticket, host, steps, cases, writes);
        this.models = new ModelSteps(host, steps);
        this.queries = new QuerySteps(host, steps);
        this.own = new OwnSteps(rule, host, steps);
    }

    /** Runs the rule's body on the calling thread. Never returns: the host is told how the attempt ended. */
    public static void execute(Ticket ticket, RuleModel rule, RunHost host) {
        execute(ticket, rule, host.model(), host, null);
    }

    /**
     * Runs the body with the code of any release. With a {@code trial}, it first checks that the code fits the recorded
     * steps.
     */
    static void execute(Ticket ticket, RuleModel rule, Model code, RunHost host, @Nullable Trial trial) {
        var run = new KernelRun(ticket, rule, code, host, trial);
        run.steps.personal().requireRecord(trial);
        if (trial != null) {
            var refusal = refusalOf(code, rule, ticket.run(), run.steps.message());
            if (refusal != null) {
                trial.differs(refusal);
            }
        }
        WaitingInput.requireOwn(ticket, run.steps, trial != null);
        ScopedValue.where(Run.CURRENT, run).run(run::body);
    }

    /** Returns the reason why a rule cannot handle the message that began a run; null if it can. */
    private static @Nullable String refusalOf(Model model, RuleModel rule, RunRecord run, Message message) {
        var hears = rule.listens() instanceof Listens.Ticks
                ? message.source().equals(Message.SCHEDULES)
                : rule.name().equals(ForwardRule.NAME)
                        || model.rulesFor(message.type()).contains(rule);
        if (!hears) {
            return "the rule no longer listens to " + message.type();
        }
        // Without a kept release there is no better code, and a missing value reads as null.
        // The message of an erased person lacks values for any code.
        var verb = model.keptRuleOf(run) == null || Roster.isForgotten(message) ? null : model.verb(message.type());
        var missing = verb == null ? List.<Misfits.Misfit>of() : Misfits.unreadable(verb.shape(), message.data());
        return missing.isEmpty()
                ? null
                : "in its message, " + missing.getFirst().path() + " "
                        + missing.getFirst().problem();
    }

    private void body() {
        var end = steps.ended(rule.answers(), this::answer);
        steps.journal().end(batch == null ? end : batch.unlessMemberWasErased(end));
    }

    private JsonNode answer() throws Exception {
        var files = new FileSteps(host, steps);
        JsonNode answer;
        try {
            answer = rule.body().run(input());
        } catch (EarlyAnswer early) {
            files.checkedResponse(Json.of(early.answer()));
            throw early;
        }
        return files.checkedResponse(answer);
    }

    private Message input() {
        // The steps that queue an event for subscriptions name its type, and must be the same after a rename.
        if (!ForwardRule.readsData(ticket.run())) {
            return steps.message();
        }
        if (rule.flow().collect() instanceof FlowControl.Batch) {
            batch = new BatchInput(ticket, steps, host);
            return batch.load();
        }
        // After a compensation no step is replayed, so nothing else would notice that the other messages are left out.
        if (BatchSteps.membersOf(ticket.steps()).size() > 1) {
            var reason = "the run executes a batch, and the rule no longer takes batches";
            steps.journal().differs(reason);
            steps.journal()
                    .finish(
                            new RunHost.End.Stopped(
                                    Code.REPLAY_DIFFERS,
                                    reason
                                            + ". Deploy the old code once more, or cancel its runs and send their messages again"));
        }
        var message = steps.code().translate(steps.message());
        steps.data().payload(message.type(), message.data());
        writes.received(message.type(), message.data());
        return new FileSteps(host, steps).withWholeBody(message);
    }

    NounModel noun(String name) {
        return entities.noun(name);
    }

    EntityAnswer write(NounModel noun, String id, EntityCommand command) {
        return entities.write(noun, id, command);
    }

    Outcome forget(NounModel noun, String id) {
        return entities.forget(noun, id);
    }

    JsonNode storeEmbedding(NounModel noun, String id) {
        return models.storeEmbedding(noun, id);
    }

    // --- time and chance

    @Override
    public String id() {
        return steps.runId();
    }

    @Override
    public String message() {
        return steps.message().id();
    }

    @Override
    public Instant now() {
        return steps.present();
    }

    @Override
    public Instant messageTime() {
        return steps.messageTime();
    }

    @Override
    public Instant after(Instant start, Period length, ZoneId zone) {
        var request = Json.object().put("from", start.toString()).put("length", length.toString());
        var end = steps.read(
                StepKind.CALENDAR,
                zone.getId(),
                request,
                _ -> new Outcome.Done(Json.of(start.atZone(zone).plus(length).toInstant())));
        return Instant.parse(Values.done(end).asText());
    }

    @Override
    public Instant after(Instant start, Schedule schedule) {
        var request = Json.object().put("from", start.toString()).put("cron", schedule.cron());
        var end = steps.read(StepKind.CALENDAR, schedule.zone().getId(), request, _ -> nextTick(schedule, start));
        return Instant.parse(Values.done(end).asText());
    }

    // The expression may be a customer's, so a mistake in it is an answer.
    private static Outcome nextTick(Schedule schedule, Instant start) {
        try {
            return Cron.of(schedule.cron(), schedule.zone())
                    .next(start)
                    .<Outcome>map(tick -> new Outcome.Done(Json.of(tick)))
                    .orElseGet(() -> new Outcome.Refused(
                            Code.INVALID_SCHEDULE,
                            "'" + schedule.cron() + "' never fires: none of its months has such a day"));
        } catch (KontorException e) {
            return new Outcome.Refused(Code.INVALID_SCHEDULE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String newId() {
        return steps.newId("id");
    }

    @Override
    public RandomGenerator random() {
        var seed = Ids.digest("random", id(), Integer.toString(steps.chance()));
        return new java.util.SplittableRandom(java.nio.ByteBuffer.wrap(seed).getLong());
    }

    // --- messages

    @Override
    public <P> Receipt send(Verb<P> verb, P payload, @Nullable Instant at) {
        return receipt(verb, messages.send(verb, payload, at));
    }

    @Override
    public <P> Receipt act(Action<P> action, P payload, @Nullable Instant at) {
        return receipt(action, messages.act(action, payload, at));
    }

    private Receipt receipt(Verb<?> verb, String message) {
        writes.sent(verb);
        return new Receipt(message);
    }

    @Override
    public <P, R> R ask(Command<P, R> command, P payload) {
        var reply = Values.done(messages.ask(command, payload));
        writes.answered();
        steps.journal().lostSecrets().noteReply(command.reply(), reply);
        var verb = steps.code().verb(command.name());

        if (verb != null && verb.reply() != null) {
            reply = Translation.value(verb.reply(), reply);
            steps.data().received(verb.reply(), reply);
        }
        return Values.of(reply, command.reply());
    }

    private static <T> T value(Outcome outcome, Class<T> type) {
        return Values.of(Values.done(outcome), type);
    }

    // --- waiting

    @Override
    public void sleep(Instant until) {
        sleep(until, Unless.NEVER);
    }

    @Override
    public void sleep(Duration duration) {
        sleep(duration, Unless.NEVER);
    }

    @Override
    public boolean sleep(Instant until, Unless unless) {
        return sleep(new Steps.Deadline(until, until), unless);
    }

    @Override
    public boolean sleep(Duration duration, Unless unless) {
        return sleep(steps.deadline(duration), unless);
    }

    private boolean sleep(Steps.Deadline until, Unless unless) {
        if (until.asked().isAfter(steps.now().plus(MAX_SLEEP))) {
            throw new KontorException(
                    Code.SLEEP_TOO_LONG, "cannot sleep until " + until.asked() + ": the limit is five years");
        }
        return waits.sleep(until, unless);
    }

    @Override
    public boolean mayFind() {
        return version > 1 || (!mayHaveWritten() && !steps.journal().continuesOtherThan(StepKind.FIND));
    }

    @Override
    public boolean followsVersion(int wanted) {
        var target = Integer.toString(wanted);
        if (version < wanted && !mayHaveWritten() && !steps.journal().continuesOtherThan(StepKind.VERSION, target)) {
            steps.read(StepKind.VERSION, target, Json.object(), _ -> Outcome.done());
            version = wanted;
        }
        return version >= wanted;
    }

    // Other code may have made a write at the next step without recording it, and the write must keep its place.
    private boolean mayHaveWritten() {
        var journal = steps.journal();
        return ticket.interrupted()
                && !ticket.run().fingerprint().equals(rule.fingerprint())
                && journal.recordedAt(journal.next()) == null
                && !journal.hasObservedNew();
    }

    @Override
    public boolean declares(Noun<?> noun) {
        return steps.code().noun(noun.type()) != null;
    }

    @Override
    public void readClock() {
        steps.readClock();
    }

    @Override
    public <P> Optional<P> next(
            Event<P> event, List<Condition<?>> conditions, @Nullable Test<P> test, @Nullable Duration timeout) {
        return next(event, conditions, test, timeout, Unless.NEVER);
    }

    @Override
    public <P> Optional<P> next(
            Awaitable<P> event,
            List<Condition<?>> conditions,
            @Nullable Test<P> test,
            @Nullable Duration timeout,
            Unless unless) {
        return waits.next(event, conditions, test, limitOf(timeout), unless);
    }

    private WaitSteps.@Nullable Limit limitOf(@Nullable Duration timeout) {
        return timeout == null ? null : new WaitSteps.Limit(steps.deadline(timeout), false);
    }

    @Override
    public <P> Optional<P> nextBy(
            Awaitable<P> event, Condition<?> condition, @Nullable Test<P> test, Instant deadline, Unless unless) {
        return waits.next(event, List.of(condition), test, WaitSteps.Limit.at(deadline), unless);
    }

    @Override
    public <R extends @Nullable Object> R select(List<SelectCase<? extends R>> given) {
        return new SelectSteps(host, steps, cases, waits).select(given);
    }

    @Override
    public boolean scope(Unless unless, @Nullable Duration timeout, @Nullable Instant deadline, Task body) {
        return new ScopeSteps(ticket, host, steps, cases, waits, branches())
                .scope(unless, deadline == null ? limitOf(timeout) : WaitSteps.Limit.at(deadline), body);
    }

    @Override
    public boolean takeArrived(Unless messages) {
        return waits.takeArrived(cases.of(messages), (_, _) -> true);
    }

    @Override
    public List<?> together(List<Class<?>> types, List<Computation<?>> bodies) {
        return branches().together(types, bodies);
    }

    @Override
    public <P> void continueAs(Verb<P> verb, P payload) {
        messages.continueAs(verb, payload);
    }

    @Override
    public <E> void each(Noun<E> noun, Where<E> where, Body<E> body) {
        each(noun, where, CompletedBranches.KEEP, body);
    }

    @Override
    public <E> void each(Noun<E> noun, Where<E> where, CompletedBranches completed, Body<E> body) {
        var model = noun(noun.name());
        var filter = Filters.of(model, where);
        JointUndoSteps.register(completed, steps);
        steps.arguments().branching(StepKind.EACH, body);
        int step = steps.journal().next();
        var summary = steps.each(model, filter, row -> body.run(Values.row(writes.read(model, row), noun.type())));
        JointUndoSteps.requireRows(completed, summary);
        requireRows(step, summary);
    }

    // A compensation that has left rows out must not count as done.
    private void requireRows(int step, JsonNode summary) {
        if (steps.has(Guarantee.EACH_THROWS) || steps.journal().compensations().isCompensating()) {
            FailedRows.requireNone(step, summary, ticket, host, steps);
        }
    }

    @Override
    @SuppressWarnings("NullAway") // A result is null if its branch returns null, or with partial().
    public <T, R extends @Nullable Object> List<R> all(
            List<T> items, Class<R> type, Branching options, Answer<T, R> branch) {
        return branches().all(new BranchCall<>(StepKind.ALL, items, type, options, branch));
    }

    @Override
    @SuppressWarnings("NullAway") // As above.
    public <T, R extends @Nullable Object> R first(
            List<T> items, Class<R> type, Branching options, Answer<T, R> branch) {
        return branches().first(new BranchCall<>(StepKind.FIRST, items, type, options, branch));
    }

    private BranchSteps branches() {
        return new BranchSteps(rule.answers(), host, steps, writes);
    }

    // --- entities

    private <E> E entity(JsonNode state, Noun<E> noun) {
        return Values.row(steps.entity(noun(noun.name()), state), noun.type());
    }

    /** The same for the answer to a read, with which later writes are compared. */
    private <E> E readEntity(JsonNode state, Noun<E> noun) {
        var model = noun(noun.name());
        return Values.row(writes.read(model, steps.entity(model, state)), noun.type());
    }

    @Override
    public <E> E create(Noun<E> noun, E entity) {
        return entity(writes.create(noun(noun.name()), Json.of(entity)), noun);
    }

    @Override
    public <E> E put(Noun<E> noun, E entity) {
        return entity(writes.put(noun(noun.name()), Json.of(entity)), noun);
    }

    @Override
    public <E> E update(Noun<E> noun, String id, List<Change<E>> changes) {
        return entity(writes.update(noun(noun.name()), id, changes, false), noun);
    }

    @Override
    public <E> Optional<E> tryUpdate(Noun<E> noun, String id, Where<E> where, List<Change<E>> changes) {
        var updated = writes.tryUpdate(noun(noun.name()), id, where, changes);
        return updated.isNull() ? Optional.empty() : Optional.of(entity(updated, noun));
    }

    @Override
    public Db.Committed atomically(Consumer<TransactionWrites> body) {
        return writes.atomically(body);
    }

    @Override
    public <E> E modify(Noun<E> noun, String id, UnaryOperator<E> change) {
        return entity(
                writes.modify(noun(noun.name()), id, state -> Json.of(change.apply(Values.row(state, noun.type())))),
                noun);
    }

    @Override
    public <E> E upsert(Noun<E> noun, String id, List<Change<E>> changes) {
        return entity(writes.update(noun(noun.name()), id, changes, true), noun);
    }

    @Override
    public <E> void delete(Noun<E> noun, String id) {
        writes.delete(noun(noun.name()), id);
    }

    @Override
    public void forget(Noun<?> noun, String id) {
        Values.done(forget(noun(noun.name()), id));
    }

    @Override
    public <E> Optional<E> find(Noun<E> noun, String id) {
        var found = entities.find(noun(noun.name()), id);
        if (found.isNull()) {
            writes.missed(noun(noun.name()), id);
            return Optional.empty();
        }
        return Optional.of(readEntity(found, noun));
    }

    @Override
    public <E> E get(Class<E> type, String id) {
        var noun = steps.code().noun(type);
        if (noun == null) {
            throw new KontorException(Code.NOUN_NOT_LOADED, type.getName() + " is not a noun of a loaded vocabulary");
        }
        return Values.row(writes.read(noun, steps.entity(noun, entities.get(noun, id))), type);
    }

    @Override
    public <E> Db.Versioned<E> versioned(Noun<E> noun, String id) {
        var read = entities.versioned(noun(noun.name()), id);
        return new Db.Versioned<>(
                readEntity(read.path("state"), noun), read.path("version").asLong());
    }

    @Override
    public Instant createdAt(Noun<?> noun, String id) {
        return entities.createdAt(noun(noun.name()), id);
    }

    @Override
    public <E> List<E> list(Noun<E> noun, Where<E> where, List<Sort<E>> sort, int limit) {
        var rows = entities.list(noun(noun.name()), where, List.copyOf(sort), limit);
        writes.listed(noun(noun.name()));
        return rows.stream().map(row -> readEntity(row, noun)).toList();
    }

    @Override
    public long count(Noun<?> noun, Where<?> where) {
        return entities.count(noun(noun.name()), where);
    }

    // --- the outside world

    @Override
    public <T> T call(String connector, String operation, Object request, Class<T> reply) {
        var answer = Values.done(steps.call(connector, operation, Json.of(request), reply));
        steps.journal().secrets().noteIfToken(connector + "." + operation, answer);
        return Values.of(answer, reply);
    }

    @Override
    public <T extends @Nullable Object> T step(String name, StepPolicy policy, Class<T> type, StepBody<T> body) {
        OwnCode.Work work = attempt -> attempt.stored(body.run(attempt.key()));
        return own.take(new OwnStep(StepKind.STEP, name, policy, type), body, work, type);
    }

    @Override
    public <T extends @Nullable Object> T longStep(
            String name, Heartbeat options, Class<T> type, LongStepBody<T> body) {
        OwnCode.Work work = attempt -> attempt.stored(body.run(attempt.key(), attempt.progress()));
        var policy = new StepPolicy(options.timeout(), options.retry());
        return own.take(new OwnStep(StepKind.STEP, name, policy, type, options.interval()), body, work, type);
    }

    @Override
    public <T extends @Nullable Object> T sql(SqlStep step, Class<T> type, SqlBody<T> body) {
        var databases = host.provisions().databases();
        return own.take(
                SqlSteps.of(step, type, databases),
                body,
                SqlSteps.work(step, type, body, databases, steps.personal()),
                type);
    }

    @Override
    public <T> T setting(String name, Class<T> type) {
        return value(own.setting(name, type), type);
    }

    @Override
    public FileAccess fileAccess() {
        return new FileSteps(host, steps);
    }

    // --- models, aggregates, rates

    @Override
    public <T> T generate(String prompt, Class<T> type, @Nullable String model, int maxTokens) {
        return generate(prompt, List.of(), type, model, maxTokens);
    }

    @Override
    public <T> T generate(String prompt, List<StoredFile> files, Class<T> type, @Nullable String model, int maxTokens) {
        return models.generate(prompt, files, type, model, maxTokens);
    }

    @Override
    public <T> T agent(AgentPlan plan, String question, Class<T> type) {
        return new AgentSteps(plan, rule.name(), host, steps, messages, entities).ask(question, type);
    }

    @Override
    public Embedding embed(String text) {
        return models.embed(text);
    }

    @Override
    public <E> List<Found<E>> search(Noun<E> noun, Embedding embedding, Where<E> where, int limit) {
        return queries.search(noun(noun.name()), state -> readEntity(state, noun), embedding, where, limit);
    }

    @Override
    public <E> Optional<BigDecimal> aggregate(Aggregate function, NumberField<E, ?> field, Where<E> where) {
        var aggregation = new Aggregation(Aggregation.Function.valueOf(function.name()), field.name(), null);
        return queries.aggregate(noun(field.noun().name()), aggregation, where);
    }

    @Override
    public <E> Map<String, Long> countBy(Field<E, ?> group, Where<E> where) {
        var aggregation = new Aggregation(Aggregation.Function.COUNT, null, group.name());
        var counts = new LinkedHashMap<String, Long>();
        queries.groups(noun(group.noun().name()), aggregation, where)
                .forEach((name, count) -> counts.put(name, count.longValue()));
        return counts;
    }

    @Override
    public <E> Map<String, BigDecimal> sumBy(NumberField<E, ?> field, Field<E, ?> group, Where<E> where) {
        var aggregation = new Aggregation(Aggregation.Function.SUM, field.name(), group.name());
        return queries.groups(noun(field.noun().name()), aggregation, where);
    }

    @Override
    public <T> T requestBody(@Nullable Object body, Class<T> type) {
        return RequestBodies.as(Json.of(body), type);
    }

    @Override
    public Allowance within(Rate rate, String key) {
        return call(
                "rates", "take", Json.object().put("key", key).<ObjectNode>set("rate", Json.of(rate)), Allowance.class);
    }

    @Override
    public void undo(Task compensation) {
        steps.undo(compensation);
    }

    @Override
    public <T> T read(@Nullable Object json, Class<T> type) {
        var given = Json.of(json);
        var value = Values.read(given, type);
        new FileSteps(host, steps).requireAll(Shapes.of(type), given);
        return value;
    }

    @Override
    public <T> List<T> readAll(@Nullable Object json, Class<T> element) {
        var given = Json.of(json);
        var values = Values.readAll(given, element);
        new FileSteps(host, steps).requireAll(new Shape.ListOf(Shapes.of(element)), given);
        return values;
    }

    @Override
    public <E> Map<String, Object> filter(Noun<E> noun, Where<E> where) {
        return Values.map(Filters.json(Filters.of(noun(noun.name()), where)));
    }

    @Override
    public void each(String noun, Map<String, Object> where, Body<Map<String, Object>> body) {
        var model = noun(noun);
        var filter = Filters.parse(Json.of(where), model);
        int step = steps.journal().next();
        requireRows(step, steps.each(model, filter, row -> body.run(Values.map(row))));
    }
}
