package kontor.node.dev;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
    @TempDir
    Path folder;

    private Path repair;
    private WatchedFiles files;

    @BeforeEach
    void watch() throws IOException {
        repair = Files.writeString(folder.resolve("Repair.java"), "record Repair() {}");
        files = new WatchedFiles(List.of(folder, folder.resolve("not-there")));
    }

    @Test
    void nothingHappensWhereNobodySaves() {
        assertThat(files.changes()).isEmpty();
    }

    @Test
    void anEditIsSeenOnce() throws IOException {
        Files.writeString(repair, "record Repair(String id) {}");
        assertThat(files.changes()).containsExactly(repair);
        assertThat(files.changes()).isEmpty();
    }

    @Test
    void savingTheSameAgainIsNoChange() throws IOException {
        Files.writeString(repair, "record Repair() {}");
        Files.setLastModifiedTime(repair, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(files.changes()).isEmpty();
    }

    @Test
    void aFileThatTakesTheOthersNameIsAnEditOfIt() throws IOException {
        var temporary = Files.writeString(folder.resolve(".Repair.java.swp"), "record Repair(int id) {}");
        assertThat(files.changes()).isEmpty();
        Files.move(temporary, repair, REPLACE_EXISTING);
        assertThat(files.changes()).containsExactly(repair);
    }

    @Test
    void aRenamedFileIsGoneAndNew() throws IOException {
        var order = Files.move(repair, folder.resolve("Order.java"));
        assertThat(files.changes()).containsExactlyInAnyOrder(repair, order);
    }

    @Test
    void filesInNewFoldersAreSeen() throws IOException {
        var mail = Files.createDirectories(folder.resolve("templates/mail")).resolve("welcome.html");
        Files.writeString(mail, "<p>Welcome</p>");
        assertThat(files.changes()).containsExactly(mail);
    }
}
