package kontor.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Cleaner;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.model.Json;
import kontor.kernel.model.UnreadableRows;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one place where a release is unloaded. A run may still be executing in a release that the node has dropped, so
 * this happens when the last of its holders is unreachable. The jars stay open as long as any class of it is in use.
 */
final class Unloading {
    private static final Logger LOG = LoggerFactory.getLogger(Unloading.class);
    private static final Cleaner CLEANER = Cleaner.create();

    private final ReleaseClassLoader loader;
    private final Cleaner.Cleanable files;
    private final AtomicInteger holders = new AtomicInteger();
    private boolean closed;

    Unloading(ReleaseClassLoader loader, ReleaseFiles files) {
        this.loader = loader;
        this.files = CLEANER.register(loader, files::close);
    }

    /** Keeps the release loaded while an object is reachable. The release's own classes must not refer to it. */
    void heldBy(Object holder) {
        holders.incrementAndGet();
        CLEANER.register(holder, () -> {
            if (holders.decrementAndGet() == 0) {
                letGo();
            }
        });
    }

    /** Unloads the release at once, and closes its jars. */
    synchronized void now() {
        letGo();
        closed = true;
        try {
            loader.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.clean();
        }
    }

    /** Removes the references by which the JDK and the node would keep the release's classes. */
    private synchronized void letGo() {
        if (!closed) {
            try {
                loader.guest("DriverRemoval", Runnable.class).run();
            } catch (RuntimeException | LinkageError e) {
                LOG.warn("a JDBC driver of an unloaded release stays registered, and its classes in memory", e);
            }
        }
        Json.forgetClasses();
        UnreadableRows.forgetClasses();
    }
}
