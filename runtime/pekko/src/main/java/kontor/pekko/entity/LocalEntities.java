package kontor.pekko.entity;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.pekko.Routed;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Routes a run's steps to the entities of its own shard. A step never leaves the node, and goes directly to an entity that is in
 * memory.
 */
public final class LocalEntities {
    private final ActorRef<Routed> shard;
    private final Map<Key, ActorRef<Routed>> loaded = new HashMap<>();

    private record Key(String noun, String id) {}

    /** A run that waits for its answer. */
    record Caller(CompletableFuture<EntityAnswer> answer) {}

    /** Pekko's shard starts entities, and buffers the messages for one that is passivating. */
    public LocalEntities(ActorRef<Routed> shard) {
        this.shard = shard;
    }

    public synchronized void tell(Routed.ForEntity step) {
        loaded.getOrDefault(new Key(step.noun(), step.id()), shard).tell(step);
    }

    synchronized void add(NounModel noun, String id, ActorRef<Routed> entity) {
        loaded.put(new Key(noun.firstName(), id), entity);
    }

    /** When this returns, every step that was sent straight to the entity is in its mailbox. */
    synchronized void remove(NounModel noun, String id) {
        loaded.remove(new Key(noun.firstName(), id));
    }
}
