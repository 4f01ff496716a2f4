package kontor.node.whatif;

import java.io.InputStream;
import java.util.function.Supplier;
import kontor.kernel.file.FileStore;
import kontor.sdk.StoredFile;

/** The files of the store that is copied. They can only be read. */
public interface ProductionFiles {
    StoredFile.About about(String id);

    InputStream open(String id);

    /** Returns the files of a file store, which is asked for when one of them is read. */
    static ProductionFiles of(Supplier<FileStore> store) {
        return new ProductionFiles() {
            @Override
            public StoredFile.About about(String id) {
                return store.get().about(id);
            }

            @Override
            public InputStream open(String id) {
                return store.get().open(id);
            }
        };
    }
}
