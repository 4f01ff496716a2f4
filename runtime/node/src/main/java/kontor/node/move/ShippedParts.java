package kontor.node.move;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kontor.node.config.NodeConfig;
import kontor.node.move.CopiedParts.LeftOut;
import kontor.node.move.CopiedParts.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the continuous backup what the rows depend on. The store runs it before each of its changes can be restored. */
public final class ShippedParts implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ShippedParts.class);

    private final NodeConfig config;
    private final Runnable keys;
    private final Runnable files;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** Takes the calls that return when the backup has all keys, and all files. */
    public ShippedParts(NodeConfig config, Runnable keys, Runnable files) {
        this.config = config;
        this.keys = keys;
        this.files = files;
    }

    @Override
    public void run() {
        new CopiedParts().copy(this::ship).notes().stream().filter(logged::add).forEach(LOG::warn);
    }

    private Outcome ship(StorePart part) {
        return switch (part) {
            case ROWS -> Outcome.COPIED; // by the store, afterwards
            case KEYS -> flushed(keys);
            case FILES -> flushed(files);
            case DATABASES -> databases();
        };
    }

    private static Outcome flushed(Runnable flush) {
        flush.run();
        return Outcome.COPIED;
    }

    // They write no log that could be shipped, and an older copy would lack transactions that the store knows as done.
    private Outcome databases() {
        List<String> names = SqlFiles.namesIn(SqlFiles.folderIn(config.data()));
        return names.isEmpty()
                ? Outcome.COPIED
                : new LeftOut("the continuous backup does not include " + EmbeddedDatabases.describe(names)
                        + "; ./kontor backup FILE does. For data that must survive the disk, configure a database"
                        + " server as kontor.sql." + names.getFirst());
    }
}
