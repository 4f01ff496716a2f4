package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kontor.kernel.Names;
import kontor.kernel.entity.Triggers;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.replay.SeenMessages;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.run.replay.Values;
import kontor.kernel.run.step.CheckedWrites;
import kontor.kernel.text.TimeText;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Test;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.Unless;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Trigger;
import kontor.sdk.words.WaitFilter;
import org.jspecify.annotations.Nullable;

/** The verbs that wait for messages, as steps. */
public final class WaitSteps {
    /** A wait that looks back no further than this does not read how far messages have been deleted. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    private final Ticket ticket;
    private final RunHost host;
    private final Steps steps;
    private final CheckedWrites writes;

    /** The matches that keeping filters have seen, in order, by the type and conditions of their waits. */
    private final Map<List<Object>, Map<String, JsonNode>> kept = new HashMap<>();

    WaitSteps(Ticket ticket, RunHost host, Steps steps, CheckedWrites writes) {
        this.writes = writes;
        this.ticket = ticket;
        this.host = host;
        this.steps = steps;
    }

    /** One kind of message that a step waits for. */
    private record Case(String type, Map<String, String> where, SeenMessages.Wait seen) {
        Suspension.Next at(int step, @Nullable Instant due) {
            var position = seen.position();
            return new Suspension.Next(step, type, Wanted.of(where, position.seen()), position.since(), due);
        }
    }

    <P> Optional<P> next(
            Awaitable<P> event,
            List<Condition<?>> conditions,
            @Nullable Test<P> test,
            Steps.@Nullable Deadline until,
            Unless unless) {
        var cases = cases(unless);
        cases.addFirst(caseOf(event, conditions));
        var verb = steps.code().verb(cases.getFirst().type());
        var isRow = steps.code().noun(event.payload()) != null && (verb == null || !verb.external());
        Function<JsonNode, P> payload = data -> {
            var own = verb == null ? data : Translation.value(verb.shape(), data);
            if (verb != null) {
                steps.data().received(verb.shape(), own);
                writes.received(verb.name(), own);
            }
            return isRow ? Values.row(own, event.payload()) : Values.of(own, event.payload());
        };
        Predicate<JsonNode> passes = match -> test == null || test.test(payload.apply(match.get("data")));
        boolean keepsOthers = test instanceof WaitFilter<P> filter
                ? filter.keepsOthers()
                : test != null && steps.has(Guarantee.KEEP_REJECTED_EVENTS);
        var found = first(cases, until, keepsOthers ? keepingOthers(cases.getFirst(), passes) : passes);
        return found.isNull() || found.has("which") ? Optional.empty() : Optional.of(payload.apply(found.get("data")));
    }

    // The record already has the matches that earlier waits have kept, so rejecting them again takes no step.
    private Predicate<JsonNode> keepingOthers(Case wait, Predicate<JsonNode> passes) {
        var earlier = kept.computeIfAbsent(List.of(wait.type(), wait.where()), _ -> new LinkedHashMap<>());
        for (var match : earlier.entrySet()) {
            if (!steps.seen().isTaken(match.getKey()) && passes.test(match.getValue())) {
                break;
            }
            wait.seen()
                    .passOver(
                            match.getKey(),
                            Instant.parse(match.getValue().get("accepted").asText()));
        }
        return match -> {
            var id = match.get("id").asText();
            earlier.putIfAbsent(id, match);
            boolean isWanted = passes.test(match);
            if (!isWanted) {
                steps.seen().putBack(id);
            }
            return isWanted;
        };
    }

    /** Returns whether it slept to the end. */
    boolean sleep(Steps.Deadline until, Unless unless) {
        var cases = cases(unless);
        if (cases.isEmpty()) {
            steps.sleep(until);
            return true;
        }
        var due = due(until);
        if (!first(cases, until, _ -> true).isNull()) {
            return false;
        }
        // A manual wake does not wait for the search for earlier messages, and recorded runs have this step.
        var late = Values.done(
                steps.read(StepKind.ARRIVED, "", Json.object(), step -> new Done(arrived(step, cases, due))));
        return late.isNull() || !take(cases, late);
    }

    // The messages up to the beginning of a wait count, even if its deadline has passed before.
    private Instant due(Steps.Deadline until) {
        return Collections.max(
                List.of(until.due(), steps.deadline(Duration.ZERO).due()));
    }

    private JsonNode arrived(int step, List<Case> cases, Instant due) {
        var queries = new WaitQueries(host.model(), host.store());
        for (int i = 0; i < cases.size(); i++) {
            var wait = cases.get(i).at(step, due);
            var found = StoreRefusal.await(
                    host,
                    queries.arrived(new Waiting(
                            ticket.run().id(), step, ticket.run().shard(), wait.equals(), wait.since(), wait.type())));
            if (found.isPresent() && !Wanted.isLate(found.get(), Wanted.credible(due, wait.since()), host.clock())) {
                return new WaitKey(step, i, cases.size()).outcome(found.get());
            }
        }
        return Json.of(null);
    }

