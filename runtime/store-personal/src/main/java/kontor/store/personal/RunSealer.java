package kontor.store.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.personal.RunPersons;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepProgress;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WriteRule;
import org.jspecify.annotations.Nullable;

/** Encrypts the record of one run with the keys of the persons that the run has seen. It exists as long as the run is in memory. */
final class RunSealer {
    /** The members of a write's result that a repeated request needs. */
    private static final Set<String> PLAIN_WRITE_MEMBERS = Set.of("status", "id", "version", "code");

    private final Seals seals;
    private final RunPersons persons;
    private final Map<Integer, StepRecord> open = new HashMap<>();

    /** Keys that were destroyed before the run's record was read. The run may still hold the values, which this class would not recognize. */
    private final Set<String> destroyed = new TreeSet<>();

    /** An answer or an error may quote its request in a form in which no word is recognized: cut off, escaped or encoded. */
    private JsonNode lastRequest = Json.of(null);

    /** The last step is a business's own code, which has no request and may have used anything that the run has seen. */
    private boolean followsOwnCode;

    // The error of an earlier attempt keeps its keys, also when a batch has gone on without their persons.
    private Outcome.@Nullable Refused plainError;
    private Outcome.@Nullable Refused sealedError;

    RunSealer(Seals seals, PersonalData data) {
        this.seals = seals;
        this.persons = new RunPersons(data);
    }

    void see(Message message) {
        persons.see(message);
    }

    void see(StepRecord step) {
        if (StepKind.PAYLOADS.is(step)) {
            // A batch starts from these values, and holds no earlier ones.
            destroyed.clear();
        }
        persons.see(step);
        var kind = StepKind.of(step);
        if (kind.request() != StepKind.Request.OWN) {
            lastRequest = step.request();
            followsOwnCode = false;
        }
        followsOwnCode |= kind.isOwnCode();
        if (step.outcome() == null) {
            open.put(step.index(), step);
        } else {
            open.remove(step.index());
        }
    }

    /** Registers an outcome that was encrypted with these keys at its source. */
    void see(Collection<String> keys, Outcome outcome) {
        var value = switch (outcome) {
            case Outcome.Done(var done) -> done;
            case Outcome.Refused(var _, var detail, var _) -> Json.of(detail);
        };
        persons.see(keys, value);
    }

    void seeDestroyed(Set<String> keys) {
        destroyed.addAll(keys);
    }

    /** Returns a step that waits for its outcome, or null if the step has one. */
    @Nullable
    StepRecord open(int step) {
        return open.get(step);
    }

    Map<String, Set<String>> takeLinks() {
        return persons.takeLinks();
    }

    private Set<String> keys(Set<String> found, EntitySealer entities) {
        var names = new TreeSet<>(destroyed);
        names.addAll(entities.keysOf(found));
        return names;
    }

    /** Encrypts a step that was passed to {@link #see(StepRecord)}. */
    StepRecord step(StepRecord step, EntitySealer entities) {
        var plain = StepArguments.without(step);
        var isEmpty = plain.isNull() || (plain.isContainerNode() && plain.isEmpty());
        var request = StepKind.of(step).request();
        var names =
                isEmpty || request == StepKind.Request.OWN ? Set.<String>of() : keys(persons.behind(plain), entities);
        return new StepRecord(
                step.index(),
                step.kind(),
                step.target(),
                step.hash().equals(Erasure.HASH) ? step.hash() : seals.seal(names, step.hash()),
                request == StepKind.Request.WAITS
                        ? wait(plain, names)
                        : seals.seal(names, withProgress(step, withArguments(step, entities), entities)),
                step.outcome() == null ? null : outcome(step, step.outcome(), entities),
                step.startedAt(),
                step.endedAt(),
                step.attempts());
    }

    // A cursor may quote a person, like the step's result.
    private JsonNode withProgress(StepRecord step, JsonNode request, EntitySealer entities) {
        return StepKind.STEP.is(step) && request.has(StepProgress.MEMBER)
                ? request.<ObjectNode>deepCopy()
                        .set(StepProgress.MEMBER, response(request.get(StepProgress.MEMBER), entities))
                : request;
    }

    // A digest must go with each person that the run has seen. If those are too many, it is not stored.
    private JsonNode withArguments(StepRecord step, EntitySealer entities) {
        if (!StepArguments.areIn(step)) {
            return step.request();
        }
        var request = (ObjectNode) StepArguments.without(step);
        return persons.areMany()
                ? request
                : request.set(
                        StepArguments.MEMBER,
                        seals.seal(
                                keys(persons.behindAnything(), entities),
                                step.request().get(StepArguments.MEMBER)));
    }

    // The structure stays readable: the shard ends a step's waits by their number, even when the values are erased.
    private JsonNode wait(JsonNode request, Set<String> names) {
        JsonNode sealed = request.deepCopy();
        for (var wait : sealed.findParents("where")) {
            ((ObjectNode) wait).set("where", seals.seal(names, wait.get("where")));
        }
        return sealed;
    }

