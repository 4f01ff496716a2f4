package kontor.node.restore;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;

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

    private static final Identity UNRECORDED = new Identity("", Role.ORIGINAL, List.of(), false);

    /** What a store may do with storage that another copy of it has claimed. */
    public enum Role {
        /** It expects to own its storage, and becomes a copy if another has taken it over. */
        ORIGINAL,
        /** It replaces the original, as after a restore, and takes over the storage once the original has stopped. */
        SUCCESSOR,
        /** It never takes storage over. */
        COPY
    }

    /** Returns the identity of a store, or empty if no node of this version has run on it. */
    public static Optional<Identity> find(PlainJournal journal) {
        return Optional.of(document(journal).read()).filter(identity -> !identity.equals(UNRECORDED));
    }

    /** Returns the identity of a store. */
    public static Identity of(PlainJournal journal) {
        return find(journal).orElse(FIRST);
    }

    /** Changes the identity, also if other nodes do so at the same time, and returns the result. */
    public static Identity change(PlainJournal journal, UnaryOperator<Identity> change) {
        document(journal).update(before -> change.apply(before.equals(UNRECORDED) ? FIRST : before));
        return of(journal);
    }

    private static JournalDocument<Identity> document(PlainJournal journal) {
        return new JournalDocument<>(journal, JournalName.IDENTITY.text(), Identity.class, UNRECORDED);
    }

    /** Records that a store replaces the one from which it was restored. A staging system replaces nothing. */
    public static void succeed(JournalStore store) {
        change(
                store.plain(),
                before -> (before.staging ? before : before.renewed(Role.SUCCESSOR)).in(store.databaseIds()));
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
