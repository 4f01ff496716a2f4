package kontor.store.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.store.journal.PlainJournal.Entry;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.PersistentRepr$;

/** Reads the events of a persistence id, for recoveries and for queries. */
final class StoredEvents {
    /** The maximum number of events or ids in one read. */
    static final int PAGE = 500;

    private final StoreExtension extension;
    private final Packing packing;

    StoredEvents(ActorSystem system) {
        this.extension = StoreExtension.get(system);
        this.packing = new Packing(system);
    }

    /** Returns the next events in order; both bounds are inclusive. A page of large events is short, so only an empty one is the end. */
    CompletionStage<List<PersistentRepr>> page(String actor, long from, long to, long max) {
        long first = Math.max(1, from);
        if (first > to || max <= 0) {
            return CompletableFuture.completedStage(List.of());
        }
        int limit = (int) Math.min(PAGE, Math.min(max, to - first + 1));
        return switch (Pid.parse(actor)) {
            case Pid.Entity(var noun, var id) ->
                extension
                        .store()
                        .history(noun, id, first - 1, limit)
                        .thenApply(page -> withoutGap(
                                actor,
                                first,
                                page.stream()
                                        .filter(event -> event.version() <= to)
                                        .toList()));
            // A shard has rows, and no events.
            case Pid.Front _ -> CompletableFuture.completedStage(List.of());
            case Pid.Plain _ ->
                extension
                        .store()
                        .plain()
                        .read(PlainActors.name(actor), first, to, limit)
                        .thenApply(page -> page.stream().map(this::repr).toList());
        };
    }

    /** Returns the last sequence number, or 0 if there is none. */
    CompletionStage<Long> highest(String actor) {
        var store = extension.store();
        return switch (Pid.parse(actor)) {
            case Pid.Entity(var noun, var id) ->
                store.entity(noun, id)
                        .thenApply(found -> found.orElse(EntityState.NONE).version());
            case Pid.Front(var shard) -> store.sequence(shard);
            case Pid.Plain _ -> store.plain().highest(PlainActors.name(actor));
        };
    }

    // Cassandra's tables follow the log. A reader that went past an event that is not there yet would never get it.
    private static List<PersistentRepr> withoutGap(String actor, long first, List<EntityEvent> page) {
        var events = new ArrayList<PersistentRepr>();
        for (var event : page) {
            if (!Tombstone.follows(
                    events.isEmpty() ? first - 1 : events.getLast().sequenceNr(), event)) {
                break;
            }
            events.add(repr(event, event.version(), actor, "", "")
                    .withTimestamp(event.time().toEpochMilli()));
        }
        return events;
    }

    private PersistentRepr repr(Entry entry) {
        var repr = repr(
                        packing.unpack(entry.payload()),
                        entry.sequence(),
                        entry.actor(),
                        entry.manifest(),
                        entry.writer())
                .withTimestamp(entry.time());
        return entry.meta() == null ? repr : repr.withMetadata(packing.unpack(entry.meta()));
    }

    private static PersistentRepr repr(Object payload, long sequence, String actor, String manifest, String writer) {
        return PersistentRepr$.MODULE$.apply(payload, sequence, actor, manifest, false, ActorRef.noSender(), writer);
    }
}
