package kontor.store.postgres;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.backend.Slot;
import kontor.kernel.port.Write;
import kontor.kernel.rows.RowWrite;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the writes of a batch read, with the effect of those before them. A trusting batch reads only the rows whose content it
 * needs: it assumes that each write fits the store, which the statements of {@link Changes} then check.
 */
final class Known {
    /** An entity of the table with a number. */
    record Entity(int noun, String id) {}

    final Lookup<Entity, Long> versions = new Lookup<>(this::versions);
    /** Whether messages are pending. */
    final Lookup<MessageReads.Identity, Boolean> messages;

    final Lookup<String, Boolean> runExists;
    final Lookup<String, RunRecord> runs;
    final Lookup<RunReads.Step, StepRecord> steps = new Lookup<>(this::stepsWithRuns);
    final Lookup<SlotKey, Slot> slots;
    /** The runs that were assumed to exist. */
    final Set<String> assumedRuns = new HashSet<>();

    private final Session session;
    private final Catalog nouns;
    private final Map<Integer, NounTable> tables = new HashMap<>();

    Known(Session session, Catalog nouns) {
        this.session = session;
        this.nouns = nouns;
        messages = new Lookup<>(keys -> MessageReads.pending(session, keys));
        runExists = new Lookup<>(ids -> RunReads.existing(session, ids));
        runs = new Lookup<>(ids -> RunReads.byId(session, ids));
        slots = new Lookup<>(keys -> SlotKey.read(session, keys));
    }

    /** Returns a noun's table, which stays the same for the batch even if a release is adopted meanwhile. */
    NounTable table(String noun) {
        var table = nouns.get(noun);
        return tables.computeIfAbsent(table.number(), _ -> table);
    }

    /** Notes the rows that a write will ask for. */
    void expect(int shard, Write write, boolean trusting) {
        // The items of an archive may be there or not.
        boolean trusted = trusting && !(write instanceof RowWrite);
        for (var stored : Write.entitiesOf(write)) {
            var entity = new Entity(table(stored.noun()).number(), stored.id());
            expect(versions, entity, stored.before().version(), trusted);
            stored.caused()
                    .forEach(caused -> expect(messages, MessageReads.Identity.of(caused.message()), null, trusted));
        }
        var events = switch (write) {
            case ShardRecord record -> record.events();
            case RowWrite own -> own.reads();
            default -> List.<ShardEvent>of();
        };
        events.forEach(event -> expect(shard, event, trusted));
    }

    private void expect(int shard, ShardEvent event, boolean trusted) {
        switch (event) {
            case ShardEvent.Accepted(var message, var started) -> {
                expect(messages, MessageReads.Identity.of(message), null, trusted);
                started.forEach(run -> expect(runExists, run.id(), null, trusted));
            }
            case ShardEvent.Dispatched(var source, var id, var started) -> {
                expect(messages, new MessageReads.Identity(source, id), true, trusted);
                started.forEach(run -> expect(runExists, run.id(), null, trusted));
            }
            case ShardEvent.Moved(var run) -> expectRun(run.id(), trusted);
            case ShardEvent.Stepped stepped -> expectRun(stepped.run(), trusted);
            case ShardEvent.Awaiting wait -> expectRun(wait.run(), trusted);
            case ShardEvent.Answered answered -> {
                expectRun(answered.run(), trusted);
                runs.want(answered.run());
                steps.want(new RunReads.Step(answered.run(), answered.step()));
            }
            case ShardEvent.Cancelling cancelling -> {
                runExists.want(cancelling.run());
                runs.want(cancelling.run());
            }
            case ShardEvent.WaitFiled filed -> slots.want(SlotKey.waiting(shard, filed.run(), filed.step()));
            case ShardEvent.Ticked tick -> slots.want(SlotKey.schedule(shard, tick.rule()));
            case ShardEvent.Scheduled times -> slots.want(SlotKey.schedule(shard, times.rule()));
            default -> {
                // It reads nothing, or is rare.
            }
        }
    }

    private void expectRun(String id, boolean trusted) {
        if (expect(runExists, id, true, trusted)) {
            assumedRuns.add(id);
        }
    }

    private static <K, V> boolean expect(Lookup<K, V> lookup, K key, @Nullable V assumed, boolean trusted) {
        if (!trusted) {
            lookup.want(key);
        }
        return trusted && lookup.assume(key, assumed);
    }

    // The answer to a step also moves its run, so one round trip reads both.
    private Map<RunReads.Step, StepRecord> stepsWithRuns(Set<RunReads.Step> keys) throws SQLException {
        var found = new HashMap<RunReads.Step, StepRecord>();
        RunReads.steps(session, keys).forEach((key, one) -> {
            found.put(key, one.step());
            var _ = runs.assume(key.run(), one.run());
        });
        return found;
    }

    private Map<Entity, Long> versions(Set<Entity> entities) throws SQLException {
        var versions = new HashMap<Entity, Long>();
        for (var table : tables.values()) {
            var ids = entities.stream()
                    .filter(entity -> entity.noun() == table.number())
                    .map(Entity::id)
                    .toList();
            if (!ids.isEmpty()) {
                versions.putAll(session.byId(
                        "SELECT id, _version FROM " + table.relation(),
                        ids,
                        row -> Map.entry(new Entity(table.number(), Session.text(row, 1)), row.getLong(2))));
            }
        }
        return versions;
    }
}
