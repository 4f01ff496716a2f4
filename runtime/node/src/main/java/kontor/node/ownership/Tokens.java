package kontor.node.ownership;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import kontor.node.ownership.Marker.Token;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Snapshot;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;
import org.jspecify.annotations.Nullable;

/**
 * The recent tokens of one storage, as a ring of snapshots that are overwritten. Unlike journal entries they need no deletion, and do not
 * make a cluster backup read them again. All calls block.
 */
record Tokens(PlainJournal journal, String name) {
    private static final int LATEST = 0;
    private static final int SLOTS = 16;

    /** The newest token's value, and when it was made. */
    record Latest(String value, Instant at) {}

    /** Returns the tokens of a kind of storage, or of one address. */
    static Tokens of(PlainJournal journal, String storage) {
        return new Tokens(journal, JournalName.STORAGE_OWNER.of(storage));
    }

    /** Stores a new token. It keeps the one that the storage has now, since the new marker may never arrive there. */
    Token next(@Nullable Token current, Instant now) {
        int after = current == null ? 0 : current.slot();
        int slot = 1 + (after + ThreadLocalRandom.current().nextInt(SLOTS - 1)) % SLOTS;
        var token = new Token(name, slot, UUID.randomUUID().toString());
        for (int sequence : new int[] {slot, LATEST}) {
            await(journal.save(new Snapshot(
                    name,
                    sequence,
                    now.toEpochMilli(),
                    Journals.packed(token.value().getBytes(US_ASCII)),
                    null)));
        }
        return token;
    }

    /** Whether a node has written this token to this database. */
    boolean has(Token token) {
        return load(token.journal(), token.slot())
                .filter(found -> found.value().equals(token.value()))
                .isPresent();
    }

    Optional<Latest> latest() {
        return load(name, LATEST);
    }

    /** Returns how often a starting node has found a storage without a marker. */
    long claims() {
        return await(journal.highest(name));
    }

    /** Returns false if another node is about to write the first marker of a storage at the same moment. */
    boolean tryToBeFirst(long claimsSeen) {
        return Journals.tryAppend(journal, name, claimsSeen + 1, name.getBytes(US_ASCII));
    }

    private Optional<Latest> load(String snapshots, int slot) {
        return await(journal.load(snapshots, new Bounds(slot, slot, 0, Long.MAX_VALUE)))
                .map(found ->
                        new Latest(new String(found.payload().bytes(), US_ASCII), Instant.ofEpochMilli(found.time())));
    }
}
