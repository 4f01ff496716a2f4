package kontor.store.embedded.backup;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kontor.files.FileLookup;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this store may write a backup, and claims it with the next number. A writer looks for the claim after its own before each
 * write, and its items carry its number, so that nothing of a deposed writer counts.
 */
final class Ownership {
    private static final long WATCH_MILLIS = 250;

    private final Recorder recorder;
    private final Catalog catalog;
    private final SpoolReader reader;
    private final CountDownLatch closing;
    /** The number of this session's last claim, or 0. */
    private long claimed;

    Ownership(Recorder recorder, Catalog catalog, SpoolReader reader, CountDownLatch closing) {
        this.recorder = recorder;
        this.catalog = catalog;
        this.reader = reader;
        this.closing = closing;
    }

    /**
     * Claims the backup, and returns the head from which to ship. It continues the last timeline if that provably leads to this store's
     * state. Refused with KON-3721.
     */
    Head claim(Runnable onAnswer) throws IOException, InterruptedException {
        while (true) {
            var standing = catalog.standing();
            onAnswer.run();
            var last = standing == null ? null : standing.head();
            var isRestored = FileLookup.exists(recorder.folder.restored());
            var continues = standing != null
                    && !standing.isClaim()
                    && claimed == 0
                    && !isRestored
                    && reader.continues(standing.head().end());
            var writer = new Head.Writer(
                    standing == null ? 1 : standing.lastWriter() + 1,
                    recorder.mark().session(),
                    recorder.folder.identity());
            if (last != null) {
                requireRight(last, writer, isRestored);
            }
            var head = last != null && continues
                    ? new Head(last.timeline(), writer, last.end(), last.retained(), now(), false)
                    : newTimeline(writer, last, isRestored);
            if (catalog.claim(head)) {
                claimed = writer.number();
                catalog.put(head);
                recorder.folder.withdrawRestore();
                return head;
            }
        }
    }

    private void requireRight(Head last, Head.Writer writer, boolean isHeir) throws InterruptedException {
        if (!last.timeline().store().equals(recorder.mark().store())) {
            throw refused("holds the backup of another store. To continue that store, run ./kontor restore --from "
                    + catalog.place().address()
                    + " with an empty data folder; for this one, name an empty backup destination");
        }
        if (claimed > 0 && last.writer().number() > claimed && last.writer().session() != writer.session()) {
            throw refused("was taken over by another node with a copy of this store, and this node is not backed up."
                    + " Stop one of the two, or restart this one with another backup destination");
        }
        // The folder's lock proves that its earlier sessions have ended.
        if (last.writer().folder().equals(writer.folder())) {
            return;
        }
        if (isAlive(last, catalog, recorder.clock, closing)) {
            throw refused("is being written by another node with a copy of this store. Stop that node first, or name"
                    + " another backup destination for this one");
        }
        // A folder that was copied to another disk cannot be told from a copy whose original is merely stopped.
        if (!isHeir) {
            throw refused("was last written from another copy of this store, at " + Micros.instant(last.written())
                    + ", and may hold changes that this one lacks. If this copy replaces that one, run ./kontor"
                    + " use-as production; otherwise name another backup destination");
        }
    }

    /** Returns whether the writer of a head replaces it in time. Also returns true once {@code closing} is counted down. */
    static boolean isAlive(Head last, Catalog catalog, InstantSource clock, CountDownLatch closing)
            throws InterruptedException {
        if (last.closed()) {
            return false;
        }
        long silent = Math.clamp(Micros.now(clock) - last.written(), 0, last.silence());
        long deadline = System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(last.silence() - silent);
        while (System.nanoTime() - deadline < 0) {
            if (closing.await(WATCH_MILLIS, TimeUnit.MILLISECONDS) || hasMovedOn(last, catalog)) {
                return true;
            }
        }
        // The head may look old only because this thread has stood still since it read it.
        return hasMovedOn(last, catalog);
    }

    private static boolean hasMovedOn(Head last, Catalog catalog) {
        return catalog.intact(Catalog.headName(last.timeline().number()))
                .filter(head -> head.writer().number() >= last.writer().number() && !head.equals(last))
                .isPresent();
    }

    private Head newTimeline(Head.Writer writer, @Nullable Head last, boolean isRestored) {
        var tip = recorder.spool.tip();
        long id = new SecureRandom().nextLong();
        long previous = last == null ? 0 : last.timeline().number();
        return new Head(
                new Head.Timeline(writer.number(), id, recorder.mark().store(), tip.time(), previous, isRestored),
                writer,
                new Head.End(tip.position(), tip.session(), Piece.seed(Long.toString(id)), tip.time()),
                new Head.Retained(
                        List.of(),
                        last == null ? writer.number() : last.retained().floor()),
                tip.time(),
                false);
    }

    private long now() {
        return Micros.now(recorder.clock);
    }

    private KontorException refused(String problem) {
        return new KontorException(
                Code.BACKUP_OF_ANOTHER, "backup.to = " + catalog.place().address() + " " + problem);
    }
}
