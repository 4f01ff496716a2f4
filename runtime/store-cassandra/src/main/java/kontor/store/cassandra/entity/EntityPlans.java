package kontor.store.cassandra.entity;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.Json;
import kontor.kernel.model.Translation;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.CqlChange.Cell;
import org.jspecify.annotations.Nullable;

/**
 * Turns the writes of entities into changes: the row, the event, and the shard's row count. Caches the versions of
 * recently written entities, and the counts of its shard.
 */
public final class EntityPlans {
    /** The number of versions that a shard caches between batches: 65,536 on a node that owns all 128 shards. */
    public static final int MAX_CACHED = 512;

    /** A store's format after the first purge. Versions up to 0.3.0 must refuse it, because a retried step would bring a row back. */
    public static final int FORMAT_WITH_PURGES = 2;

    private static final int CONCURRENCY = 64;

    private final int shard;
    private final Cql cql;
    private final NounTables nouns;
    private final LinkedHashMap<Key, Long> versions = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, Long> counts = new HashMap<>();
    private boolean hasRaisedFormat;

    private record Key(String noun, String id) {}

    public EntityPlans(int shard, Cql cql, NounTables nouns) {
        this.shard = shard;
        this.cql = cql;
        this.nouns = nouns;
    }

    /** Reads the versions and row counts that these writes need and that are not cached. */
    public CompletionStage<Void> prepare(List<Stored> writes) {
        // Evicts only here: planning a batch needs the versions of all its entities.
        while (versions.size() > MAX_CACHED) {
            versions.pollFirstEntry();
        }
        var keys = new LinkedHashSet<Key>();
        var counted = new LinkedHashSet<String>();
        for (var write : writes) {
            var key = new Key(nouns.get(write.noun()).storedName(), write.id());
            // get() marks the entry as recently used, so that it is not evicted next.
            if (versions.get(key) == null) {
                keys.add(key);
            }
            if (!counts.containsKey(key.noun())) {
                counted.add(key.noun());
            }
        }
        return Parallel.each(keys, CONCURRENCY, this::read)
                .thenCompose(_ -> Parallel.each(counted, CONCURRENCY, this::count));
    }

    private CompletionStage<Void> read(Key key) {
        var table = nouns.get(key.noun());
        return cql.first(
                        "SELECT \"" + NounTable.VERSION + "\" FROM " + Cql.quoted(table.relation()) + " WHERE \""
                                + NounTable.SLOT + "\" = ? AND id = ?",
                        NounTable.slot(key.id()),
                        key.id())
                .thenAccept(row -> {
                    long version = row.map(found -> found.getLong(0)).orElse(0L);
                    synchronized (versions) {
                        versions.put(key, version);
                    }
                });
    }

    private CompletionStage<Void> count(String noun) {
        return cql.first("SELECT total FROM k_count WHERE noun = ? AND shard = ?", noun, shard)
                .thenAccept(row -> {
                    synchronized (counts) {
                        counts.put(noun, row.map(found -> found.getLong(0)).orElse(0L));
                    }
                });
    }

    /** Returns the version of an entity that was prepared. */
    public long version(String noun, String id) {
        return Objects.requireNonNull(
                versions.get(new Key(nouns.get(noun).storedName(), id)), "the entity was not prepared");
    }

    /** Returns the changes for a write. The row is omitted if a later write has {@code overwritten} it. */
    public List<CqlChange> plan(Stored stored, boolean overwritten) {
        var table = nouns.get(stored.noun());
        var key = new Key(table.storedName(), stored.id());
        var event = stored.event();
        var changes = new ArrayList<CqlChange>(3);
        if (Tombstone.of(event) == null) {
            // The event's change follows the row's, which leaves a rebuild a free timestamp between two changes of a
            // row.
            if (!overwritten) {
                changes.add(row(table, stored));
            }
            changes.add(EventTable.insert(key.noun(), stored.id(), event));
        } else {
            if (!hasRaisedFormat) {
                hasRaisedFormat = true;
                changes.add(CqlChange.insert(
                        "k_meta",
                        List.of(CqlChange.cell("name", "format")),
                        List.of(CqlChange.cell("value", Integer.toString(FORMAT_WITH_PURGES)))));
            }
            changes.addAll(purge(table, stored));
        }
        int more = (stored.after().exists() ? 1 : 0) - (stored.before().exists() ? 1 : 0);
        if (more != 0) {
            long count = counts.merge(key.noun(), (long) more, Long::sum);
            changes.add(CqlChange.insert(
                    "k_count",
                    List.of(CqlChange.cell("noun", key.noun()), CqlChange.cell("shard", shard)),
                    List.of(CqlChange.cell("total", count))));
        }
        versions.put(key, stored.after().version());
        return changes;
    }

