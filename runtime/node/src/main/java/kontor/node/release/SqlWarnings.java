package kontor.node.release;

import java.util.Collection;
import kontor.connectors.sql.SqlProbe;
import kontor.connectors.sql.SqlSettings;
import kontor.kernel.provision.Secrets;
import kontor.sdk.KontorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tries the data sources when a release begins to run. Nothing waits for that: a database may come later. */
final class SqlWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(SqlWarnings.class);

    private SqlWarnings() {}

    static void log(Collection<SqlSettings> sources, ClassLoader release, Secrets secrets) {
        for (var source : sources) {
            if (source.url().isInMemory()) {
                LOG.warn(
                        "kontor.sql.{}.url names a database in memory, which loses its rows at a restart or a deployment; name a file or a server to keep them",
                        source.name());
            }
            Thread.startVirtualThread(() -> {
                try {
                    var probe = new SqlProbe(source, release, secrets);
                    if (!probe.isInProcess()) {
                        var _ = probe.connect();
                    }
                } catch (KontorException e) {
                    LOG.warn("{}; steps that need it are retried", e.toString());
                }
            });
        }
    }
}
