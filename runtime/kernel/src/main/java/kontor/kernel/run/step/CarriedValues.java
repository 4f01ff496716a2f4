package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.entity.EntityCommand.Expect;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.DerivedFields;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Translation;
import kontor.kernel.model.VerbModel;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.step.Senders.Sender;
import org.jspecify.annotations.Nullable;

/**
 * Checks a write against the read of another run, whose message or answer has carried the value. The changes that this reader has caused itself
 * are no conflict, so it can send several values one after another.
 */
final class CarriedValues {
    private final RuleModel rule;
    private final Steps steps;
    private final Senders senders;

    /** What a write expects, and whether it is known already that the entity will refuse it. */
    record Check(Premise premise, Expect expected, boolean isOutdated) {}

    CarriedValues(RuleModel rule, Steps steps, Senders senders) {
        this.rule = rule;
        this.steps = steps;
        this.senders = senders;
    }

    /** Returns nothing for a field whose value no run has read and sent. */
    Optional<Check> checkOf(WriteTarget target, String field) {
        var names = namesOf(target.entity(), field);
        if (names.isEmpty() || !senders.mayPass(names::contains)) {
            return Optional.empty();
        }
        return senders.ofThisRun()
                .flatMap(sender -> Stream.ofNullable(seenBy(sender, target.entity(), field, names))
                        .map(state -> compare(target, field, sender, state)))
                .findFirst()
                .or(() -> withoutSender(target, field, names));
    }

    private Check compare(WriteTarget target, String field, Sender sender, JsonNode state) {
        var value = state.isNull()
                ? null
                : Json.of(
                        Translation.value(target.entity().noun().shape(), state).get(field));
        boolean isOutdated = target.hasChangedFrom(field, value, change -> senders.isWorkOf(sender.id(), change));
        return check(target, field, sender.active().run().rule(), sender.id(), isOutdated);
    }

    /** Returns the names under which a sender may pass on what the rule writes into a field. */
    private List<String> namesOf(EntityKey entity, String field) {
        var name = entity.noun().name() + "." + field;
        var own = senders.derivedBy(rule.name());
        if (own.fromEarlier().contains(name)) {
            return List.of(name, entity.noun().name());
        }
        return own.carried().contains(name) ? List.of(name) : List.of();
    }

    /** After retention has deleted the sender, only the time of its message is left. */
    private Optional<Check> withoutSender(WriteTarget target, String field, List<String> names) {
        var message = steps.message();
        if (!(message.cause() instanceof Cause cause)
                || cause.rule() == null
                || cause.run() == null
                || !message.source().equals(Message.RUNS)
                || names.stream()
                        .noneMatch(
                                senders.derivedBy(cause.rule()).passedIn(steps.currentNameOf(message.type()))
                                        ::containsKey)
                || senders.load(cause.run()).findAny().isPresent()) {
            return Optional.empty();
        }
        var sender = cause.run();
        var change = target.lastChangeAfter(message.time(), field, one -> senders.isWorkOf(sender, one));
        return Optional.of(check(target, field, cause.rule(), sender, change.isPresent()));
    }

    private static Check check(WriteTarget target, String field, String rule, String run, boolean isOutdated) {
        return new Check(
                new Premise(
                        field,
                        EarlierValues.GIVEN,
                        rule + " had read it in run " + run + ", from which this run has its value",
                        true),
                isOutdated ? target.unmet() : target.unchanged(field),
                isOutdated);
    }

    /** Returns the entity as a sender has seen it, with JSON null if it did not exist; null if the sender is not the source of the value. */
    private @Nullable JsonNode seenBy(Sender sender, EntityKey entity, String field, List<String> names) {
        boolean passes = names.stream().anyMatch(sender.passed()::containsKey);
        // A run in a chain that has stored the value itself is the source for its successor.
        var states = sender.before().stream()
                .filter(step -> passes || (sender.passed().containsKey(DerivedFields.RELAYED) && sets(step, field)))
                .flatMap(step -> statesIn(step, entity))
                .toList();
        if (!states.isEmpty()) {
            return names.stream().anyMatch(name -> sender.passed().getOrDefault(name, false))
                    ? states.getFirst()
                    : states.getLast();
        }
        return passes && shows(sender.active().message(), entity)
                ? sender.active().message().data()
                : null;
    }

    private static boolean sets(StepRecord step, String field) {
        return StepKind.of(step).hasEffect() && Json.text(step.request()).contains('"' + field + '"');
    }

    /** The message of a write has the entity as it was stored. */
    private boolean shows(Message message, EntityKey entity) {
        return message.source().equals(Message.DB)
                && steps.code().verb(message.type()) instanceof VerbModel verb
                && verb.shape().type() == entity.noun().shape().type()
                && message.data().path("id").asText().equals(entity.id());
    }

    private Stream<JsonNode> statesIn(StepRecord step, EntityKey entity) {
        if (!(step.outcome() instanceof Done(var answer))) {
            return Stream.empty();
        }
        var target = step.target().split("/", 2);
        boolean isOfNoun = is(target[0], entity);
        if (StepKind.FIND.is(step) && answer.isNull() && isOfNoun && target[1].equals(entity.id())) {
            return Stream.of(answer);
        }
        Stream<JsonNode> states = switch (StepKind.of(step).answer()) {
            case ENTITIES -> (answer.isArray() ? answer.valueStream() : Stream.of(answer)).filter(_ -> isOfNoun);
            case SCORED_ENTITIES -> answer.valueStream().filter(_ -> isOfNoun).map(row -> row.path("state"));
            case TRANSACTION ->
                CommittedEntity.in(answer).stream()
                        .filter(one -> is(one.noun(), entity))
                        .map(CommittedEntity::state);
            default -> Stream.empty();
        };
        return states.filter(state -> state.path("id").asText().equals(entity.id()));
    }

    private boolean is(String name, EntityKey entity) {
        return steps.code().noun(name) instanceof NounModel noun
                && noun.name().equals(entity.noun().name());
    }
}
