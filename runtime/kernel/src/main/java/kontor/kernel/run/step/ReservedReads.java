package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.TransactionLink;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.TransactionMove;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import org.jspecify.annotations.Nullable;

/**
 * Queues a run at the entities of a write that has met a conflict. Its next attempt reserves them before it reads again, and commits its write in
 * that transaction, so each contender repeats its work once. Any other record of the run ends the reservations. They only ensure progress: the
 * write still carries what the run expects.
 */
public final class ReservedReads {
    private static final String CONTENDED = "contended";

    /** How many of a reserved entity's latest writes are followed to the other entities of their transactions. */
    private static final int AWAITED_EVENTS = 2;

    /** After this time, a change of a transaction that the store lacks has been purged. */
    private static final Duration LONGEST_COMMIT = Duration.ofMinutes(5);

    /** The reads that take a reserved entity from its reservation, or read no entity. */
    private static final Set<StepKind> WITHOUT_STORE = Set.of(
            StepKind.GET, StepKind.FIND, StepKind.VERSIONED, StepKind.CLOCK, StepKind.CALENDAR, StepKind.SETTING);

    private final Ticket ticket;
    private final RunHost host;
    private final Steps steps;
    private final Map<EntityKey, EntityAnswer.Done> held = new LinkedHashMap<>();
    private final @Nullable StepRecord note;
    private boolean hasQueued;
    private String transaction = "";
    private int firstStep;
    private int records;
    private Set<EntityKey> handedOver = Set.of();
    private int handedOverAt;

    public ReservedReads(Ticket ticket, RunHost host, Steps steps) {
        this.ticket = ticket;
        this.host = host;
        this.steps = steps;
        this.note = noteIn(ticket.steps());
        if (note != null) {
            steps.repeatsFrom(note.index());
        }
    }

    private static @Nullable StepRecord noteIn(List<StepRecord> steps) {
        for (var step : steps.reversed()) {
            if (StepKind.DISCARDED.is(step) && step.request().has(CONTENDED)) {
                return step;
            }
        }
        return null;
    }

    /** Ends the attempt. The next one reads again, with these entities reserved. */
    IllegalStateException readAgain(Collection<EntityKey> entities) {
        var request = Json.object();
        entities.forEach(one -> request.withArrayProperty(CONTENDED)
                .addArray()
                .add(one.noun().name())
                .add(one.id()));
        return steps.journal().readAgain(request);
    }

    /** Whether this attempt repeats reads after a conflict. */
    boolean isRepetition() {
        return note != null;
    }

    /** Whether this attempt has tried to reserve an entity, which may not exist. */
    boolean hasQueuedAt(EntityKey entity) {
        return note != null && entitiesOf(note).contains(entity);
    }

    /** Precedes each read that is not replayed. */
    public void beforeRead(StepKind kind) {
        if (note != null && !hasQueued && steps.journal().index() >= note.index()) {
            hasQueued = true;
            awaitUpgrade();
            reserve(entitiesOf(note));
        }
        if (isOpen() && !WITHOUT_STORE.contains(kind)) {
            held.forEach((entity, reserved) -> awaitStored(entity, reserved.version()));
        }
    }

    /** Ends the attempt, which is then retried, while the cluster has a node whose entities know no expectations. */
    void awaitUpgrade() {
        if (host.hasNodeWithoutEditions()) {
            steps.journal()
                    .finish(
                            new RunHost.End.Unreachable(
                                    "a write that checks what the run has read waits, because a node of the cluster has an older version of Kontor; it continues when all nodes are upgraded"));
        }
    }

    /** Returns them in the order in which all transactions wait for entities. */
    private List<EntityKey> entitiesOf(StepRecord discarded) {
        return discarded
                .request()
                .path(CONTENDED)
                .valueStream()
                .flatMap(one -> Stream.ofNullable(steps.code().noun(one.get(0).asText()))
                        .map(noun -> new EntityKey(noun, one.get(1).asText())))
                .sorted(Comparator.<EntityKey, String>comparing(
                                one -> steps.newest(one.noun()).firstName())
                        .thenComparing(EntityKey::id))
                .toList();
    }

    private void reserve(List<EntityKey> entities) {
        var journal = steps.journal();
        for (int tries = 1; ; tries++) {
            transaction = newTransaction();
            journal.transact(new TransactionMove.Begin(
                    transaction, entities.stream().map(EntityKey::id).toList()));
            if (entities.stream().allMatch(this::isReservedOrMissing)) {
                firstStep = journal.index();
                records = journal.records();
                return;
            }
            journal.transact(new TransactionMove.Abort(
                    held.keySet().stream().map(EntityKey::id).toList()));
            held.clear();
            Contention.pause(host, steps, tries);
        }
    }

