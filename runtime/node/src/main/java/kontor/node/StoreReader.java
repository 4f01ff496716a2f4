package kontor.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import kontor.node.release.DeployedModel;
import kontor.store.journal.JournalStore;
import kontor.store.journal.StoreExtension;
import kontor.store.personal.PersonalStore;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * A node's store, opened by another program for Pekko Persistence Query; see docs/read-journal.md. Nodes may keep running. Cassandra is read
 * as it changes. An embedded store belongs to one process, so it is read from a copy that is made when it is opened.
 */
public final class StoreReader implements AutoCloseable {
    private final JournalStore store;
    private final Path scratch;

    private StoreReader(JournalStore store, Path scratch) {
        this.store = store;
        this.scratch = scratch;
    }

    /**
     * Opens the configured store with the nouns of its newest release, and installs it in an actor system. Changes nothing. Refused with
     * KON-30xx (the store), and with KON-3603 or KON-3608 (the keys of personal data).
     */
    public static StoreReader open(NodeConfig config, ClassicActorSystemProvider system) throws IOException {
        var scratch = Files.createTempDirectory("kontor-copy");
        try {
            return new StoreReader(install(config, scratch, system), scratch);
        } catch (IOException | RuntimeException e) {
            Folders.delete(scratch);
            throw e;
        }
    }

    private static JournalStore install(NodeConfig config, Path scratch, ClassicActorSystemProvider system)
            throws IOException {
        var store = PersonalStore.ofCommand(config.store().forReading(config.site(), scratch), config.personalKeys());
        try {
            store.adopt(DeployedModel.of(store, scratch, () -> Businesses.load(config.businesses())));
            StoreExtension.get(system).install(store);
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Closes the store and deletes the copy. Streams that still read from it fail. */
    @Override
    public void close() throws IOException {
        try {
            store.close();
        } finally {
            Folders.delete(scratch);
        }
    }
}
