package kontor.kernel.entity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.Limits;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Turns a step on an entity into a write, or into an answer if nothing is to be written.
 *
 * @param model the node's model of its businesses
 * @param clock stamps the messages that a write causes
 * @param shard the entity's shard
 * @param epoch the epoch that the shard's owner writes under
 */
public record EntityWrites(Model model, LogicalClock clock, int shard, long epoch) {
    /** The result of planning a step. */
    public sealed interface Plan {
        /** The step changes the entity. */
        record Change(Stored stored) implements Plan {}

        /** The step changes nothing, or is refused. */
        record Answer(EntityAnswer answer) implements Plan {}
    }

    /** Plans a step on an entity in this state. */
    public Plan plan(EntityState state, EntityRequest request, Instant now) {
        // A retry looks for its step among the events since its run began: no clock may date this one earlier.
        var time = now.isBefore(request.since()) ? request.since() : now;
        var asked = new Entities.Asked(request.key(), request.cause(), time);
        return switch (Entities.decide(request.noun(), request.id(), state, request.command(), asked)) {
            case Decision.Happens(var event, var after) -> {
                clock.observe(time);
                var all = Triggers.caused(model, request.noun(), request.id(), state, event, after, request.depth());
                var caused = stamped(
                        request.command() instanceof EntityCommand.WithoutRules ? Triggers.withoutRules(all) : all,
                        now);
                yield withinLimits(
                        new Stored(request.noun().name(), request.id(), shard, epoch, event, state, after, caused));
            }
            case Decision.Unchanged(var same, var version) -> new Plan.Answer(new EntityAnswer.Done(same, version));
            case Decision.Refused refused -> new Plan.Answer(refused(refused));
        };
    }

    /** Returns the write of a reserved change, which cannot be refused; null if it has been written, or changes nothing any more. */
    @Nullable
    Stored commit(
            NounModel noun,
            EntityState state,
            TransactionRow.Reservation reservation,
            EntityVersion next,
            Instant now) {
        var change = reservation.change();
        // Nothing else writes a reserved entity, so a later version is this change.
        if (change == null || state.version() != reservation.entity().version()) {
            return null;
        }
        var id = reservation.entity().id();
        var asked = Reservations.asked(reservation, next, now.isBefore(change.since()) ? change.since() : now);
        if (!(Entities.leave(noun, id, state, Reservations.stateAfter(noun, state, change), asked)
                instanceof Decision.Happens(var event, var after))) {
            return null;
        }
        clock.observe(asked.now());
        var caused = Triggers.caused(model, noun, id, state, event, after, change.depth());
        return new Stored(noun.name(), id, shard, epoch, event, state, after, stamped(caused, now));
    }

    /** Plans the write of the values that migrations have computed. It starts no rule. */
    @ApiStatus.Internal
    public Plan fill(NounModel noun, String id, EntityState state, ObjectNode values, Entities.Asked asked) {
        var fill = (Decision.Happens) Entities.fill(noun, state, values, asked);
        var caused = Triggers.withoutRules(Triggers.caused(model, noun, id, state, fill.event(), fill.after(), 0));
        return withinLimits(new Stored(
                noun.name(), id, shard, epoch, fill.event(), state, fill.after(), stamped(caused, asked.now())));
    }

    private List<Stored.Caused> stamped(List<Stored.Caused> caused, Instant now) {
        if (caused.isEmpty()) {
            return List.of();
        }
        return caused.stream()
                .map(one -> new Stored.Caused(one.message().acceptedAt(clock.stamp(now)), one.pending()))
                .toList();
    }

    private static Plan withinLimits(Stored stored) {
        long write = WriteSizes.of(stored);
        // An entity of an earlier release may be larger, and can always be deleted.
        if (write <= Limits.ENTITY || !stored.after().exists()) {
            return new Plan.Change(stored);
        }
        var name = stored.noun() + " '" + stored.id() + "'";
        long state = Sizes.of(stored.after().state());
        if (state > Limits.ENTITY) {
            return tooLarge(Limits.exceeded("with this change " + name, state, Limits.ENTITY));
        }
        return write > Limits.WRITE
                ? tooLarge(Limits.exceeded(
                        "the change of " + name + " with the " + stored.caused().size() + " messages that it causes",
                        write,
                        Limits.WRITE))
                : new Plan.Change(stored);
    }

    private static Plan tooLarge(String detail) {
        return new Plan.Answer(new EntityAnswer.Refused(
                Code.ENTITY_TOO_LARGE,
                detail + ". Nothing was changed; keep long lists as entities of their own, and files elsewhere",
                List.of()));
    }

    /** Returns the answer to a step that has left its entity in this state. */
    public static EntityAnswer done(EntityState after) {
        return new EntityAnswer.Done(after.deleted() ? null : after.state(), after.version());
    }

    static EntityAnswer refused(Decision.Refused refused) {
        return new EntityAnswer.Refused(refused.code(), refused.detail(), refused.problems());
    }
}
