package kontor.store.journal;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;

/** Actor systems with Kontor's plugins. */
public final class Systems {
    private Systems() {}

    /** Starts a system over a store. */
    public static ActorSystem over(JournalStore store) {
        var system = ActorSystem.create("plugin", ConfigFactory.parseString("""
                pekko { loglevel = OFF, persistence { journal.plugin = kontor.journal, snapshot-store.plugin = kontor.snapshots } }
                kontor.read-journal.refresh-interval = 20ms"""));
        StoreExtension.get(system).install(store);
        return system;
    }

    /** Returns a system's read journal, as a program gets it. */
    public static KontorReadJournal journal(ActorSystem system) {
        return PersistenceQuery.get(system).getReadJournalFor(KontorReadJournal.class, KontorReadJournal.ID);
    }

    /** Stops a system, and waits until it has stopped. */
    public static void stop(ActorSystem system) {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
