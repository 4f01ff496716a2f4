package kontor.pekko.entity;

import java.time.Duration;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.NounModel;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity for Pekko Persistence: its events give its state. Its row is a snapshot that is always at the last event. */
abstract class EventSourcedEntity<C> extends EventSourcedBehavior<C, EntityEvent, EntityState> {
    private final NounModel noun;

    EventSourcedEntity(NounModel noun, String id) {
        super(
                PersistenceId.ofUniqueId("entity|" + noun.name() + "|" + id),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(100), Duration.ofSeconds(5), 0.2));
        this.noun = noun;
    }

    @Override
    public final String journalPluginId() {
        return "kontor.journal";
    }

    @Override
    public final String snapshotPluginId() {
        return "kontor.snapshots";
    }

    @Override
    public final EventHandler<EntityState, EntityEvent> eventHandler() {
        return (state, event) -> Entities.evolve(noun, state, event);
    }
}
