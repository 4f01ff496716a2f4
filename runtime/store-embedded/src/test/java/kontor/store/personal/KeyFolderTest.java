package kontor.store.personal;

import java.nio.file.Path;
import kontor.store.spi.KeyStorage;
import org.junit.jupiter.api.io.TempDir;

/** The persons' keys in a folder. */
final class KeyFolderTest extends KeyStorageContract {
    @TempDir
    Path folder;

    @Override
    protected KeyStorage.Configured configured() {
        return new KeyFolder.At(folder.resolve("keys"));
    }
}
