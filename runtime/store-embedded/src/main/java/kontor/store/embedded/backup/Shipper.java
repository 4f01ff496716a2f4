package kontor.store.embedded.backup;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import kontor.store.spi.Mirror;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves changes from the spool to the place: a piece, and then the head that names it. One thread calls {@link #ship}. */
final class Shipper {
    private static final Logger LOG = LoggerFactory.getLogger(Shipper.class);
    private static final int PIECE_BYTES = 8 << 20;
    /** A round that begins this much before the heartbeat is due writes it. */
    private static final long EARLY = Micros.SECOND / 2;

    private final Recorder recorder;
    private final Catalog catalog;
    private final SpoolReader reader;
    private final Ownership ownership;
    private final BackupHealth health;
    private final AtomicReference<@Nullable Wish> wish = new AtomicReference<>();
    private volatile @Nullable Head head;
    /** A shipment that may have arrived. It is repeated byte for byte, so that a late arrival changes nothing. */
    private @Nullable Shipment pending;

    private record Shipment(@Nullable Piece piece, Head head, boolean isAll) {}

    private record Wish(Head.Timeline timeline, Head.Retained retained) {}

    Shipper(Recorder recorder, Catalog catalog, BackupHealth health, CountDownLatch closing) {
        this.recorder = recorder;
        this.catalog = catalog;
        this.health = health;
        this.reader = new SpoolReader(recorder.spool);
        this.ownership = new Ownership(recorder, catalog, reader, closing);
    }

    /** Returns the head that the place has, or null while this node holds no claim. */
    @Nullable
    Head head() {
        return head;
    }

    /** Asks for the next head of a timeline to list what is retained. */
    void retain(Head.Timeline timeline, Head.Retained retained) {
        wish.set(new Wish(timeline, retained));
    }

    /** Returns what a timeline's next head will list. */
    Head.Retained retained(Head last) {
        var wished = wish.get();
        return wished != null && wished.timeline().equals(last.timeline()) ? wished.retained() : last.retained();
    }

    /** Ships one piece, or only the head if that is due. Returns false if more can be shipped at once. */
    boolean ship(boolean isLast) throws IOException, InterruptedException {
        var last = head;
        if (last == null) {
            last = claim();
        } else if (pending == null && !isLast && !isDue(last)) {
            return true;
        } else if (!stillOwns(last)) {
            return giveUp("its head was changed by someone else");
        }
        var shipment = pending == null ? next(last, isLast) : pending;
        if (shipment == null) {
            return giveUp("the spool has lost changes that were not shipped");
        }
        var isRepeated = pending != null;
        pending = shipment;
        send(shipment);
        pending = null;
        head = shipment.head();
        recorder.spool.discardThrough(shipment.head().end().position());
        if (shipment.head().hasBase()) {
            recorder.spool.secured(shipment.head().end());
        }
        return shipment.isAll() && !isRepeated;
    }

    private Head claim() throws IOException, InterruptedException {
        var claimed = ownership.claim(health::answered);
        LOG.info(
                "the backup in {} {} timeline {}",
                catalog.place().address(),
                claimed.timeline().number() == claimed.writer().number() ? "begins" : "continues",
                claimed.timeline().number());
        // The place may have been emptied or replaced since the last claim.
        recorder.target.mirrors().forEach(Mirror::doubt);
        head = claimed;
        return claimed;
    }

    private boolean giveUp(String reason) {
        LOG.warn("the backup in {} cannot be continued: {}", catalog.place().address(), reason);
        recorder.spool.unsecured();
        head = null;
        pending = null;
        return true;
    }

    private boolean isDue(Head last) {
        var tip = recorder.spool.tip();
        return tip.position() > last.end().position()
                || !retained(last).equals(last.retained())
                || Math.abs(tip.time() - last.written()) > heartbeat() - EARLY;
    }

    private long heartbeat() {
        return TimeUnit.MICROSECONDS.convert(recorder.plan.heartbeat());
    }

    private boolean stillOwns(Head last) {
        if (catalog.isSucceeded(last.writer())) {
            return false;
        }
        var sent = pending == null ? last : pending.head();
        return catalog.intact(Catalog.headName(last.timeline().number()))
                .filter(found -> found.equals(last) || found.equals(sent))
                .isPresent();
    }

    /** Returns null if the spool lacks the next change. */
    private @Nullable Shipment next(Head last, boolean isLast) throws IOException {
        var tip = recorder.spool.tip();
        var end = last.end();
        Piece piece = null;
        if (tip.position() > end.position()) {
            var batch = reader.after(end, tip.position(), PIECE_BYTES);
            if (batch == null) {
                return null;
            }
            var change = batch.last();
            piece = Piece.of(last.timeline().id(), end.position() + 1, change.position(), end.chain(), batch.content());
            end = new Head.End(change.position(), change.session(), piece.hash(), change.time());
        }
        var isAll = end.position() == tip.position();
        if (isAll) {
            end = new Head.End(end.position(), end.session(), end.chain(), tip.time());
        }
        return new Shipment(
                piece,
                last.with(end, retained(last), tip.time(), isLast && isAll).beating(heartbeat()),
                isAll);
    }

    private void send(Shipment shipment) {
        recorder.target.before().run();
        var next = shipment.head();
        var piece = shipment.piece();
        if (piece != null) {
            long writer = next.writer().number();
            var name = Catalog.logName(next.timeline().number(), piece.first(), piece.last(), writer, 0);
            catalog.place().put(name, piece.bytes());
            recorder.sizes.sent(name, piece.bytes().length);
            health.sent(piece.bytes().length);
        }
        catalog.put(next);
    }
}
