package kontor.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import kontor.store.embedded.maintenance.FolderLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class DataFolderTest {
    @TempDir
    private Path folder;

    @Test
    void aFolderThatANodeMakesIsForItsOwnerOnly() throws IOException {
        var data = folder.resolve("shop/data");
        FolderLock.take(data).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwx------");
        assertThat(DataFolder.isOpenToOthers(data)).isFalse();
    }

    @Test
    void aFolderThatIsThereKeepsItsPermissions() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));
        DataFolder.make(folder);
        assertThat(DataFolder.isOpenToOthers(folder)).isTrue();
    }
}
