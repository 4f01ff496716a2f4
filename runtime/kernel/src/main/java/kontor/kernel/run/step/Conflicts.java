package kontor.kernel.run.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import kontor.kernel.Names;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.Expect;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Adds to a write what the run expects, and decides what follows if the entity has changed: another attempt, or a refusal. */
final class Conflicts {
    /** How many of an entity's latest events are searched for the other writer. */
    private static final int SEARCHED_EVENTS = 100;

    private final RunHost host;
    private final Steps steps;
    private final ReadValues reads;
    private final ReservedReads reserved;

    Conflicts(RunHost host, Steps steps, ReadValues reads, ReservedReads reserved) {
        this.host = host;
        this.steps = steps;
        this.reads = reads;
        this.reserved = reserved;
    }

    /** Returns a command that is refused unless the entity is as expected. The step of the write must have begun. */
    EntityCommand guarded(EntityKey entity, @Nullable Expect expected, EntityCommand command) {
        var precedent = host.precedent();
        // A backtest gives reads their recorded answers, however often they are repeated.
        if (expected == null
                || precedent.hasHappened()
                || (precedent.isInCopy() && reserved.isRepetition() && !reserved.holds(entity))) {
            return command;
        }
        reserved.awaitUpgrade();
        var check = new Expect(expected.values(), reserved.versionAt(entity, reads.stepOf(entity, expected)));
        var outdated = reserved.holds(entity) ? null : reads.outdated(entity, expected);
        // A condition that is not met is the answer that the author expects.
        var parts = new ArrayList<>(command instanceof EntityCommand.Sequence(var all) ? all : List.of(command));
        int conditions = (int) parts.stream()
                .takeWhile(part -> part instanceof EntityCommand.Require(var where) && !where.isEmpty())
                .count();
        parts.addAll(conditions, outdated == null ? List.of(check) : List.of(check, outdated));
        return new EntityCommand.Sequence(parts);
    }

    /**
     * Lets the run read again if it has had no effect since its read, and then never returns. Otherwise it returns the refusal.
     *
     * @param all the entities of the write
     */
    Refused resolve(EntityKey entity, Expect expected, String detail, Collection<EntityKey> all) {
        int read = reads.stepOf(entity, expected);
        if (steps.journal().hasOnlyReadSince(read)) {
            throw reserved.readAgain(all);
        }
        return new Refused(
                Code.LOST_UPDATE,
                detail + (read == EarlierValues.GIVEN ? " in a message or a branch" : " in step " + read)
                        + otherWriter(entity, expected)
                        + (read == EarlierValues.GIVEN
                                ? ". The run was given that value"
                                : ". The run has had an effect or has waited since")
                        + ", so it cannot compute again, and has not overwritten that change."
                        + " Compute from a new read of the entity just before the write, or use db.modify(...), or db.tryUpdate(...) with a condition on that field."
                        + " A retry of this run would use the same outdated value");
    }

    private String otherWriter(EntityKey entity, Expect expected) {
        var noun = steps.newest(entity.noun());
        long version = steps.current(entity.noun(), entity.id()).version();
        var values = expected.values();
        var events = host.await(host.store()
                .history(noun.name(), entity.id(), Math.max(0, version - SEARCHED_EVENTS), SEARCHED_EVENTS));
        return events.reversed().stream()
                .filter(event -> values == null
                        || event.kind() == EntityEvent.Kind.DELETED
                        || values.propertyStream()
                                .anyMatch(field -> event.change().has(field.getKey())))
                .findFirst()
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
