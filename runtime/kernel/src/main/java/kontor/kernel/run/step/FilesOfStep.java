package kontor.kernel.run.step;

import java.io.InputStream;
import java.time.Duration;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.NewFile;
import kontor.kernel.run.replay.CallerFiles;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.FileAccess;
import org.jspecify.annotations.Nullable;

/** The methods of a file in the body of a step. An attempt that stores the same content as an earlier one gets the same file. */
public record FilesOfStep(FileStore store, String key) implements FileAccess {
    @Override
    public String create(String name, String type, InputStream content) {
        return store.put(new NewFile(name, type, key, null), content).id();
    }

    @Override
    public StoredFile.About about(String id) {
        return store.about(id);
    }

    @Override
    public InputStream open(String id) {
        return store.open(id);
    }

    @Override
    public String link(String id, Duration validity) {
        FileStore.checkValidity(validity);
        return store.link(id, validity);
    }

    @Override
    public @Nullable String uploader(String id) {
        return store.uploader(id);
    }

    @Override
    public void allow(String id) {
        if (store instanceof CallerFiles files) {
            files.allow(id);
        }
    }

    @Override
    public void suspect(String id) {
        if (store instanceof CallerFiles files) {
            files.suspectInStep(id);
        }
    }
}
