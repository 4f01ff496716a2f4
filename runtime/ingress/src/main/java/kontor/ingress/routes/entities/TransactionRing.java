package kontor.ingress.routes.entities;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kontor.kernel.Limits;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import org.jspecify.annotations.Nullable;

/**
 * The events of one transaction. Each names the next, so they are found in the histories alone, also after their run has been deleted.
 *
 * @param isClosed whether the links have led back to the first event, so that none is missing
 */
record TransactionRing(String id, List<Member> members, boolean isClosed) {
    /** An entity's event in the transaction. */
    record Member(NounModel noun, String id, EntityEvent event) {
        boolean isOfSameEntity(Member other) {
            return id.equals(other.id) && noun.name().equals(other.noun.name());
        }
    }

    /** Returns the id of the transaction that wrote an event, which is its run and step; null for a single write. */
    static @Nullable String idOf(EntityEvent event) {
        var cause = event.cause();
        return cause == null || cause.transaction() == null ? null : cause.run() + "." + cause.step();
    }

    /** Follows the links from a version of an entity. Returns empty if no transaction has written that version. */
    static Optional<TransactionRing> through(Model model, Queries store, NounModel noun, String id, long version) {
        var first = read(store, noun, id, version);
        var transaction = first == null ? null : idOf(first.event());
        if (first == null || transaction == null) {
            return Optional.empty();
        }
        var members = new ArrayList<>(List.of(first));
        var next = after(first, model, store);
        // A version that the transaction did not get to write may have been written by something else since.
        while (next != null
                && transaction.equals(idOf(next.event()))
                && members.size() < Limits.TRANSACTION
                && members.stream().noneMatch(next::isOfSameEntity)) {
            members.add(next);
            next = after(next, model, store);
        }
        return Optional.of(new TransactionRing(transaction, members, next != null && next.isOfSameEntity(first)));
    }

    /** Returns null if the next event is not written yet, or if the release no longer has its noun. */
    private static @Nullable Member after(Member member, Model model, Queries store) {
        var next = linkOf(member.event());
        var noun = next == null ? null : model.noun(next.noun());
        return next == null || noun == null ? null : read(store, noun, next.id(), next.version());
    }

    private static @Nullable EntityVersion linkOf(EntityEvent event) {
        var link = event.cause() == null ? null : event.cause().transaction();
        return link == null ? null : link.next();
    }

    private static @Nullable Member read(Queries store, NounModel noun, String id, long version) {
        var found = Futures.await(store.history(noun.name(), id, Math.max(0, version - 1), 1));
        return found.isEmpty() || found.getFirst().version() != version ? null : new Member(noun, id, found.getFirst());
    }
}
