package kontor.node.restore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kontor.node.config.NodeConfig;
import kontor.node.move.SqlSnapshots;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.content.BackedUpFiles;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.SnapshotReader;
import org.jspecify.annotations.Nullable;

/** A backup as {@code --from} names it, and where it keeps the parts of a store. */
public sealed interface BackupSource {
    /** Returns the place of the files' content. */
    Place files();

    /** Returns the backup that is named, or else the configured one. */
    static Optional<BackupSource> of(@Nullable String named, NodeConfig config) {
        return named != null && Files.isRegularFile(Path.of(named))
                ? Optional.of(new Snapshot(Path.of(named).toAbsolutePath().normalize()))
                : Restoration.place(named, config).map(Destination::new);
    }

    /** A continuous backup or the archives of a cluster; both, if the store was moved. */
    record Destination(Place place) implements BackupSource {
        @Override
        public Place files() {
            return new BackedUpFiles(place).place();
        }
    }

    /** A snapshot file, and the folders beside it. */
    record Snapshot(Path file) implements BackupSource {
        /** Refused with KON-1001 if the configured store has no snapshots. */
        public static SnapshotReader readerOf(NodeConfig config) {
            return config.store()
                    .snapshots()
                    .orElseThrow(() -> new KontorException(
                            Code.INVALID_CONFIGURATION,
                            "a snapshot is restored into a data folder, and the configured store is "
                                    + config.store().place() + "; set store.kind = embedded (KONTOR_STORE), and"
                                    + " use ./kontor move afterwards"));
        }

        @Override
        public Place files() {
            return Places.folder(filesFolder());
        }

        public Path filesFolder() {
            return Path.of(file + ".files");
        }

        public SqlSnapshots databases() {
            return new SqlSnapshots(Path.of(file + ".sql"));
        }

        /** Returns where an operator may put a copy of the key folder. No command writes it. */
        Path keys() {
            return Path.of(file + ".keys");
        }
    }
}
