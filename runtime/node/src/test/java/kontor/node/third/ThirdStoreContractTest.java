package kontor.node.third;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Write;
import kontor.store.contract.SharedStoreContract;
import kontor.store.journal.JournalStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The ports are enough for all contracts, those of a shared store included. */
@Tag("slow")
final class ThirdStoreContractTest extends SharedStoreContract {
    @TempDir
    Path folder;

    private ThirdStore.Database database;

    @Override
    protected JournalStore empty(List<NounModel> nouns, int shards) {
        database = new ThirdStore.Database(shards);
        return new ThirdStore(database, nouns) {
            @Override
            public CompletionStage<Void> write(Write write) {
                transcribe(write);
                return super.write(write);
            }
        };
    }

    // Memory has no files in which to look for personal data, so the writes are copied into one.
    private void transcribe(Write write) {
        try {
            Files.write(folder.resolve("writes"), write.toString().getBytes(UTF_8), CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected JournalStore again(int shards) {
        return new ThirdStore(database, List.of());
    }

    @Override
    protected Path files() {
        return folder;
    }

    // MemoryStoreContractTest tries all of them on the same ports.
    @Override
    protected int samples(int usual) {
        return usual / 5;
    }
}
