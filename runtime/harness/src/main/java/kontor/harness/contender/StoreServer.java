package kontor.harness.contender;

import java.nio.file.Path;
import java.util.List;

/** The server of a store that nodes share. Each cluster gets a store of its own in it. */
public interface StoreServer extends AutoCloseable {
    /** Its version and settings. */
    String settings();

    /** Starts a cluster of so many nodes. */
    Kontor cluster(Build build, int size, List<Path> businesses, Path folder, Path conf);

    @Override
    void close();
}
