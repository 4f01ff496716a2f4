package kontor.testkit.memory;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import kontor.kernel.backend.Slot;
import org.jspecify.annotations.Nullable;

/** The slots of all shards. Those of a kind are in the order in which they were added. */
final class SlotRows {
    private final Map<Class<?>, Map<Key, Slot>> kinds = new LinkedHashMap<>();

    private record Key(int shard, String name) {}

    private Map<Key, Slot> of(Class<?> kind) {
        return kinds.computeIfAbsent(kind, _ -> new LinkedHashMap<>());
    }

    <T extends Slot> @Nullable T get(int shard, Class<T> kind, String name) {
        return kind.cast(of(kind).get(new Key(shard, name)));
    }

    void put(int shard, String name, Slot slot) {
        of(slot.getClass()).put(new Key(shard, name), Copies.of(slot, slot.getClass()));
    }

    void delete(int shard, Class<? extends Slot> kind, String name) {
        of(kind).remove(new Key(shard, name));
    }

    <T extends Slot> void each(Class<T> kind, ObjIntConsumer<T> slots) {
        of(kind).forEach((key, slot) -> slots.accept(kind.cast(slot), key.shard()));
    }

    List<Slot> ofShard(int shard) {
        return kinds.values().stream()
                .flatMap(slots -> slots.entrySet().stream())
                .filter(one -> one.getKey().shard() == shard)
                .map(Map.Entry::getValue)
                .toList();
    }
}
