package kontor.testkit.memory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import kontor.kernel.backend.Histories;
import kontor.kernel.backend.Nouns;
import kontor.kernel.backend.VectorScan;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.testkit.memory.StoredEntities.Row;
import org.jspecify.annotations.Nullable;

/** The port of entities in memory. */
final class MemoryEntities implements VectorScan {
    private final MemoryTables tables;
    private final StoredEntities entities;
    private final Nouns<NounModel> nouns = new Nouns<>(noun -> noun);
    private final Map<Place, Claim> claims = new HashMap<>();
    private final Set<String> stale = ConcurrentHashMap.newKeySet();

    private record Place(String noun, String field, String value) {
        static Place of(Claim claim) {
            return new Place(claim.noun(), claim.field(), claim.value());
        }
    }

    MemoryEntities(MemoryTables tables, Collection<NounModel> models) {
        this.tables = tables;
        this.entities = tables.entities;
        nouns.use(models);
    }

    MemoryTables tables() {
        return tables;
    }

    private Optional<Row> row(String noun, String id) {
        return Optional.ofNullable(entities.get(noun, id));
    }

    // --- tables

    @Override
    public Nouns<NounModel> nouns() {
        return nouns;
    }

    @Override
    public CompletionStage<List<String>> storedNouns() {
        return tables.now(() -> nouns.inOrder().stream().map(NounModel::name).toList());
    }

    // A row is one JSON object, so any change of its noun leaves all of it to a rebuild.
    @Override
    public CompletionStage<Void> migrate(Collection<NounModel> models) {
        return tables.done(() -> {
            for (var noun : models) {
                if (!nouns.inOrder().contains(noun)) {
                    noun.names().forEach(earlier -> entities.rename(earlier, noun.name()));
                    stale.add(noun.name());
                }
            }
            nouns.use(models);
        });
    }

    @Override
    public Set<String> unfilled(Gap gap) {
        return gap == Gap.VALUES ? Set.copyOf(stale) : Set.of();
    }

    @Override
    public CompletionStage<Void> filled(NounModel noun, Gap gap) {
        return tables.done(() -> stale.remove(noun.name()));
    }

    // --- rows

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return tables.now(() -> row(noun, id).map(row -> row.state));
    }

    @Override
    public CompletionStage<List<String>> allIds(String noun, @Nullable String after, int limit) {
        return tables.now(() -> entities.of(noun).tailMap(after == null ? "" : after, after == null).keySet().stream()
                .limit(limit)
                .toList());
    }

    private void eachMatching(String noun, Filter where, BiConsumer<String, Row> rows) {
        var test = Matching.prepare(where, nouns.get(noun));
        entities.load(noun, where);
        entities.of(noun).forEach((id, row) -> {
            if (row.state.exists() && test.test(id, row.state)) {
                rows.accept(id, row);
            }
        });
    }

    List<String> ids(String noun, Filter where, @Nullable String after, int limit) {
        var test = Matching.prepare(where, nouns.get(noun));
        entities.load(noun, where);
        return entities.of(noun).tailMap(after == null ? "" : after, after == null).entrySet().stream()
                .filter(row -> row.getValue().state.exists() && test.test(row.getKey(), row.getValue().state))
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList();
    }

    List<EntityRow> matching(String noun, Filter where) {
        var found = new ArrayList<EntityRow>();
        eachMatching(noun, where, (id, row) -> found.add(new EntityRow(id, row.state)));
        return found;
    }

    @Override
    public CompletionStage<Void> replace(NounModel noun, List<Rebuilt> rows) {
        return tables.done(() ->
                rows.forEach(rebuilt -> row(noun.name(), rebuilt.id()).ifPresent(row -> {
                    // The hash differs after a write, and after an erasure.
                    row.state =
                            row.history.getLast().hash().equals(rebuilt.entity().hash())
                                    ? rebuilt.entity()
                                    : Entities.fold(noun, EntityState.NONE, row.history);
                })));
    }

    // --- events

    @Override
    public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
        return tables.now(() -> {
            var page = new PageItems<EntityEvent>(limit, event -> Sizes.of(event.change()));
            // Versions have no gaps. The first ones may have stayed in the origin.
            var events = row(noun, id).map(row -> row.history).orElse(List.of());
            long absent = events.isEmpty() ? 0 : events.getFirst().version() - 1;
            var _ = events.subList(Math.clamp(after - absent, 0, events.size()), events.size()).stream()
                    .allMatch(page::add);
            return page.items();
        });
    }

    @Override
    public <T> CompletionStage<T> snapshot(Function<Histories, CompletionStage<T>> reads) {
        synchronized (tables) {
            return VectorScan.super.snapshot(reads);
        }
    }

    // --- claims

    Collection<Claim> claims() {
        return claims.values();
    }

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return tables.now(() -> {
            if (!claims.containsKey(Place.of(claim))) {
                entities.origin
                        .claimant(claim)
                        .ifPresent(owner -> claims.put(
                                Place.of(claim), new Claim(claim.noun(), claim.field(), claim.value(), owner, 0)));
            }
            var kept = claims.merge(
                    Place.of(claim),
                    claim,
                    (before, _) ->
                            before.id().equals(claim.id()) && claim.version() > before.version() ? claim : before);
            return Optional.of(kept.id()).filter(owner -> !owner.equals(claim.id()));
        });
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        return tables.now(() -> Optional.ofNullable(claims.get(Place.of(claim))).map(Claim::id));
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        return tables.done(() -> claims.computeIfPresent(
                Place.of(claim),
                (_, kept) -> kept.id().equals(claim.id()) && kept.version() <= claim.version() ? null : kept));
    }

    // --- vectors

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        return tables.done(() -> row(noun, id)
                .filter(row -> row.state.exists() && (row.vector == null || version >= row.embedded))
                .ifPresent(row -> {
                    row.vector = vector;
                    row.embedded = version;
                }));
    }

    @Override
    public CompletionStage<Void> scanVectors(
            String noun, Filter where, BiConsumer<EntityRow, float @Nullable []> rows) {
        return tables.done(() ->
                eachMatching(noun, where, (id, row) -> rows.accept(new EntityRow(id, row.state), row.vector)));
    }
}
