package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.DerivedFields;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Translation;
import kontor.kernel.model.VerbModel;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WaitKey;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;

/**
 * Checks a write against the read of another run, whose message or answer has carried the value. The message does not say what its sender has
 * read, so the write looks into the sender's recorded steps. It does so only if the code of both rules shows that the field may take this way.
 */
final class CarriedValues {
    /** The number of runs that one field is followed through, and of a run's last messages and answers that are looked at. */
    private static final int MAX_RUNS = 16;

    private final RuleModel rule;
    private final RunHost host;
    private final Steps steps;
    private final Deque<Carrier> received = new ArrayDeque<>(0);

    /** A message that a run has sent, or the answer to it. Its id names the run and the step. */
    private record Carrier(String message, boolean isAnswer) {}

    /** A run, and the step at which it has passed a value on. */
    private record Sender(ActiveRun run, int step) {}

    CarriedValues(RuleModel rule, RunHost host, Steps steps) {
        this.rule = rule;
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

    private static Stream<Carrier> ofWait(JsonNode found) {
        return WaitKey.isSentByRun(found)
                ? Stream.of(new Carrier(found.path("id").asText(), false))
                : Stream.empty();
    }

    private static Stream<Carrier> ofMessage(Message message) {
        return message.source().equals(Message.RUNS) ? Stream.of(new Carrier(message.id(), false)) : Stream.empty();
    }

    /** Whether the run has got nothing from other runs. */
    boolean isEmpty() {
        return received.isEmpty() && !steps.message().source().equals(Message.RUNS);
    }

    /** Returns nothing for a field whose value no run has read and sent. */
    Optional<Premise> premiseOf(EntityKey entity, String field, WriteTarget target) {

        var search = new Search(entity, field, target);
        return !isEmpty() && search.isNeeded()
                ? search.among(Stream.concat(received.stream(), ofMessage(steps.message())))
                : Optional.empty();
    }

    private DerivedFields derivedBy(RuleModel one) {
        return steps.code().analysis().derivedBy(one.name());
    }

    /** The search for the read of one field. */
    private final class Search {
        private final EntityKey entity;
        private final String field;
        private final WriteTarget target;

        /** The names under which a sender may pass it on. */
        private final List<String> names;

        private int runs;

        Search(EntityKey entity, String field, WriteTarget target) {
            this.entity = entity;
            this.field = field;
            this.target = target;
            var name = entity.noun().name() + "." + field;
            var own = derivedBy(rule);
            this.names = own.fromEarlier().contains(name)
                    ? List.of(name, entity.noun().name())
                    : own.carried().contains(name) ? List.of(name) : List.of();
        }

        boolean isNeeded() {
            return !names.isEmpty() && steps.code().rules().stream().anyMatch(this::passes);
        }

        private boolean passes(RuleModel sender) {
            return names.stream().anyMatch(derivedBy(sender).passed()::containsKey);
        }

        Optional<Premise> among(Stream<Carrier> carriers) {
            for (var carrier : carriers.toList()) {
                var found = runs++ < MAX_RUNS
                        ? senderOf(carrier).map(this::in).orElseGet(this::withoutRecord)
                        : Optional.<Premise>empty();
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }

        private Optional<Sender> senderOf(Carrier carrier) {
            if (carrier.isAnswer()) {
                return MessageRuns.withSteps(carrier.message(), host)
                        .filter(one ->
                                steps.code().rule(one.run().rule()) instanceof RuleModel known && known.answers())
                        .findFirst()
                        .map(run -> new Sender(run, Integer.MAX_VALUE));
            }
            var parts = carrier.message().split("\\.", -1);
            int step =
                    parts.length > 1 && parts[1].matches("\\d{1,9}") ? Integer.parseInt(parts[1]) : Integer.MAX_VALUE;
            return StoreRefusal.await(host, host.store().parked(parts[0])).map(run -> new Sender(run, step));
        }

        /** After retention has deleted the sender, only the time of the message is left. */
        private Optional<Premise> withoutRecord() {
            var message = steps.message();
            return message.cause() instanceof Cause cause
                            && cause.rule() != null
                            && steps.code().rule(cause.rule()) instanceof RuleModel sender
                            && passes(sender)
                    ? Optional.of(premise(
                            cause.rule(), String.valueOf(cause.run()), target.hasChangedAfter(message.time(), field)))
                    : Optional.empty();
        }

        private Optional<Premise> in(Sender sender) {
            var run = sender.run().run();
            if (!(steps.code().rule(run.rule()) instanceof RuleModel code)) {
                return Optional.empty();
            }
            var passed = derivedBy(code).passed();
            var before = sender.run().steps().stream()
                    .filter(step -> step.index() < sender.step())
                    .toList();
            var states = passes(code) ? before.stream().flatMap(this::statesIn).toList() : List.<JsonNode>of();
            if (!states.isEmpty()) {
                boolean isEarlier = names.stream().anyMatch(name -> passed.getOrDefault(name, false));
                return Optional.of(
                        premise(run.rule(), run.id(), differsFrom(isEarlier ? states.getFirst() : states.getLast())));
            }
            return passes(code) || passed.containsKey(DerivedFields.RELAYED)
                    ? inOwnMessage(sender.run())
                            .or(() -> among(Stream.concat(
                                    before.reversed().stream().flatMap(step -> carriersOf(run.id(), step)),
                                    ofMessage(sender.run().message()))))
                    : Optional.empty();
        }

        /** The message of a write shows the entity as it was stored. */
        private Optional<Premise> inOwnMessage(ActiveRun sender) {
            var message = sender.message();
            return message.source().equals(Message.DB)
                            && steps.code().verb(message.type()) instanceof VerbModel verb
                            && verb.shape().type() == entity.noun().shape().type()
                            && message.data().path("id").asText().equals(entity.id())
                    ? Optional.of(premise(sender.run().rule(), sender.run().id(), differsFrom(message.data())))
                    : Optional.empty();
        }

        private Stream<Carrier> carriersOf(String run, StepRecord step) {
            if (StepKind.ASK.is(step)) {
                return Stream.of(new Carrier(run + "." + step.index(), true));
            }
            return StepKind.NEXT.is(step) && step.outcome() instanceof Done(var found) ? ofWait(found) : Stream.empty();
        }

        /** Returns the entity as a step has seen it; JSON null if it did not exist. */
        private Stream<JsonNode> statesIn(StepRecord step) {
            if (!(step.outcome() instanceof Done(var answer))) {
                return Stream.empty();
            }
            var target = step.target().split("/", 2);
            if (StepKind.FIND.is(step) && answer.isNull() && isNoun(target[0]) && target[1].equals(entity.id())) {
                return Stream.of(answer);
            }
            var states = switch (StepKind.of(step).answer()) {
                case ENTITIES ->
                    !isNoun(target[0])
                            ? Stream.<JsonNode>empty()
                            : answer.isArray() ? answer.valueStream() : Stream.of(answer);
                case SCORED_ENTITIES ->
                    answer.valueStream().filter(_ -> isNoun(target[0])).map(row -> row.path("state"));
                case TRANSACTION ->
                    CommittedEntity.in(answer).stream()
                            .filter(one -> isNoun(one.noun()))
                            .map(CommittedEntity::state);
                default -> Stream.<JsonNode>empty();
            };
            return states.filter(state -> state.path("id").asText().equals(entity.id()));
        }

        private boolean isNoun(String name) {
            return steps.code().noun(name) instanceof NounModel noun
                    && noun.name().equals(entity.noun().name());
        }

        /** An earlier write of this run has been checked itself. */
        private boolean differsFrom(JsonNode state) {
            var current = target.valueOf(field);
            boolean isSame = state.isNull()
                    ? current == null
                    : current != null
                            && Equivalence.test(
                                    Json.of(Translation.value(entity.noun().shape(), state)
                                            .get(field)),
                                    current);
            return !isSame
                    && target.lastChange(List.of(field)).filter(target::isOwn).isEmpty();
        }

        private Premise premise(String sender, String run, boolean isOutdated) {
            return Premise.of(
                    target,
                    field,
                    EarlierValues.GIVEN,
                    sender + " had read it in run " + run + ", from which this run has its value",
                    isOutdated);
        }
    }
}