    private Outcome outcome(StepRecord step, Outcome outcome, EntitySealer entities) {
        if (!(outcome instanceof Outcome.Done(var value))) {
            return outcome(outcome, entities);
        }
        return switch (StepKind.of(step).answer()) {
            case OWN -> outcome;
            case PAYLOADS -> each(value, member -> member(step.target(), member, entities));
            case ENTITIES, SCORED_ENTITIES, TRANSACTION ->
                value.isArray()
                        ? each(value, row -> entity(step, row, RunPersons.entity(step, row), entities))
                        : new Outcome.Done(entity(step, value, value, entities));
            case REPLY, BRANCH, MESSAGE, VALUE -> outcome(outcome, entities);
        };
    }

    private static Outcome each(JsonNode elements, UnaryOperator<JsonNode> seal) {
        var sealed = Json.list();
        elements.forEach(element -> sealed.add(seal.apply(element)));
        return new Outcome.Done(sealed);
    }

    private JsonNode member(String type, JsonNode member, EntitySealer entities) {
        var names = new TreeSet<>(entities.keysOf(RunPersons.copiedInto(member)));
        persons.forEachInMember(type, member, (person, value) -> names.addAll(entities.keysFor(person, value)));
        return seals.seal(names, member);
    }

    private JsonNode entity(StepRecord step, JsonNode whole, JsonNode state, EntitySealer entities) {
        var layout = whole.isNull() ? null : persons.layoutOf(step, whole);
        var names = new TreeSet<String>();
        if (layout != null) {
            layout.forEach(state, null, (person, value) -> names.addAll(entities.keysFor(person, value)));
        }
        return seals.seal(names, whole);
    }

    /** Encrypts an outcome that is not an entity. */
    Outcome outcome(Outcome outcome, EntitySealer entities) {
        return switch (outcome) {
            case Outcome.Done(var value) -> new Outcome.Done(response(value, entities));
            case Outcome.Refused(var code, var _, var _)
            when code.equals(Erasure.RUN_ENDED) || code.equals(Erasure.RUN_FAILED) -> outcome;
            case Outcome.Refused(var code, var detail, var trace) ->
                new Outcome.Refused(
                        code,
                        response(Json.of(detail), entities).asText(),
                        trace == null ? null : stackTrace(trace, entities));
        };
    }

    // Its messages are shortened, so a personal value in them may not be recognizable.
    private String stackTrace(String trace, EntitySealer entities) {
        var found = new TreeSet<>(persons.behind(Json.of(trace)));
        found.addAll(persons.behindAnything());
        return seals.seal(keys(found, entities), trace);
    }

    private JsonNode response(JsonNode value, EntitySealer entities) {
        if (value.isNull()) {
            return value;
        }
        var found = new TreeSet<>(persons.behind(value));
        found.addAll(followsOwnCode ? persons.behindAnything() : persons.quotedIn(lastRequest));
        return seals.seal(keys(found, entities), value);
    }

    private JsonNode copy(JsonNode value, EntitySealer entities) {
        return value.isNull() ? value : seals.seal(keys(persons.behind(value), entities), value);
    }

    RunRecord run(RunRecord run, EntitySealer entities) {
        if (run.error() != null && !run.error().equals(plainError)) {
            plainError = run.error();
            sealedError = (Outcome.Refused) outcome(plainError, entities);
        }
        var error = run.error() == null ? null : sealedError;
        var result = run.result() == null ? null : result(run, run.result(), entities);
        return run.with(run.state(), run.endedAt(), run.wakeAt(), error, result);
    }

    private JsonNode result(RunRecord run, JsonNode result, EntitySealer entities) {
        if (!run.rule().equals(WriteRule.NAME)) {
            persons.seeAnswer(run.type(), result);
            return copy(result, entities);
        }
        var sealed = Json.object();
        result.properties()
                .forEach(member -> sealed.set(
                        member.getKey(),
                        PLAIN_WRITE_MEMBERS.contains(member.getKey())
                                ? member.getValue()
                                : copy(member.getValue(), entities)));
        return sealed;
    }

    // A condition compares values literally. One without a personal value still applies after the person is forgotten.
    JsonNode condition(JsonNode where, EntitySealer entities) {
        return seals.seal(keys(persons.quotedIn(where), entities), where);
    }

    Map<String, String> equalities(Map<String, String> equals, EntitySealer entities) {
        var sealed = new LinkedHashMap<>(equals);
        // Entries that begin with $ hold ids of messages and constants of edges.
        sealed.replaceAll((field, json) ->
                field.startsWith("$") ? json : seals.seal(keys(persons.quotedIn(Json.parseOwn(json)), entities), json));
        return sealed;
    }

    List<StepRecord> steps(List<StepRecord> steps, EntitySealer entities) {
        return steps.stream()
                .map(step -> {
                    see(step);
                    return step(step, entities);
                })
                .toList();
    }
}
