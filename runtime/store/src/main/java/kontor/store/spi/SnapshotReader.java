package kontor.store.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.ContinuousBackup.Restored;

/** Reads the files that {@link ConfiguredStore#backup} writes, and never changes them. All calls block. */
public interface SnapshotReader {
    /** Builds the store in an empty folder. Refused with KON-3722 if the file is no snapshot, and KON-3723 if it is damaged. */
    Restored restore(Path file, Path folder) throws IOException;

    /** Reads the journal of a snapshot that this process has just written, without the room that a second copy would need. */
    <T> T readJournal(Path file, Function<PlainJournal, T> reading);
}
