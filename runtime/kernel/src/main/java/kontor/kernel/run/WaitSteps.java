package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.run.WaitCases.Case;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.kernel.run.step.CheckedWrites;
import kontor.kernel.where.Wanted;
import kontor.sdk.Lambdas.Test;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.Unless;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Condition;
import kontor.sdk.words.WaitFilter;
import org.jspecify.annotations.Nullable;

/** The verbs that wait for messages, as steps. */
public final class WaitSteps {
    private final Ticket ticket;
    private final RunHost host;
    private final Steps steps;
    private final CheckedWrites writes;
    private final WaitCases cases;

    /** The matches that keeping filters have seen, in order, by the type and conditions of their waits. */
    private final Map<List<Object>, Map<String, JsonNode>> kept = new HashMap<>();

    WaitSteps(Ticket ticket, RunHost host, Steps steps, WaitCases cases, CheckedWrites writes) {
        this.writes = writes;
        this.cases = cases;
        this.ticket = ticket;
        this.host = host;
        this.steps = steps;
    }

    /**
     * When a wait ends without a message.
     *
     * @param isStrict whether a message that was accepted later stays for the next wait, even if this one begins later still
     */
    record Limit(Steps.Deadline until, boolean isStrict) {
        static Limit at(Instant deadline) {
            return new Limit(new Steps.Deadline(deadline, deadline), true);
        }

        // Stamps count up in nanoseconds while the clock stands still.
        boolean excludes(Instant accepted) {
            return isStrict && accepted.truncatedTo(ChronoUnit.MILLIS).isAfter(until.due());
        }
    }

    <P> Optional<P> next(
            Awaitable<P> event,
            List<Condition<?>> conditions,
            @Nullable Test<P> test,
            @Nullable Limit limit,
            Unless unless) {
        var all = cases.of(unless);
        all.addFirst(cases.of(event, conditions));
        Predicate<JsonNode> passes = match -> test == null || test.test(payload(event, all.getFirst(), match));
        boolean keepsOthers = test instanceof WaitFilter<P> filter
                ? filter.keepsOthers()
                : test != null && steps.has(Guarantee.KEEP_REJECTED_EVENTS);
        var found = first(
                all, limit, UnaryOperator.identity(), keepsOthers ? keepingOthers(all.getFirst(), passes) : passes);
        return found.isNull() || WaitKey.whichOf(found) > 0
                ? Optional.empty()
                : Optional.of(payload(event, all.getFirst(), found));
    }

    /** Returns the payload of the message that has ended a wait. */
    <P> P payload(Awaitable<P> event, Case matched, JsonNode found) {
        var verb = steps.code().verb(matched.type());
        var own = verb == null ? found.get("data") : Translation.value(verb.shape(), found.get("data"));
        if (verb != null) {
            steps.data().received(verb.shape(), own);
            writes.received(verb.name(), own);
            writes.waited(found);
        }
        boolean isRow = steps.code().noun(event.payload()) != null && (verb == null || !verb.external());
        return isRow ? Values.row(own, event.payload()) : Values.of(own, event.payload());
    }

