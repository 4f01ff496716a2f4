package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.Expect;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Adds to a write what the run expects, and decides what follows if the entity has changed: another attempt, or a refusal. */
final class Conflicts {
    private final RunHost host;
    private final Steps steps;
    private final ReadValues reads;
    private final ReservedReads reserved;
    private final Totals totals;
    private final CarriedValues carried;

    /** Those of the last write of each entity that has had any. */
    private final Map<EntityKey, List<Premise>> premises = HashMap.newHashMap(0);

    Conflicts(
            RunHost host, Steps steps, ReadValues reads, ReservedReads reserved, Totals totals, CarriedValues carried) {
        this.host = host;
        this.steps = steps;
        this.reads = reads;
        this.reserved = reserved;
        this.totals = totals;
        this.carried = carried;
    }

    /** Returns a command that is refused unless the entity is as expected. The step of the write must have begun. */
    EntityCommand guarded(EntityKey entity, @Nullable Expect expected, EntityCommand command) {
        var precedent = host.precedent();
        // A backtest gives reads their recorded answers, however often they are repeated.
        if (precedent.hasHappened() || (precedent.isInCopy() && reserved.isRepetition() && !reserved.holds(entity))) {
            return command;
        }
        var further = premisesOf(entity, command);
        if (expected == null && further.isEmpty()) {
            return command;
        }
        reserved.awaitUpgrade();
        premises.put(entity, further);
        var checks = new ArrayList<EntityCommand>();
        if (expected != null) {
            checks.add(new Expect(expected.values(), reserved.versionAt(entity, reads.stepOf(entity, expected))));
            if (!reserved.holds(entity) && reads.outdated(entity, expected) instanceof Expect outdated) {
                checks.add(outdated);
            }
        }
        further.stream().map(Premise::expected).distinct().forEach(checks::add);
        // A condition that is not met is the answer that the author expects.
        var parts = new ArrayList<>(partsOf(command));
        int conditions = (int) parts.stream()
                .takeWhile(part -> part instanceof EntityCommand.Require(var where) && !where.isEmpty())
                .count();
        parts.addAll(conditions, checks);
        return new EntityCommand.Sequence(parts);
    }

    private static List<EntityCommand> partsOf(EntityCommand command) {
        return command instanceof EntityCommand.Sequence(var all) ? all : List.of(command);
    }

    private List<Premise> premisesOf(EntityKey entity, EntityCommand command) {
        var parts = partsOf(command);
        if (!steps.has(Guarantee.NO_LOST_UPDATES)
                || (totals.isEmpty() && carried.isEmpty())
                || ReadValues.isDeletion(command)
                || parts.stream().anyMatch(EntityCommand.Create.class::isInstance)) {
            return List.of();
        }
        var conditions = parts.stream()
                .flatMap(part -> part instanceof EntityCommand.Require(var where) ? Stream.of(where) : Stream.empty())
                .toList();
        var target = new WriteTarget(entity, host, steps);
        return ReadValues.untested(entity, command, conditions)
                .filter(field -> !field.equals("id"))
                .flatMap(field -> Stream.concat(
                        totals.premisesOf(entity, field, target), carried.premiseOf(entity, field, target).stream()))
                .toList();
    }

    /**
     * Lets the run read again if it has had no effect since its read, and then never returns. Otherwise it returns the refusal.
     *
     * @param all the entities of the write
     */
    Refused resolve(EntityKey entity, @Nullable Expect expected, String detail, Collection<EntityKey> all) {
        var known = premises.getOrDefault(entity, List.of());
        var outdated = known.stream().filter(Premise::isOutdated).min(Comparator.comparingInt(Premise::step));
        if (expected == null || outdated.isPresent()) {
            var premise = outdated.orElseGet(() -> Collections.max(known, Comparator.comparingInt(Premise::step)));
            return resolve(
                    premise.step(),
                    all,
                    () -> entity.noun().name() + " '" + entity.id() + "' was changed in '" + premise.field()
                            + "' after " + premise.origin() + otherWriter(entity, List.of(premise.field())));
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
                        + ", so it cannot compute again, and has not overwritten that change."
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
