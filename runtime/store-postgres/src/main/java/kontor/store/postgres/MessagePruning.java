package kontor.store.postgres;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.OldMessages;
import kontor.kernel.backend.Pruning;
import kontor.kernel.port.PrunePlan;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Scans the old messages of one type after another, in the index of their times. Several nodes may prune at once. */
final class MessagePruning implements OldMessages<Long> {
    private record Old(long position, BigDecimal accepted, String id, String source) {}

    private final Reads reads;
    private final Epochs epochs;
    private final PrunePlan plan;
    private @Nullable ArrayDeque<String> types;
    private @Nullable Old last;

    MessagePruning(Reads reads, Epochs epochs, PrunePlan plan) {
        this.reads = reads;
        this.epochs = epochs;
        this.plan = plan;
    }

    @Override
    public CompletionStage<OldMessages.Batch<Long>> next(int limit) {
        return reads.snapshot(session -> {
                    if (types == null) {
                        types = new ArrayDeque<>(session.indexed(
                                Sql.of(MessageReads.TYPES + "SELECT type FROM types WHERE type IS NOT NULL"),
                                row -> Session.text(row, 1)));
                    }
                    var found = types.isEmpty() ? List.<Old>of() : old(session, types.getFirst(), limit);
                    var offered = new LinkedHashMap<Long, PrunePlan.Old>();
                    for (var one : found) {
                        offered.put(
                                one.position(),
                                new PrunePlan.Old(
                                        types.getFirst(), one.source(), one.id(), Times.instant(one.accepted())));
                    }
                    last = found.size() < limit ? null : found.getLast();
                    if (last == null) {
                        types.pollFirst();
                    }
                    return offered;
                })
                .thenCompose(plan::approve)
                .thenApply(approved -> new OldMessages.Batch<>(
                        approved, Objects.requireNonNull(types).isEmpty()));
    }

    private List<Old> old(Session session, String type, int limit) throws SQLException {
        var from = Objects.requireNonNullElse(last, new Old(0, Times.of(Instant.MIN), "", ""));
        return session.query(
                "SELECT position, accepted, id, source FROM {schema}.message WHERE type = ? AND (accepted, position) > (?, ?)"
                        + " AND accepted < ? AND NOT pending ORDER BY accepted, position LIMIT ?",
                row -> new Old(row.getLong(1), row.getBigDecimal(2), Session.text(row, 3), Session.text(row, 4)),
                type,
                from.accepted(),
                from.position(),
                Times.of(plan.cutoff(type)),
                limit);
    }

    @Override
    public CompletionStage<Long> delete(List<Long> candidates) {
        return Database.async(() -> {
            try {
                return reads.database().transaction(session -> delete(session, candidates));
            } catch (KontorException e) {
                if (!Code.FENCED.is(e.code())) {
                    throw e;
                }
                // The nodes that have the shards will prune the rest.
                types = new ArrayDeque<>();
                return 0L;
            }
        });
    }

    // It waits for no lock: a message with a run that is being written stays, and a writer that comes later misses its
    // run.
    private long delete(Session session, List<Long> candidates) throws SQLException {
        Writers.beginUpkeep(session);
        // Other indexes hold the position too, and look as cheap as the primary key while the table is believed empty.
        var messages = session.byKey(
                Sql.of(
                        "SELECT position, runs FROM {schema}.message WHERE position",
                        anyOf(candidates),
                        " ORDER BY position FOR UPDATE SKIP LOCKED"),
                row -> Map.entry(row.getLong(1), MessageReads.runIds(row, 2)));
        var ends = session.byKey(
                Sql.of(
                        "SELECT id, " + PackedBodies.EITHER + ", NULL FROM {schema}.run WHERE due IS NULL AND id",
                        Session.anyOf(runsOf(messages)),
                        " FOR UPDATE SKIP LOCKED"),
                row -> Map.entry(Session.text(row, 1), new Pruning.RunEnd(PackedBodies.run(row, 2))));
        messages.values()
                .removeIf(runs -> !ends.keySet().containsAll(runs)
                        || !Pruning.allows(false, runs.stream().map(ends::get).toList(), plan.before()));
        var runs = Session.anyOf(runsOf(messages));
        session.update(Sql.of(
                "DELETE FROM {schema}.message WHERE ctid = ANY(ARRAY(SELECT ctid FROM {schema}.message WHERE position",
                anyOf(messages.keySet()),
                " ORDER BY position)); DELETE FROM {schema}.step WHERE run",
                runs,
                "; DELETE FROM {schema}.run WHERE id",
                runs));
        // A backup only hears of the nodes that own shards, and would copy a run without its steps.
        epochs.requireAny(session);
        return messages.size();
    }

    private static List<String> runsOf(Map<Long, List<String>> messages) {
        return messages.values().stream().flatMap(List::stream).toList();
    }

    private static Sql anyOf(Collection<Long> positions) {
        return Sql.of(
                " = ANY(",
                Sql.value(positions.stream().mapToLong(Long::longValue).toArray()),
                ")");
    }
}
