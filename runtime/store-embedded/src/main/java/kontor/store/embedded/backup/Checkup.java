package kontor.store.embedded.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import kontor.sdk.KontorException;
import kontor.store.spi.BackupTarget;
import kontor.store.spi.Diagnosis;

/** Tells {@code doctor} how a backup stands, from its head and the node's spool. It reads no pieces. */
final class Checkup {
    private static final String NAME = "backup";
    /** The head of a running node is never this much overdue. */
    private static final long STALE = 60 * Micros.SECOND;

    private Checkup() {}

    static Diagnosis of(Path data, BackupTarget target, InstantSource clock) {
        var catalog = new Catalog(target.place());
        var folder = SpoolFolder.in(data);
        try {
            var standing = catalog.standing();
            if (Files.exists(folder.trouble())) {
                return Diagnosis.failed(
                        NAME,
                        "the node reports: " + Files.readString(folder.trouble()),
                        "fix the cause; a running node catches up by itself, a stopped one at its next start");
            }
            if (standing == null) {
                return Diagnosis.note(
                        NAME, "none yet in " + target.place().address(), "the node's next start begins it");
            }
            return isWrittenFrom(folder, standing.head())
                    ? own(data, catalog, standing.head(), clock)
                    : ofAnother(data, catalog, standing.head());
        } catch (Damage e) {
            return Diagnosis.failed(NAME, e.text(), "./kontor backup --verify says what can be restored");
        } catch (KontorException | IOException e) {
            return Diagnosis.failed(NAME, e.toString(), "a node would run, but without a backup");
        }
    }

    private static boolean isWrittenFrom(SpoolFolder folder, Head head) throws IOException {
        try {
            return folder.identity().equals(head.writer().folder());
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private static Diagnosis own(Path data, Catalog catalog, Head head, InstantSource clock) {
        var address = catalog.place().address();
        if (!head.hasBase()) {
            return Diagnosis.note(
                    NAME, address + " has no base yet, so it cannot be restored", "let the node run until it has one");
        }
        long lag = Math.max(0, Micros.now(clock) - head.end().complete());
        var found = address + " reaches " + Micros.instant(head.end().complete()) + ", "
                + (head.closed() ? "when the node stopped" : lag / Micros.SECOND + " s ago");
        if (!head.closed() && lag > head.heartbeat() + STALE) {
            return Diagnosis.note(NAME, found, "the node was killed, or cannot keep up; it catches up when it runs");
        }
        return address.startsWith(
                        data.toAbsolutePath().normalize() + data.getFileSystem().getSeparator())
                ? Diagnosis.note(NAME, found, "it is in the data folder and is lost with it; name another disk")
                : Diagnosis.ok(NAME, found);
    }

    private static Diagnosis ofAnother(Path data, Catalog catalog, Head head) {
        var found = catalog.place().address() + " was last written from another data folder, at "
                + Micros.instant(head.written());
        return Files.exists(data.resolve("kontor.db"))
                ? Diagnosis.note(
                        NAME,
                        found,
                        "a node starts only if this store was restored or declared with ./kontor use-as production, and that node has stopped")
                : Diagnosis.failed(
                        NAME, found, "restore it with ./kontor restore, or name an empty backup destination");
    }
}
