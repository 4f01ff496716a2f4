package kontor.testkit.virtual;

import java.util.function.Consumer;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.NewEntities;

/**
 * A step that creates its entity without the actor, if it can. The store's answers may be late or lost, and others may write the entity meanwhile.
 *
 * @param owner the entity's shard, which is up
 * @param created takes the answer, once the write has its place in that shard's log
 * @param askActor gives the step to the entity's actor instead
 */
record VirtualCreation(VirtualContext context, VirtualShard owner, Consumer<EntityAnswer> created, Runnable askActor) {
    void begin(EntityRequest request) {
        var reservation = owner.incarnation().newEntities().reserve(request);
        if (reservation == null) {
            askActor.run();
            return;
        }
        boolean isNew = !context.chance.readFails()
                && context.join(context.store.entity(request.noun().name(), request.id()))
                        .isEmpty();
        Runnable giveUp = () -> {
            reservation.release();
            askActor.run();
        };
        later(isNew ? () -> create(reservation.decide(owner.writes(), owner.moment()), 0, giveUp) : giveUp);
    }

    /** Makes the claims from an index on, and then the write. */
    private void create(NewEntities.Creation creation, int claimed, Runnable giveUp) {
        if (claimed < creation.claims().size()) {
            later(() -> {
                var holder = context.join(context.store.claim(creation.claims().get(claimed)));
                boolean succeeds = holder.isEmpty() && !context.chance.readFails();
                later(succeeds ? () -> create(creation, claimed + 1, giveUp) : giveUp);
            });
            return;
        }
        var answer = creation.complete();
        if (answer == null) {
            giveUp.run();
        } else {
            created.accept(answer);
        }
    }

    private void later(Runnable action) {
        context.delayed(owner.alive(() -> owner.task(action)));
    }
}
