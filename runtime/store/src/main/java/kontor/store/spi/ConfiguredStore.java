package kontor.store.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Roster;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;

/** A store with its settings, not opened yet. All calls block, and are refused with KON-30xx. The caller closes the stores that it opens. */
public interface ConfiguredStore {
    /**
     * Returns what {@link JournalStore#shared} will say. The nodes of a shared store form a cluster; any other store lies in the data folder
     * of one node.
     */
    boolean shared();

    /** Names the data. Nodes form a cluster only with those whose store has the same identity, so it never changes. */
    String identity();

    /** Says to a person where the data is, as in "keyspace kontor". */
    default String place() {
        return identity();
    }

    /** Returns a warning if customer data would cross a network unencrypted. */
    default Optional<String> unencrypted() {
        return Optional.empty();
    }

    /**
     * Returns the list in which the nodes of a shared store find each other and decide a split. It connects at its first call, after the
     * store was opened. Without one, nodes need seeds, and a majority decides.
     */
    default Optional<Roster> roster() {
        return Optional.empty();
    }

    /** Returns the place in the store's own database for the persons' keys, if it has one. */
    default Optional<KeyStorage.Configured> keyStorage() {
        return Optional.empty();
    }

    /** Returns false if {@link #open} would make a new store in the data folder. */
    default boolean exists(StoreSite site) {
        return true;
    }

    /** Opens the store for a node, or for a command that writes. */
    JournalStore open(StoreSite site, Collection<NounModel> nouns, Meters meters);

    /** Opens the store without nouns, in order to examine it. A shared store changes nothing, even when it adopts nouns. */
    JournalStore asItIs(StoreSite site);

    /** Opens the store without nouns and without changing it, while nodes may be running. A store may copy itself into the empty folder. */
    default JournalStore forReading(StoreSite site, Path scratch) throws IOException {
        return asItIs(site);
    }

    /** Opens the store without nouns, in order to fill it from another. It creates whatever is missing, and ships no backup. */
    default JournalStore asTarget(StoreSite site) {
        return asItIs(site);
    }

    /** Returns this store with the permission to create and upgrade its tables when it is opened, for {@code ./kontor schema}. */
    default ConfiguredStore creatingSchema() {
        return this;
    }

    /** Copies the store into a new file while nodes may be running, and returns its size in bytes. */
    default long backup(StoreSite site, Path file) {
        throw new KontorException(
                Code.BACKUP_FAILED,
                place() + " is not copied into a file; give ./kontor backup a folder or s3://BUCKET/PATH");
    }

    /** Returns the reader of the files that {@link #backup} writes, if this kind of store writes them. */
    default Optional<SnapshotReader> snapshots() {
        return Optional.empty();
    }

    /** Returns the reader of the backup that {@link #open} writes to {@link StoreSite#backup}, if this kind of store writes one. */
    default Optional<ContinuousBackup> continuousBackup() {
        return Optional.empty();
    }

    /** Runs the store's own checks for {@code ./kontor doctor}, while it is open {@link #asItIs}. */
    default List<Diagnosis> examine(StoreSite site) {
        return List.of();
    }

    /** Explains to {@code ./kontor doctor} why the store could not be opened or checked. */
    default List<Diagnosis> explain(KontorException refusal) {
        return List.of(Diagnosis.failed("store", refusal.toString(), ""));
    }
}
