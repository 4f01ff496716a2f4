package kontor.kernel.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.kernel.Names;
import kontor.kernel.entity.Triggers;
import kontor.kernel.flow.GateId;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.replay.SeenMessages;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.text.TimeText;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;
import kontor.sdk.KontorException;
import kontor.sdk.Unless;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Trigger;
import org.jspecify.annotations.Nullable;

/** Makes the cases of a wait from the author's words, and looks up their messages. */
final class WaitCases {
    /** A wait that looks back no further than this does not read how far messages have been deleted. */
    private static final Duration RECENT = Duration.ofSeconds(10);

    private final Ticket ticket;
    private final RunHost host;
    private final Steps steps;

    WaitCases(Ticket ticket, RunHost host, Steps steps) {
        this.ticket = ticket;
        this.host = host;
        this.steps = steps;
    }

    /** One kind of message that a step waits for. */
    record Case(String type, Map<String, String> where, SeenMessages.Wait seen) {
        Suspension.Next at(int step, @Nullable Instant due) {
            var position = seen.position();
            return new Suspension.Next(step, type, Wanted.of(where, position.seen()), position.since(), due);
        }
    }

    Suspension suspension(int step, List<Case> cases, @Nullable Instant due) {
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

    List<Case> of(Unless unless) {
        return unless.cases().stream()
                .map(one -> of(one.event(), List.of(one.condition())))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    Case of(Awaitable<?> event, List<Condition<?>> conditions) {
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
        var seen = steps.waitFor(type, where);
        if (!ticket.run().operations().isEmpty() && isJoined(type)) {
            skipWhatOthersHad(type, seen);
        }
        return new Case(type, where, seen);
    }

    /** Whether events of this type join the runs that have this run's turn. */
    private boolean isJoined(String type) {
        var model = steps.code();
        return model.rule(ticket.run().rule()) instanceof RuleModel own
                && model.rulesFor(type).stream()
                        .anyMatch(rule -> rule.flow().openRuns().areJoined()
                                && GateId.scopeOfTurn(model, rule).equals(GateId.scopeOfTurn(model, own)));
    }

    // Since its failure, other runs have had its turn and its unread events.
    private void skipWhatOthersHad(String type, SeenMessages.Wait seen) {
        if (Undo.lastDone(ticket.steps()) instanceof StepRecord marker
                && ticket.steps().stream()
                        .anyMatch(step -> step.index() < marker.index()
                                && StepKind.NEXT.is(step)
                                && step.outcome() instanceof Outcome.Done(var found)
                                && !found.isNull())) {
            throw new KontorException(
                    Code.INVALID_WAIT,
                    "the run was compensated after events of " + type
                            + " had joined it, and cannot receive them again. Send its events again, and cancel this run");
        }
        ticket.run().operations().reversed().stream()
                .filter(one -> one.operation() == Operation.RETRY)
                .findFirst()
                .ifPresent(retry -> seen.skipBefore(ticket.steps().stream()
                        .map(StepRecord::startedAt)
                        .filter(retry.at()::isBefore)
                        .findFirst()
                        .orElseGet(host::clock)));
    }

    /** Returns the first stored message that a case would receive. */
    Optional<Message> arrived(Case one) {
        return arrived(waitingOf(one));
    }

    Optional<Message> arrived(Waiting wait) {
        return StoreRefusal.await(host, new WaitQueries(host.model(), host.store()).arrived(wait));
    }

    /** Returns a case as it would be stored now. */
    Waiting waitingOf(Case one) {
        var wait = one.at(steps.journal().index(), null);
        return new Waiting(
                ticket.run().id(), wait.step(), ticket.run().shard(), wait.equals(), wait.since(), wait.type());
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

    static @Nullable String whyNever(Model model, String type, Map<String, String> where) {
        var verb = model.verb(type);
        if (verb == null || !Triggers.isStored(model, verb)) {
            return "no such message is stored. If it was renamed, say @Was; an update or an edge must be named in the code, as $.Invoice.updated";
        }
        return Wanted.whyNever(verb, where.keySet());
    }
}