    // The record already has the matches that earlier waits have kept, so rejecting them again takes no step.
    private Predicate<JsonNode> keepingOthers(Case wait, Predicate<JsonNode> passes) {
        var earlier = kept.computeIfAbsent(List.of(wait.type(), wait.where()), _ -> new LinkedHashMap<>());
        for (var match : earlier.entrySet()) {
            if (!steps.seen().isTaken(match.getKey()) && passes.test(match.getValue())) {
                break;
            }
            wait.seen().passOver(match.getKey(), WaitKey.acceptedOf(match.getValue()));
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
        var all = cases.of(unless);
        if (all.isEmpty()) {
            steps.sleep(until);
            return true;
        }
        var due = due(until);
        // A manual wake does not wait for the search for earlier messages, and recorded runs have the second step.
        return first(all, new Limit(until, false), UnaryOperator.identity(), _ -> true)
                        .isNull()
                && !takeArrived(
                        all,
                        (one, message) -> !Wanted.isLate(
                                message,
                                Wanted.credible(due, one.seen().position().since()),
                                host.clock()));
    }

    /** Takes, as a step, a stored message of the first case that has one which counts. Returns whether there was one. */
    boolean takeArrived(List<Case> all, BiPredicate<Case, Message> counts) {
        var found = Values.done(steps.read(
                StepKind.ARRIVED,
                "",
                Json.object(),
                step -> new Done(IntStream.range(0, all.size())
                        .mapToObj(i -> cases.arrived(all.get(i))
                                .filter(message -> counts.test(all.get(i), message))
                                .map(new WaitKey(step, i, all.size())::outcome))
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElse(Json.of(null)))));
        return !found.isNull() && take(all, found);
    }

    // The messages up to the beginning of a wait count, even if its deadline has passed before.
    private Instant due(Steps.Deadline until) {
        return Collections.max(
                List.of(until.due(), steps.deadline(Duration.ZERO).due()));
    }

    /**
     * Waits for the first new message; one of the first case must pass the test. Returns JSON null after the limit.
     *
     * @param correction may replace the outcome of a step before the run sees it
     */
    JsonNode first(
            List<Case> all, @Nullable Limit limit, UnaryOperator<JsonNode> correction, Predicate<JsonNode> test) {
        var request = requestOf(all, limit);
        var type = all.getFirst().type();
        var due = limit == null ? null : due(limit.until());
        while (true) {
            var found = correction.apply(
                    steps.suspend(StepKind.NEXT, type, request, step -> cases.suspension(step, all, due)));
            if (!found.isNull() && limit != null && limit.excludes(WaitKey.acceptedOf(found))) {
                markLeft(found);
                found = Json.of(null);
            }
            if (WaitKey.isAboutTask(type, request, found)) {
                steps.decided(found);
            }
            if (found.isNull()) {
                var end = limit == null
                        ? steps.now()
                        : Collections.min(List.of(steps.now(), limit.until().due()));
                all.forEach(one -> one.seen().endedAt(end));
                return found;
            }
            if (take(all, found) && (WaitKey.whichOf(found) > 0 || test.test(found))) {
                var accepted = WaitKey.acceptedOf(found);
                all.forEach(one -> one.seen().endedAt(accepted));
                if (steps.has(Guarantee.EARLIEST_EVENT_WINS)) {
                    new RivalBranches(ticket, host, steps).yieldToEarlier(found);
                }
                return found;
            }
            if (!steps.seen().isTaken(found.get("id").asText())) {
                markLeft(found);
            }
        }
    }

    /** The parent of a stopped scope learns from the record alone which messages are used up. */
    private void markLeft(JsonNode found) {
        var journal = steps.journal();
        if (!steps.levels().isRoot()
                && !WaitKey.isLeft(found)
                && journal.recordedAt(journal.next()) == null
                && !journal.compensations().isReplaying()) {
            journal.correct(WaitKey.left(found));
        }
    }

    private static JsonNode requestOf(List<Case> all, @Nullable Limit limit) {
        var request =
                Json.object().<ObjectNode>set("where", Json.of(all.getFirst().where()));
        if (limit != null) {
            request.put("until", limit.until().asked().toString());
        }
        all.stream()
                .skip(1)
                .forEach(one -> request.withArrayProperty(WaitKey.UNLESS)
                        .addObject()
                        .put("type", one.type())
                        .set("where", Json.of(one.where())));
        return request;
    }

    private static boolean take(List<Case> all, JsonNode found) {
        return all.get(Math.min(WaitKey.whichOf(found), all.size() - 1))
                .seen()
                .receive(found.get("id").asText(), WaitKey.acceptedOf(found));
    }

    // --- waits that can never match

    /** Returns, for each type whose wait in an open step can never match under a model, the reason. */
    public static Map<String, String> inVain(Model model, StepRecord step) {
        var reasons = new TreeMap<String, String>();
        if (StepKind.NEXT.is(step) && step.outcome() == null) {
            WaitKey.casesOf(step)
                    .forEach(one ->
                            reasons.computeIfAbsent(one.type(), type -> WaitCases.whyNever(model, type, one.where())));
        }
        return reasons;
    }
}