    private boolean isReservedOrMissing(EntityKey entity) {
        int step = steps.journal().index();
        var request = new EntityRequest(
                steps.newest(entity.noun()),
                entity.id(),
                new EntityCommand.Prepare(
                        new EntityCommand.Expect(Json.object(), 0),
                        transaction,
                        ticket.run().shard(),
                        true),
                new StepKey(ticket.run().id(), step, ""),
                steps.first(),
                steps.cause(step).partOf(new TransactionLink(null, Map.of())),
                0,
                ticket.run().startedAt(),
                false);
        var answer = host.prepare(List.of(request)).getFirst();
        if (answer instanceof EntityAnswer.Prepared vote) {
            held.put(entity, vote.after());
        }
        return answer instanceof EntityAnswer.Prepared || answer instanceof EntityAnswer.Refused;
    }

    /** An entity may vote before the store has its last write, or the other changes of that write's transaction. */
    void awaitStored(EntityKey entity, long version) {
        var noun = steps.newest(entity.noun()).name();
        awaitVersion(noun, entity.id(), version);
        for (var event : history(noun, entity.id(), Math.max(0, version - AWAITED_EVENTS), AWAITED_EVENTS)) {
            if (event.time().plus(LONGEST_COMMIT).isAfter(host.clock())) {
                awaitRestOfTransaction(event);
            }
        }
    }

    /** The events of a transaction form a ring. */
    private void awaitRestOfTransaction(EntityEvent event) {
        var seen = new HashSet<EntityVersion>();
        var next = nextAfter(event);
        while (next != null && seen.add(next) && host.model().noun(next.noun()) instanceof NounModel noun) {
            awaitVersion(noun.name(), next.id(), next.version());
            var events = history(noun.name(), next.id(), next.version() - 1, 1);
            next = events.isEmpty() ? null : nextAfter(events.getFirst());
        }
    }

    private static @Nullable EntityVersion nextAfter(EntityEvent event) {
        return event.cause() instanceof Cause cause && cause.transaction() instanceof TransactionLink link
                ? link.next()
                : null;
    }

    private List<EntityEvent> history(String noun, String id, long after, int limit) {
        return StoreRefusal.await(host, host.store().history(noun, id, after, limit));
    }

    private void awaitVersion(String noun, String id, long version) {
        for (int tries = 1;
                StoreRefusal.await(host, host.store().entity(noun, id))
                                .orElse(EntityState.NONE)
                                .version()
                        < version;
                tries++) {
            Contention.pause(host, steps, tries);
        }
    }

    String newTransaction() {
        return ticket.run().id() + "." + Long.toHexString(host.nonce());
    }

    /** Whether the run still has reservations. */
    boolean isOpen() {
        return !held.isEmpty() && records == steps.journal().records();
    }

    boolean holds(EntityKey entity) {
        return isOpen() && held.containsKey(entity);
    }

    /** Returns an entity, without its times if it is reserved. */
    EntityState current(NounModel noun, String id) {
        var reserved = isOpen() ? held.get(new EntityKey(noun, id)) : null;
        return reserved == null
                ? steps.current(noun, id)
                : new EntityState(reserved.version(), null, null, false, (ObjectNode) reserved.state(), "");
    }

    /** Returns the version that a step has read under a reservation; zero if it has read without one. */
    long versionAt(EntityKey entity, int step) {
        return holds(entity) && step >= firstStep
                ? Objects.requireNonNull(held.get(entity)).version()
                : 0;
    }

    /** Whether a step has read while an entity was reserved, and the reservation has lasted until the current write took it over. */
    boolean hasProtected(EntityKey entity, int step) {
        return handedOver.contains(entity)
                && step >= firstStep
                && handedOverAt == steps.journal().index();
    }

    /** An open transaction, and the ids of the entities that it has reserved. */
    record Handover(String transaction, List<String> ids) {}

    /** Notes that the write has given up the reservations that it took over. */
    void aborted() {
        handedOver = Set.of();
    }

    /** Hands the reservations to a write, which ends them. Returns null if there are none. */
    @Nullable
    Handover handOver() {
        var open = isOpen()
                ? new Handover(
                        transaction, held.keySet().stream().map(EntityKey::id).toList())
                : null;
        handedOver = open == null ? Set.of() : Set.copyOf(held.keySet());
        handedOverAt = steps.journal().index();
        held.clear();
        return open;
    }
}
