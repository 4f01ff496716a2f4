package kontor.ingress.routes.support;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;

/** Reads what runs have sent, each run once. Their steps lead to messages that no index finds. */
final class SendSteps {
    private final Queries store;
    private final Map<String, List<StepRecord>> byRun = new HashMap<>();

    SendSteps(Queries store) {
        this.store = store;
    }

    List<StepRecord> of(RunRecord run) {
        return byRun.computeIfAbsent(
                run.id(),
                id -> Futures.await(store.run(id)).stream()
                        .flatMap(found -> found.steps().stream())
                        .filter(step -> StepKind.SEND.is(step) && !message(step).isEmpty())
                        .toList());
    }

    /** Returns the id of the message that a step has sent; empty if it has sent none. */
    static String message(StepRecord step) {
        return step.outcome() instanceof Outcome.Done(var id) && id.isTextual() ? id.textValue() : "";
    }
}
