package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store;
import kontor.kernel.run.WaitCases.Case;
import kontor.kernel.run.WaitSteps.Limit;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Computation;
import kontor.sdk.Unless;
import kontor.sdk.spi.Code;
import kontor.sdk.words.SelectCase;
import org.jspecify.annotations.Nullable;

/** {@code select} as one wait with several cases. */
final class SelectSteps {
    private final RunHost host;
    private final Steps steps;
    private final WaitCases cases;
    private final WaitSteps waits;

    SelectSteps(RunHost host, Steps steps, WaitCases cases, WaitSteps waits) {
        this.host = host;
        this.steps = steps;
        this.cases = cases;
        this.waits = waits;
    }

    private record Ending<R extends @Nullable Object>(Limit limit, Computation<? extends R> then) {}

    private record Arrival(int which, Message message) {}

    <R extends @Nullable Object> R select(List<SelectCase<? extends R>> given) {
        var events = new ArrayList<SelectCase.Upon<?, ? extends R>>();
        var endings = new ArrayList<Ending<R>>();
        for (var one : given) {
            switch (one) {
                case SelectCase.Upon<?, ? extends R> upon -> events.add(upon);
                case SelectCase.Timeout<? extends R> after ->
                    endings.add(new Ending<>(new Limit(steps.deadline(after.duration()), false), after.then()));
                case SelectCase.Deadline<? extends R> by -> endings.add(new Ending<>(Limit.at(by.at()), by.then()));
            }
        }
        if (events.isEmpty() || events.size() > Unless.MOST + 1) {
            throw new KontorException(
                    Code.INVALID_WAIT,
                    "select(...) has " + events.size() + " cases with upon(...); expected 1 to " + (Unless.MOST + 1)
                            + ". Use sleep(...) for none, and let further rules send one common event");
        }
        var ending = endings.stream()
                .min(Comparator.comparing(one -> one.limit().until().asked()))
                .orElse(null);
        var all = events.stream()
                .map(one -> cases.of(one.event(), List.of(one.condition())))
                .toList();
        while (true) {
            var found = waits.first(
                    all, ending == null ? null : ending.limit(), outcome -> earliest(all, outcome), _ -> true);
            if (!found.isNull()) {
                return handle(events.get(WaitKey.whichOf(found)), all.get(WaitKey.whichOf(found)), found);
            }
            if (ending != null) {
                return Unchecked.call(ending.then());
            }
        }
    }

    private <P, R extends @Nullable Object> R handle(SelectCase.Upon<P, R> upon, Case matched, JsonNode found) {
        var payload = waits.payload(upon.event(), matched, found);
        return Unchecked.call(() -> upon.then().run(payload));
    }

    /** Each type of message finds its waits by itself, so a later message may have ended the step. That is corrected before the run acts on it. */
    private JsonNode earliest(List<Case> all, JsonNode found) {
        var journal = steps.journal();
        if (found.isNull()
                || all.size() == 1
                || !host.hasStore()
                || journal.recordedAt(journal.next()) != null
                || journal.compensations().isReplaying()) {
            return found;
        }
        var latest = WaitKey.acceptedOf(found);
        var earliest = IntStream.range(0, all.size())
                .filter(which -> which != WaitKey.whichOf(found))
                .mapToObj(which -> cases.arrived(all.get(which)).map(message -> new Arrival(which, message)))
                .flatMap(Optional::stream)
                .filter(one -> !one.message().accepted().isAfter(latest))
                .collect(Collectors.toCollection(ArrayList::new));
        if (earliest.isEmpty()) {
            return found;
        }
        cases.arrived(all.get(WaitKey.whichOf(found)))
                .ifPresent(message -> earliest.add(new Arrival(WaitKey.whichOf(found), message)));
        var first = Collections.min(
                earliest,
                Comparator.comparing((Arrival one) -> one.message().accepted())
                        .thenComparingLong(one -> positionOf(one.message()))
                        .thenComparingInt(Arrival::which));
        var outcome = new WaitKey(journal.index(), first.which(), all.size()).outcome(first.message());
        journal.correct(outcome);
        return outcome;
    }

    // The messages of one request have the same stamp.
    private long positionOf(Message message) {
        return StoreRefusal.await(host, host.store().message(message.source(), message.id()))
                .map(Store.LoggedMessage::position)
                .orElse(0L);
    }
}
