package kontor.store.disk;

import java.nio.file.Path;
import kontor.store.journal.JournalStore;

/** The work of a store while its disk fails. The store's files are in {@code data} under the folder that the methods are given. */
public interface Workload {
    /** Makes the files that the store starts with. */
    default void prepare(Path folder) throws Exception {}

    JournalStore open(Path folder);

    void run(Trial trial) throws Exception;

    /** Returns a text that the path of a call must contain for that call to fail. */
    default String only() {
        return "";
    }
}
