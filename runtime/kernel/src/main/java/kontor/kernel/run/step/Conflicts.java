package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.Expect;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.step.CarriedValues.Check;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Adds to a write what the run expects, and decides what follows if the entity has changed: another attempt, or a refusal. */
final class Conflicts {
    private final RunHost host;
    private final Steps steps;
    private final ReadValues reads;
    private final ReservedReads reserved;
    private final Senders senders;
    private final Totals totals;
    private final CarriedValues carried;

    /** Those of the last write of each entity that has had any. */
    private final Map<EntityKey, List<Check>> checks = HashMap.newHashMap(0);

    Conflicts(
            RuleModel rule,
            RunHost host,
            Steps steps,
            ReadValues reads,
            ReservedReads reserved,
            Senders senders,
            Totals totals) {
        this.host = host;
        this.steps = steps;
        this.reads = reads;
        this.reserved = reserved;
        this.senders = senders;
        this.totals = totals;
        this.carried = new CarriedValues(rule, steps, senders);
    }

    // A backtest gives reads their recorded answers, however often they are repeated.
    private boolean isUnchecked(EntityKey entity) {
        var precedent = host.precedent();
        return precedent.hasHappened() || (precedent.isInCopy() && reserved.isRepetition() && !reserved.holds(entity));
    }

    /** Returns a command that is refused unless the entity is as expected. The step of the write must have begun. */
    EntityCommand guarded(EntityKey entity, @Nullable Expect expected, EntityCommand command) {
        boolean mayBeCarried = steps.has(Guarantee.NO_LOST_UPDATES) && !senders.isEmpty();
        if ((expected == null && !mayBeCarried) || isUnchecked(entity)) {
            return command;
        }
        var target = new WriteTarget(entity, host, steps);
        var further = mayBeCarried
                ? ReadValues.overwritten(entity, command)
                        .filter(field ->
                                !(reads.isFromLastRead(entity.noun(), field) && reads.hasReadAfter(-1, entity)))
                        .flatMap(field -> carried.checkOf(target, field).stream())
                        .toList()
                : List.<Check>of();
        checks.compute(entity, (_, _) -> further.isEmpty() ? null : further);
        var all = Stream.concat(
                        Stream.ofNullable(expected).flatMap(one -> ofRead(target, one)),
                        further.stream().map(Check::expected).distinct())
                .toList();
        if (all.isEmpty()) {
            return command;
        }
        reserved.awaitUpgrade();
        // A condition that is not met is the answer that the author expects.
        var parts = new ArrayList<>(command instanceof EntityCommand.Sequence(var given) ? given : List.of(command));
        int conditions = (int) parts.stream()
                .takeWhile(part -> part instanceof EntityCommand.Require(var where) && !where.isEmpty())
                .count();
        parts.addAll(conditions, all);
        return new EntityCommand.Sequence(parts);
    }

    private Stream<Expect> ofRead(WriteTarget target, Expect expected) {
        var entity = target.entity();
        int step = reads.stepOf(entity, expected);
        var values = expected.values() != null && step >= 0 && steps.journal().hasDelegatedSince(step)
                ? afterOwnChanges(target, expected.values(), steps.levels().runAt(step))
                : expected.values();
        return Stream.concat(
                Stream.of(new Expect(values, reserved.versionAt(entity, step))),
                Stream.ofNullable(reserved.holds(entity) ? null : reads.outdated(entity, expected)));
    }

    /** What the reader's own commands, branches and rows have changed is no conflict, unless the new value is computed from the old one. */
    private ObjectNode afterOwnChanges(WriteTarget target, ObjectNode read, String reader) {
        var values = read.deepCopy();
        read.forEachEntry((field, value) -> {
            if (!reads.isDerived(target.entity().noun(), field)
                    && target.valueOf(field) instanceof JsonNode current
                    && !target.hasChangedFrom(field, value, change -> senders.isWorkOf(reader, change))) {
                values.set(field, current);
            }
        });
        return values;
    }

    /** Returns the premise of an outdated total that a command sets. The run has reserved the entity at this version. */
    Optional<Premise> outdatedTotal(EntityKey entity, EntityCommand command, long version) {
        return isUnchecked(entity)
                ? Optional.empty()
                : totals.outdatedIn(
                        new WriteTarget(entity, host, steps), command, () -> reserved.awaitStored(entity, version));
    }

    /**
     * Lets the run read again if it has had no effect since its read, and then never returns. Otherwise it returns the refusal.
     *
     * @param all the entities of the write
     */
    Refused resolve(EntityKey entity, @Nullable Expect expected, String detail, Collection<EntityKey> all) {
        var known = checks.getOrDefault(entity, List.of());
        var outdated = known.stream().filter(Check::isOutdated).findFirst();
        if (expected == null || outdated.isPresent()) {
            return resolve(entity, outdated.orElseGet(known::getFirst).premise(), all);
        }
        int read = reads.stepOf(entity, expected);
        var fields = Stream.ofNullable(expected.values())
                .flatMap(ObjectNode::propertyStream)
                .map(Map.Entry::getKey)
                .toList();
        return resolve(
                read,
                all,
                () -> detail
                        + (read == EarlierValues.GIVEN ? " in a message or a branch" : " in step " + read)
                        + otherWriter(entity, fields));
    }

    /** The same for a value that is not from the run's own read of the entity. */
    Refused resolve(EntityKey entity, Premise premise, Collection<EntityKey> all) {
        return resolve(
                premise.step(),
                all,
                () -> entity.noun().name() + " '" + entity.id() + "' "
                        + (premise.isChanged()
                                ? "was changed in '" + premise.field() + "' after " + premise.origin()
                                        + otherWriter(entity, List.of(premise.field()))
                                : "already has the current total in '" + premise.field()
                                        + "', and the rows were changed after " + premise.origin()));
    }

    private Refused resolve(int read, Collection<EntityKey> all, Supplier<String> conflict) {
        if (steps.journal().hasOnlyReadSince(read)) {
            throw reserved.readAgain(all);
        }
        return new Refused(
                Code.LOST_UPDATE,
                conflict.get()
                        + (read == EarlierValues.GIVEN
                                ? ". The run was given that value"
                                : ". The run has had an effect or has waited since")
                        + ", so it cannot compute again, and has not overwritten the newer value."
                        + " Compute from a new read just before the write, or use db.modify(...), or db.tryUpdate(...) with a condition on that field."
                        + " A retry of this run would use the same outdated value");
    }

    private String otherWriter(EntityKey entity, List<String> fields) {
        return new WriteTarget(entity, host, steps)
                .lastChange(fields)
                .filter(event -> event.cause() != null && event.cause().rule() != null)
                .map(event ->
                        ", by " + nameOf(Objects.requireNonNull(event.cause())) + " (version " + event.version() + ")")
                .orElse("");
    }

    private static String nameOf(Cause cause) {
        return (Names.WRITE_RULE.equals(cause.rule()) ? "a write over HTTP or an import" : cause.rule()) + " in run "
                + cause.run();
    }
}
