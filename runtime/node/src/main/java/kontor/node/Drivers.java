package kontor.node;

import java.sql.Driver;
import java.sql.DriverManager;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import kontor.node.jars.JarLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers a release's JDBC drivers. {@link DriverManager} itself looks for drivers only once in a process. */
final class Drivers {
    private static final Logger LOG = LoggerFactory.getLogger(Drivers.class);

    /** After some failures, a service loader does not advance. */
    private static final int MAX_FAILURES = 16;

    private Drivers() {}

    /** Executes the static initialisers of the drivers. One that fails does not keep the release from loading. */
    static void register(ReleaseClassLoader release) {
        if (!release.files().sources().has(JarLayout.SERVICES + Driver.class.getName())) {
            return;
        }
        // That one search must find the node's own drivers, of which this release may hide some.
        var _ = DriverManager.drivers();
        try (var _ = release.enter()) {
            var drivers = ServiceLoader.load(Driver.class, release).iterator();
            for (int failures = 0; failures < MAX_FAILURES; failures++) {
                try {
                    drivers.forEachRemaining(_ -> {});
                    return;
                } catch (ServiceConfigurationError | LinkageError e) {
                    LOG.warn("a JDBC driver of the business cannot be loaded", e);
                }
            }
        }
    }
}
