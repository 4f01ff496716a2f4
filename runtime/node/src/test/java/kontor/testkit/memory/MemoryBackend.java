package kontor.testkit.memory;

import java.util.List;
import kontor.kernel.archive.ArchiveRows;
import kontor.kernel.backend.Backend;

/** Hands out the ports beneath the memory store, which only this package can reach. */
public final class MemoryBackend {
    private MemoryBackend() {}

    public static Backend empty(int shards) {
        return new MemoryStore(List.of(), shards).backend();
    }

    public static ArchiveRows archive(Backend rows) {
        var entities = (MemoryEntities) rows.entities();
        return new MemoryArchive(entities.tables(), entities);
    }
}