    private static List<CqlChange> purge(NounTable table, Stored stored) {
        var changes = new ArrayList<>(EventTable.deleteUpTo(
                table.storedName(), stored.id(), stored.before().version()));
        changes.add(CqlChange.delete(table.relation(), NounTable.key(stored.id())));
        var after = stored.after();
        if (after.version() > 0) {
            var cells = new ArrayList<>(metadataCells(after, 0));
            cells.add(CqlChange.cell(NounTable.VERSION, after.version()));
            changes.add(CqlChange.insert(table.relation(), NounTable.key(stored.id()), cells));
            changes.add(EventTable.insert(table.storedName(), stored.id(), stored.event()));
            changes.add(EventTable.insert(table.storedName(), stored.id(), EventTable.PURGE_PART, stored.event()));
        }
        return changes;
    }

    private static CqlChange row(NounTable table, Stored stored) {
        var after = stored.after();
        var cells = new ArrayList<Cell>();
        cells.add(CqlChange.cell(NounTable.VERSION, after.version()));
        var key = NounTable.key(stored.id());
        return switch (stored.event().kind()) {
            case CREATED -> {
                cells.addAll(metadataCells(after, after.version()));
                cells.addAll(NounTable.cells(table.fields(), stored.stateIn(table.noun())));
                if (stored.before().version() == 0) {
                    cells.removeIf(cell -> cell.value() == null);
                }
                yield CqlChange.insert(table.relation(), key, cells);
            }
            case UPDATED -> {
                var change =
                        Translation.members(table.noun().shape(), stored.event().change());
                var changed = table.fields().stream()
                        .filter(field -> change.has(field.name()))
                        .toList();
                cells.add(CqlChange.cell(NounTable.UPDATED, text(after.updatedAt())));
                cells.add(CqlChange.cell(NounTable.HASH, after.hash()));
                cells.addAll(NounTable.cells(changed, stored.stateIn(table.noun())));
                yield CqlChange.update(table.relation(), key, cells);
            }
            case DELETED -> {
                cells.add(CqlChange.cell(NounTable.UPDATED, text(after.updatedAt())));
                cells.add(CqlChange.cell(NounTable.HASH, after.hash()));
                cells.add(CqlChange.cell(NounTable.GONE, Json.text(Json.of(after.state()))));
                cells.add(CqlChange.cell(NounTable.CREATED_KEY, null));
                cells.addAll(NounTable.cells(table.fields(), null));
                yield CqlChange.update(table.relation(), key, cells);
            }
        };
    }

    /** Returns the cells of a row other than its version and its fields. */
    public static List<Cell> metadataCells(EntityState entity, long born) {
        var created = entity.createdAt();
        return List.of(
                CqlChange.cell(NounTable.BORN, born),
                CqlChange.cell(NounTable.CREATED, text(created)),
                CqlChange.cell(
                        NounTable.CREATED_KEY, created == null || entity.deleted() ? null : FieldKey.millis(created)),
                CqlChange.cell(NounTable.UPDATED, text(entity.updatedAt())),
                CqlChange.cell(NounTable.HASH, entity.hash()),
                CqlChange.cell(NounTable.GONE, entity.deleted() ? Json.text(Json.of(entity.state())) : null));
    }

    private static @Nullable String text(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }
}