    /** Waits for the first new message; one of the first case must pass the test. Returns JSON null after the deadline. */
    private JsonNode first(List<Case> cases, Steps.@Nullable Deadline until, Predicate<JsonNode> test) {
        var request =
                Json.object().<ObjectNode>set("where", Json.of(cases.getFirst().where()));
        if (until != null) {
            request.put("until", until.asked().toString());
        }
        cases.stream()
                .skip(1)
                .forEach(one -> request.withArrayProperty(WaitKey.UNLESS)
                        .addObject()
                        .put("type", one.type())
                        .set("where", Json.of(one.where())));
        var due = until == null ? null : due(until);
        while (true) {
            var found = steps.next(cases.getFirst().type(), request, step -> suspension(step, cases, due));
            if (found.isNull() || (take(cases, found) && (found.has("which") || test.test(found)))) {
                if (!found.isNull() && steps.has(Guarantee.EARLIEST_EVENT_WINS)) {
                    new RivalBranches(ticket, host, steps).yieldToEarlier(found);
                }
                return found;
            }
        }
    }

    private boolean take(List<Case> cases, JsonNode found) {
        var one = cases.get(Math.min(found.path("which").asInt(), cases.size() - 1));
        return one.seen()
                .receive(
                        found.get("id").asText(),
                        Instant.parse(found.get("accepted").asText()));
    }

    private Suspension suspension(int step, List<Case> cases, @Nullable Instant due) {
        var waits = new ArrayList<Suspension.Next>();
        for (var one : cases) {
            var reason = whyNever(steps.code(), one.type(), one.where());
            if (reason != null) {
                throw new KontorException(
                        Code.INVALID_WAIT, "the wait for " + one.type() + " can never match: " + reason);
            }
            waits.add(one.at(step, due));
            requireKept(one, waits.getLast().since());
        }
        return waits.size() == 1 ? waits.getFirst() : new Suspension.AnyOf(waits);
    }

    // Also if a later message would match, because a deleted one may have been the first.
    private void requireKept(Case wait, Instant since) {
        if (since.plus(RECENT).isAfter(host.clock()) || isForOwnTask(wait) || !host.hasStore()) {
            return;
        }
        LostMessages.of(host)
                .deletedSince(wait.type(), since)
                .ifPresent(
                        latest -> steps.journal()
                                .finish(
                                        new RunHost.End.Stopped(
                                                Code.AWAITED_DELETED,
                                                "the wait for " + wait.type() + " counts messages since "
                                                        + TimeText.of(since)
                                                        + ", but retention has deleted those up to "
                                                        + TimeText.of(latest)
                                                        + ". Deploy code that reads the entity's state instead and retry the run, or cancel it")));
    }

    private boolean isForOwnTask(Case wait) {
        return wait.type().equals(Names.TASK_COMPLETED)
                && wait.where().get("id") instanceof String id
                && steps.hasGenerated(Json.parseOwn(id).asText());
    }

    private List<Case> cases(Unless unless) {
        return unless.cases().stream()
                .map(one -> caseOf(one.event(), List.of(one.condition())))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private Case caseOf(Awaitable<?> event, List<Condition<?>> conditions) {
        var where = new TreeMap<String, String>();
        conditions.forEach(condition -> equalities(condition, where));
        var type = event.name();
        if (event instanceof Trigger<?> trigger) {
            type = Model.written(trigger.noun().name(), trigger.field());
            where.putAll(Wanted.edge(trigger));
        }
        var verb = steps.code().verb(type);
        if (verb != null && verb.subject() != null && where.containsKey(Condition.SUBJECT)) {
            where.put(verb.subject(), where.remove(Condition.SUBJECT));
        }
        return new Case(
                type,
                where,
                steps.seen().new Wait(type, where, steps.levels().origin().accepted()));
    }

    private static void equalities(Condition<?> condition, Map<String, String> equals) {
        switch (condition) {
            case Condition.Compare<?>(var field, var operator, var value)
            when operator == Condition.Operator.EQ -> equals.put(field, Json.text(Json.of(value)));
            case Condition.All<?>(var all) -> all.forEach(one -> equalities(one, equals));
            default ->
                throw new KontorException(
                        Code.INVALID_WAIT,
                        "next(...) waits for equalities, as $.Return.id.is(id); put anything else into its test");
        }
    }

    // --- waits that can never match

    /** Returns, for each type whose wait in an open step can never match under a model, the reason. */
    public static Map<String, String> inVain(Model model, StepRecord step) {
        var reasons = new TreeMap<String, String>();
        if (StepKind.NEXT.is(step) && step.outcome() == null) {
            reasons.computeIfAbsent(step.target(), type -> whyNever(model, type, WaitKey.where(step.request())));
            step.request()
                    .path(WaitKey.UNLESS)
                    .forEach(other -> reasons.computeIfAbsent(
                            other.get("type").asText(), type -> whyNever(model, type, WaitKey.where(other))));
        }
        return reasons;
    }

    private static @Nullable String whyNever(Model model, String type, Map<String, String> where) {
        var verb = model.verb(type);
        if (verb == null || !Triggers.isStored(model, verb)) {
            return "no such message is stored. If it was renamed, say @Was; an update or an edge must be named in the code, as $.Invoice.updated";
        }
        return Wanted.whyNever(verb, where.keySet());
    }
}
