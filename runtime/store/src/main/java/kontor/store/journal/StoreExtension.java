package kontor.store.journal;

import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * Holds the store that an actor system's plugins use. Install it before the first persistent actor starts:
 *
 * {@snippet :
 * StoreExtension.get(system).install(store);
 * }
 */
public final class StoreExtension implements Extension {
    private static final Id ID = new Id();
    private final AtomicReference<@Nullable JournalStore> installed = new AtomicReference<>();

    /** The entities in recovery for which the snapshot store has found no row. The journal then need not look again. */
    final Set<String> withoutRow = ConcurrentHashMap.newKeySet();

    private StoreExtension() {}

    /** Returns the extension of a classic or typed actor system. */
    public static StoreExtension get(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /** Sets the store that the plugins use. */
    public void install(JournalStore store) {
        if (!installed.compareAndSet(null, store)) {
            throw new IllegalStateException("a store is installed already; a system has one");
        }
    }

    /** Sets the store that the plugins use. The clock is ignored. */
    public void install(JournalStore store, InstantSource clock) {
        install(store);
    }

    /** Returns the installed store. */
    public JournalStore store() {

        var there = installed.get();
        if (there == null) {
            throw new IllegalStateException(
                    "no store is installed; call StoreExtension.get(system).install(store) before actors start");
        }
        return there;
    }

    private static final class Id extends AbstractExtensionId<StoreExtension> {
        @Override
        public StoreExtension createExtension(ExtendedActorSystem system) {
            return new StoreExtension();
        }
    }
}
