package kontor.node.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cut.Archives;
import kontor.store.journal.JournalStore;
import kontor.store.place.Place;
import kontor.store.spi.ContinuousBackup;
import kontor.store.spi.ContinuousBackup.Restored;
import org.jspecify.annotations.Nullable;

/**
 * Reserves in a restored store the invoice numbers of the timelines that a backup has beside its newest state, and finds their later calls:
 * those that earlier restores have abandoned, the other kind of backup of a store that was moved, and all of them beside a snapshot. Each is
 * built in a working folder, one after another.
 */
final class OtherTimelines {
    private final Place place;
    private final Path folder;
    private final RestoreProgress progress;
    private final ArchivedStores archived;
    private final JournalStore restored;
    private final Consumer<JournalStore> listCalls;
    private final List<String> remarks = new ArrayList<>();
    private final Set<Instant> readArchives = new HashSet<>();
    /** The last archive before each of these times ends a timeline. */
    private final Deque<Instant> ends = new ArrayDeque<>();

    OtherTimelines(
            NodeConfig config,
            Place place,
            Path work,
            RestoreProgress progress,
            JournalStore restored,
            Consumer<JournalStore> listCalls) {
        this.listCalls = listCalls;
        this.place = place;
        this.folder = work.resolve("other");
        this.progress = progress;
        this.archived = new ArchivedStores(config, new Archives(place), work, progress);
        this.restored = restored;
    }

    /** For a store from the continuous backup, whose newest state is read elsewhere. Returns the lines to print. */
    List<String> besideContinuous(Instant moment) throws IOException {
        readContinuous();
        readArchivesAfter(moment);
        return remarks;
    }

    /**
     * For a store from an archive. Returns the lines to print.
     *
     * @param newest the store of the newest archive, which is read elsewhere; null if that is the restored one, or damaged
     */
    List<String> besideArchive(Instant moment, @Nullable JournalStore newest) throws IOException {
        var last = archived.archives().lastUpTo(null).orElse(moment);
        readArchives.addAll(List.of(moment, last));
        noteRestores(restored);
        if (newest != null) {
            noteRestores(newest);
        } else if (last.isAfter(moment)) {
            ends.add(last.minusNanos(1));
        }
        readArchives();
        readContinuousAfter(moment);
        return remarks;
    }

    /** For a store from a snapshot, whose node also has a backup destination. Returns the lines to print. */
    List<String> besideSnapshot(Instant moment) throws IOException {
        readContinuousAfter(moment);
        readArchivesAfter(moment);
        return remarks;
    }

    private void readContinuousAfter(Instant moment) throws IOException {
        if (continuous().lastUpTo(place, null).filter(moment::isBefore).isPresent()) {
            read("the continuous backup", () -> open(continuous().salvage(place, folder, progress::update)));
            readContinuous();
        }
    }

    private void readArchivesAfter(Instant moment) throws IOException {
        archived.archives().lastUpTo(null).filter(moment::isBefore).ifPresent(ends::add);
        readArchives();
    }

    private static ContinuousBackup continuous() {
        return ArchivedStores.scratchStore().continuousBackup().orElseThrow();
    }

    private void readContinuous() throws IOException {
        for (var end : continuous().abandonedAt(place)) {
            progress.done("reading the timeline that was abandoned at " + end);
            read(
                    "the timeline that was abandoned at " + end,
                    () -> open(continuous().restore(place, folder, end, progress::update)));
        }
    }

    private JournalStore open(Restored built) {
        return ArchivedStores.open(ArchivedStores.scratchStore(), folder, built.shards());
    }

    private void readArchives() throws IOException {
        var archives = archived.archives();
        while (!ends.isEmpty()) {
            var moment = archives.lastUpTo(ends.remove()).orElse(null);
            if (moment != null
                    && readArchives.add(moment)
                    && !read("the archive of " + moment, () -> archived.scratchCopy(archives.choose(moment), folder))) {
                ends.add(moment.minusNanos(1));
            }
        }
    }

    private void noteRestores(JournalStore state) {
        Timelines.of(state.plain()).restores().forEach(restore -> ends.add(restore.at()));
    }

    @FunctionalInterface
    private interface State {
        JournalStore build() throws IOException;
    }

    // Returns false if the state is damaged, which must not prevent the restore of another.
    private boolean read(String title, State state) throws IOException {
        try (var other = state.build()) {
            if (Timelines.findStore(other.plain()).equals(Timelines.findStore(restored.plain()))) {
                remarks.addAll(new InvoiceNumbers(restored).reserveThoseOf(other));
                listCalls.accept(other);
                noteRestores(other);
            }
            return true;
        } catch (KontorException e) {
            if (Code.PLACE_AWAY.is(e.code())) {
                throw e;
            }
            remarks.add(
                    "The calls and invoice numbers of " + title + " are not known, because it cannot be read: " + e);
            return false;
        } finally {
            Folders.delete(folder);
        }
    }
}
