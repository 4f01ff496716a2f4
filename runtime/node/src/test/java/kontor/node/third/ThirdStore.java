package kontor.node.third;

import java.util.Collection;
import kontor.kernel.archive.Archive;
import kontor.kernel.backend.Backend;
import kontor.kernel.model.NounModel;
import kontor.store.spi.Documents;
import kontor.store.spi.NodeStore;
import kontor.testkit.memory.MemoryBackend;

/** All that a store writes beside its ports. */
class ThirdStore extends NodeStore {
    private final Database database;

    /** The rows, which outlive the stores that are opened over them. */
    record Database(Backend rows, Documents documents) {
        Database(int shards) {
            this(MemoryBackend.empty(shards), new MemoryDocuments());
        }
    }

    ThirdStore(Database database, Collection<NounModel> nouns) {
        this.database = database;
        // The memory's ports keep one list of nouns for all stores over them.
        if (!nouns.isEmpty()) {
            adopt(nouns);
        }
    }

    @Override
    protected Backend backend() {
        return database.rows();
    }

    @Override
    protected Documents documents() {
        return database.documents();
    }

    @Override
    public String kind() {
        return "third";
    }

    @Override
    public void close() {}

    @Override
    public Archive archive() {
        return new Archive(backend(), MemoryBackend.archive(backend()), this::adopt);
    }
}
