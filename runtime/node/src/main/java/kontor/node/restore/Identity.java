package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Wire;
import kontor.node.internal.Journals;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;

/**
 * Tells a store from its copies, which have the same rows. It is kept in the store's journal, and all calls block.
 *
 * @param owner the name under which the store claims storage. Each copy takes a new one as soon as it is recognized or declared
 * @param database the {@link JournalStore#databaseIds} that the store had when it was last used; empty if they are not known
 * @param staging whether the store is a staging system, which makes no external calls unless they are allowed
 */
public record Identity(String owner, Role role, List<String> database, boolean staging) {
    /** The identity of a store that has never been copied. It is not random, so a failover that loses its record changes nothing. */
    public static final Identity FIRST = new Identity("first", Role.ORIGINAL, List.of(), false);

    private static final String NAME = "kontor|identity";
    private static final int PAGE = 100;

    /** What a store may do with storage that another copy of it has claimed. */
    public enum Role {
        /** It expects to own its storage, and becomes a copy if another has taken it over. */
        ORIGINAL,
        /** It replaces the original, as after a restore, and takes over the storage once the original has stopped. */
        SUCCESSOR,
        /** It never takes storage over. */
        COPY
    }

    private record Entry(long number, Identity identity) {}

    /** Returns the identity of a store, or empty if no node of this version has run on it. */
    public static Optional<Identity> find(PlainJournal journal) {
        return last(journal).map(Entry::identity);
    }

    /** Returns the identity of a store. */
    public static Identity of(PlainJournal journal) {
        return find(journal).orElse(FIRST);
    }

    // On Cassandra a very late write can lower the highest number, so the entries after it are read, too.
    private static Optional<Entry> last(PlainJournal journal) {
        var entries = await(journal.read(NAME, Math.max(1, await(journal.highest(NAME))), Long.MAX_VALUE, PAGE));
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of(new Entry(
                        entries.getLast().sequence(),
                        Wire.read(entries.getLast().payload().bytes(), Identity.class)));
    }

    /** Changes the identity, also if other nodes do so at the same time, and returns the result. */
    public static Identity change(PlainJournal journal, UnaryOperator<Identity> change) {
        while (true) {
            var last = last(journal).orElse(new Entry(0, FIRST));
            var next = change.apply(last.identity());
            if ((last.number() > 0 && next.equals(last.identity()))
                    || Journals.tryAppend(journal, NAME, last.number() + 1, Wire.write(next, Identity.class))) {
                return next;
            }
        }
    }

    /** Records that a store replaces the one from which it was restored. */
    public static void succeed(JournalStore store) {
        change(store.plain(), before -> before.renewed(Role.SUCCESSOR).in(store.databaseIds()));
    }

    /** Whether the store is in another database than the one in which it was last used. */
    public boolean isElsewhere(List<String> now) {
        return !database.isEmpty() && !now.isEmpty() && Collections.disjoint(database, now);
    }

    /** Returns an identity that owns nothing yet. */
    public Identity renewed(Role next) {
        return new Identity(UUID.randomUUID().toString(), next, database, staging);
    }

    /** Returns this identity in another role. */
    public Identity as(Role next) {
        return new Identity(owner, next, database, staging);
    }

    /** Returns this identity in another database. */
    public Identity in(List<String> ids) {
        return new Identity(owner, role, ids, staging);
    }

    /** Returns this identity as that of a staging system, or of a production system. */
    public Identity withStaging(boolean isStaging) {
        return new Identity(owner, role, database, isStaging);
    }
}
