package kontor.pekko;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kontor.kernel.port.Futures;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The actor system of a single node, which starts on another thread while the node reads its businesses and opens its store.
 * It can do without them, because it exchanges no messages with other nodes. Internal.
 */
public final class EarlySystem {
    private final CompletableFuture<ActorSystem<Void>> system;

    EarlySystem(Supplier<ActorSystem<Void>> creation) {
        system = CompletableFuture.supplyAsync(
                creation, task -> Thread.ofPlatform().name("kontor-start").start(task));
    }

    /** Waits until it has started, and fails as its start has. */
    ActorSystem<Void> await() {
        return Futures.await(system);
    }

    /** Ends it once it has started, for a node whose start has failed. */
    public void abandon() {
        var _ = system.thenAccept(ActorSystem::terminate);
    }
}
