package kontor.testkit.memory;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import kontor.kernel.archive.ArchiveRows;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Key;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.port.Store.Claim;
import org.jspecify.annotations.Nullable;

/** The reads of an archive in memory, where a noun is stored under its current name. */
record MemoryArchive(MemoryTables memory, MemoryEntities entities) implements ArchiveRows {
    private static final Comparator<Key.Claimed> ORDER = Comparator.comparing(Key.Claimed::noun)
            .thenComparing(Key.Claimed::field)
            .thenComparing(Key.Claimed::value);

    @Override
    public String storedName(String noun) {
        return entities.nouns().get(noun).name();
    }

    @Override
    public CompletionStage<List<Item.Table>> tables() {
        return memory.now(() -> entities.nouns().inOrder().stream()
                .map(noun -> new Item.Table(
                        noun.name(),
                        noun.fields().stream().map(FieldShape::name).toList()))
                .toList());
    }

    @Override
    public CompletionStage<List<Head>> heads(String noun, @Nullable String after, int limit) {
        return memory.now(() ->
                memory.entities.of(noun).tailMap(after == null ? "" : after, after == null).entrySet().stream()
                        .limit(limit)
                        .map(row ->
                                new Head(row.getKey(), row.getValue().state.version(), row.getValue().vector != null))
                        .toList());
    }

    @Override
    public CompletionStage<List<EntityEvent>> events(String noun, String id, long after, int limit) {
        return entities.history(noun, id, after, limit);
    }

    @Override
    public CompletionStage<Optional<Item.Vector>> vector(String noun, String id) {
        return memory.now(() -> Optional.ofNullable(memory.entities.get(noun, id))
                .map(row -> row.vector == null ? null : new Item.Vector(noun, id, row.embedded, row.vector)));
    }

    @Override
    public CompletionStage<List<Claim>> claims(Key.@Nullable Claimed after, int limit) {
        return memory.now(() -> entities.claims().stream()
                .filter(claim -> after == null || ORDER.compare(key(claim), after) > 0)
                .sorted(Comparator.comparing(MemoryArchive::key, ORDER))
                .limit(limit)
                .toList());
    }

    @Override
    public CompletionStage<Optional<Claim>> claim(Key.Claimed key) {
        return memory.now(() -> entities.claims().stream()
                .filter(claim -> key(claim).equals(key))
                .findFirst());
    }

    private static Key.Claimed key(Claim claim) {
        return new Key.Claimed(claim.noun(), claim.field(), claim.value());
    }
}
