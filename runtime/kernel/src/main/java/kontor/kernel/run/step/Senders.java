package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.DerivedFields;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WaitKey;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.jspecify.annotations.Nullable;

/**
 * Finds the runs whose values have reached this one in a message or an answer. A message does not say what its sender has read, but its id leads
 * to the sender's recorded steps.
 */
final class Senders {
    /** The number of runs that a search visits, and of a run's last messages and answers that it begins with. */
    private static final int MAX_RUNS = 16;

    private final RunHost host;
    private final Steps steps;
    private final Deque<Carrier> received = new ArrayDeque<>(0);

    /** A message that a run has sent, or the answer to it. Its id names the run and the step. */
    private record Carrier(String message, boolean isAnswer) {}

    /**
     * A run that has passed values on.
     *
     * @param before its steps up to then
     * @param passed what its code may have put into that message or answer
     */
    record Sender(ActiveRun active, List<StepRecord> before, Map<String, Boolean> passed) {
        String id() {
            return active.run().id();
        }
    }

    Senders(RunHost host, Steps steps) {
        this.host = host;
        this.steps = steps;
    }

    /** Notes the outcome of a wait. */
    void received(JsonNode found) {
        ofWait(found).forEach(this::add);
    }

    /** Notes that the current step has got the answer to a command. */
    void answered() {
        add(new Carrier(steps.runId() + "." + steps.journal().index(), true));
    }

    private void add(Carrier carrier) {
        received.addFirst(carrier);
        if (received.size() > MAX_RUNS) {
            received.removeLast();
        }
    }

    /** Whether the run has got nothing from other runs. */
    boolean isEmpty() {
        return received.isEmpty() && !steps.message().source().equals(Message.RUNS);
    }

    /** Whether a search is worth its reads: the run has got something, and some rule passes such a value on. */
    boolean mayPass(Predicate<String> name) {
        return !isEmpty()
                && steps.code().rules().stream()
                        .anyMatch(rule -> derivedBy(rule.name()).passes(name));
    }

    DerivedFields derivedBy(String rule) {
        return steps.code().rule(rule) instanceof RuleModel known
                ? steps.code().analysis().derivedBy(known.name())
                : DerivedFields.NONE;
    }

    /** Returns the senders of this run, and theirs, the nearest first. It reads each when it is reached. */
    Stream<Sender> ofThisRun() {
        return Stream.concat(received.stream(), ofMessage(steps.message()))
                .flatMap(carrier -> from(carrier, null, 1))
                .limit(MAX_RUNS);
    }

    /** The same for the run that has made a change. */
    Stream<Sender> of(EntityEvent change) {
        return load(change.key().run())
                .flatMap(writer -> behind(sender(writer, change.key().step(), Map.of()), 1))
                .limit(MAX_RUNS);
    }

    /** The parent of a branch or row has taken the first steps of its body, so the child's message decides what is passed. */
    private Stream<Sender> from(Carrier carrier, @Nullable Map<String, Boolean> ofChild, int depth) {
        return senderOf(carrier, ofChild)
                .filter(sender -> !sender.passed().isEmpty())
                .flatMap(sender -> Stream.concat(
                        Stream.of(sender), depth < MAX_RUNS ? behind(sender, depth + 1) : Stream.empty()));
    }

    private Stream<Sender> behind(Sender sender, int depth) {
        var ofChild = sender.active().run().row() == null ? null : sender.passed();
        return Stream.concat(
                sender.before().reversed().stream()
                        .flatMap(step -> ofStep(sender.id(), step))
                        .limit(MAX_RUNS)
                        .flatMap(carrier -> from(carrier, null, depth)),
                ofMessage(sender.active().message()).flatMap(carrier -> from(carrier, ofChild, depth)));
    }

    private Stream<Sender> senderOf(Carrier carrier, @Nullable Map<String, Boolean> ofChild) {
        if (carrier.isAnswer()) {
            return MessageRuns.withSteps(carrier.message(), host)
                    .filter(one -> steps.code().rule(one.run().rule()) instanceof RuleModel known && known.answers())
                    .map(one -> sender(
                            one, Integer.MAX_VALUE, derivedBy(one.run().rule()).passedIn(DerivedFields.ANSWER)));
        }
        var parts = carrier.message().split("\\.", -1);
        if (parts.length < 2 || !parts[1].matches("\\d{1,9}")) {
            return Stream.empty();
        }
        int index = Integer.parseInt(parts[1]);
        return load(parts[0])
                .flatMap(one -> one.steps().stream()
                        .filter(step -> step.index() == index)
                        .map(send -> sender(
                                one,
                                index,
                                ofChild != null
                                        ? ofChild
                                        : derivedBy(one.run().rule()).passedIn(steps.currentNameOf(send.target())))));
    }

    private static Sender sender(ActiveRun run, int step, Map<String, Boolean> passed) {
        return new Sender(
                run, run.steps().stream().filter(one -> one.index() < step).toList(), passed);
    }

    Stream<ActiveRun> load(String run) {
        return StoreRefusal.await(host, host.store().parked(run)).stream();
    }

    private static Stream<Carrier> ofStep(String run, StepRecord step) {
        if (StepKind.ASK.is(step)) {
            return Stream.of(new Carrier(run + "." + step.index(), true));
        }
        return StepKind.NEXT.is(step) && step.outcome() instanceof Done(var found) ? ofWait(found) : Stream.empty();
    }

    private static Stream<Carrier> ofWait(JsonNode found) {
        return WaitKey.isSentByRun(found)
                ? Stream.of(new Carrier(found.path("id").asText(), false))
                : Stream.empty();
    }

    private static Stream<Carrier> ofMessage(Message message) {
        return message.source().equals(Message.RUNS) ? Stream.of(new Carrier(message.id(), false)) : Stream.empty();
    }

    /** Whether a change was made by this run, by a given one, or by a run that the given one has started with its messages, branches and rows. */
    boolean isWorkOf(String origin, EntityEvent change) {
        var run = change.key().run();
        if (run.equals(steps.runId())) {
            return true;
        }
        for (int depth = 0; depth < MAX_RUNS && run != null && !run.equals(origin); depth++) {
            run = load(run)
                    .flatMap(one -> ofMessage(one.message()))
                    .map(carrier -> carrier.message().split("\\.", 2)[0])
                    .findFirst()
                    .orElse(null);
        }
        return origin.equals(run);
    }
}
