package kontor.node.move;

import static kontor.kernel.port.Futures.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.archive.Bookmark;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemSink;
import kontor.kernel.model.NounModel;
import kontor.node.Businesses;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import kontor.node.release.DeployedModel;
import kontor.node.restore.Timelines;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.archive.StoreArchive;
import kontor.store.archive.StoreFiller;
import kontor.store.journal.JournalStore;
import kontor.store.personal.StoredNouns;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills an empty store from items. No node starts on it before {@link #allowStart}. All calls block. */
public final class Filling implements ItemSink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Filling.class);

    /** The estimated bytes of the items that are put at once. */
    private static final long BATCH = 4L << 20;

    private final JournalStore store;
    private final List<Path> businesses;
    private final Consumer<String> notes;
    private final StoreFiller filler;
    private final List<Item> batch = new ArrayList<>();
    private long bytes;
    private Mark mark;
    private Bookmark reached;
    private @Nullable Path scratch;

    Filling(JournalStore store, int shards, List<Path> businesses, Mark mark, Consumer<String> notes) {
        this.store = store;
        this.businesses = businesses;
        this.notes = notes;
        this.mark = mark;
        this.reached = mark.reached();
        this.filler = new StoreFiller(store, shards, this::declared, this::earlierMoves);
    }

    /** Begins to fill a store from an archive. Refused like {@link #requireEmpty}. */
    public static Filling of(NodeConfig config, JournalStore store, int shards) {
        requireEmpty(
                store,
                config.store().shared() ? config.store().place() : config.data().toString());
        var mark =
                Mark.next(store.plain(), Mark.State.FILLING, null, "a backup").write(store.plain());
        return new Filling(store, shards, config.businesses(), mark, LOG::warn);
    }

    /** Refuses (KON-3752) a store that has anything but tables without rows, or the part of an earlier filling. */
    public static void requireEmpty(JournalStore store, String place) {
        if (!isEmpty(store)) {
            throw new KontorException(
                    Code.TARGET_NOT_EMPTY,
                    place + " is not empty"
                            + Mark.of(store.plain())
                                    .filter(Mark::isUnfinished)
                                    .map(mark -> ": it was partly filled from " + mark.other() + " at " + mark.at())
                                    .orElse("")
                            + ". Name a new folder or database, or delete this one");
        }
    }

    static boolean isEmpty(JournalStore store) {
        try {
            // The slots of one shard will do, because a shard with slots has written a record.
            StoreArchive.of(store, 1).walk(item -> {
                if (!(item instanceof Item.Table)) {
                    throw new KontorException(Code.TARGET_NOT_EMPTY, "an item");
                }
            });
            return await(store.shards()).isEmpty();
        } catch (KontorException e) {
            if (Code.TARGET_NOT_EMPTY.is(e.code())) {
                return false;
            }
            throw e;
        }
    }

    /** Puts an item, with the next batch. */
    public void put(Item item) {
        batch.add(item);
        bytes += item.bytes();
        if (bytes >= BATCH) {
            flush();
        }
    }

    @Override
    public void add(Item item) {
        put(item);
    }

    @Override
    public void reached(Bookmark place) {
        reached = place;
    }

    /** Puts the items that wait for their batch. */
    void flush() {
        filler.put(batch);
        batch.clear();
        bytes = 0;
        if (!reached.equals(mark.reached())) {
            mark = mark.reaching(reached).write(store.plain());
        }
    }

    // Without them the rows get untyped columns, which the first node replaces.
    private Collection<NounModel> declared() {
        try {
            if (scratch == null) {
                scratch = Files.createTempDirectory("kontor-release");
            }
            return StoredNouns.of(DeployedModel.of(store, scratch, () -> Businesses.load(businesses)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (KontorException e) {
            if (!DeployedModel.cannotBeLoaded(e)) {
                throw e;
            }
            notes.accept("the businesses could not be loaded (" + e + "). All data is copied, and the first node"
                    + " rebuilds the rows from their histories; in production run ./kontor schema before it");
            return List.of();
        }
    }

    // It is recorded, because the timeline counts this move too once it is finished.
    int earlierMoves() {
        var known = mark.moves();
        if (known == null) {
            known = Timelines.of(store.plain()).moves();
            mark = mark.after(known).write(store.plain());
        }
        return known;
    }

    Mark mark() {
        return mark;
    }

    void compared() {
        mark = mark.in(Mark.State.COMPARED).write(store.plain());
    }

    /** Puts the last items, and records in the timeline that the positions of the log have changed. */
    public void finish() {
        flush();
        filler.finish();
        Timelines.recordMove(store, earlierMoves(), Instant.now());
    }

    /** Lets nodes start on the store. */
    public void allowStart() {
        mark = mark.in(Mark.State.FILLED).write(store.plain());
    }

    /** Deletes the copies of the release's jars. The store stays open. */
    @Override
    public void close() {
        try {
            if (scratch != null) {
                Folders.delete(scratch);
            }
        } catch (IOException e) {
            LOG.debug("{} could not be deleted", scratch, e);
        }
    }
}
