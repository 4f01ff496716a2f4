package kontor.store.place;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class FolderPlaceTest extends PlaceContract {
    @Override
    Place newPlace() {
        return Places.folder(scratch.resolve("backups/kontor"));
    }

    @Test
    void aFolderThatIsUnmountedIsAwayAndNotEmpty() throws IOException {
        var folder = scratch.resolve("backups/kontor");
        place.put("a/b", bytes("one"));
        Files.move(folder, scratch.resolve("away"));
        Files.createDirectory(folder);

        assertThatThrownBy(() -> place.put("a/c", bytes("two"))).hasMessageContaining(folder + " cannot be used");
        assertThatThrownBy(() -> place.delete("a/b")).hasMessageContaining("is gone");
        assertThatThrownBy(() -> place.list("")).hasMessageContaining("is gone");
        assertThatThrownBy(() -> place.open("a/b")).hasMessageContaining("is gone");

        Files.delete(folder);
        Files.move(scratch.resolve("away"), folder);
        place.put("a/c", bytes("two"));
        assertThat(place.list("")).hasSize(2);
    }

    @Test
    void aWriteThatACrashHasCutIsNotListedAndIsDeletedWithItsItem() throws IOException {
        var folder = scratch.resolve("backups/kontor");
        var part = Files.writeString(new FolderRoot(folder).newPart(folder.resolve("keys/a")), "secret");

        assertThat(place.list("")).isEmpty();
        place.under("keys").delete("a");
        assertThat(part).doesNotExist();
    }
}
