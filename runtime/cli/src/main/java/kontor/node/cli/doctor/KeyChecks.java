package kontor.node.cli.doctor;

import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import kontor.kernel.port.Meters;
import kontor.node.JournalKeyRing;
import kontor.node.OpenStore;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.CassandraStore;
import org.jspecify.annotations.Nullable;

/** The doctor's access checks for a node without configured keys. A null result defers to the configuration. */
final class KeyChecks {
    private KeyChecks() {}

    static @Nullable Diagnosis provider(NodeConfig config) {
        return config.http().keys().isEmpty() ? Diagnosis.ok("access", "callers come from an identity provider") : null;
    }

    static @Nullable Diagnosis stored(NodeConfig config) {
        var cassandra = config.cassandra();
        if (cassandra == null && !Files.exists(config.data().resolve("kontor.db"))) {
            return null;
        }
        try (var store = cassandra == null
                ? OpenStore.withoutNouns(config, Meters.NONE)
                : CassandraStore.asItIs(cassandra, List.of(), config.node().shards())) {
            var ring = JournalKeyRing.keys(store).ring();
            var now = Instant.now();
            long active = ring.keys().stream().filter(key -> key.isActive(now)).count();
            return ring.closed() ? Diagnosis.ok("access", Text.count(active, "stored key")) : null;
        } catch (KontorException e) {
            // Other failures are reported by the check of the store.
            return Code.FOLDER_IN_USE.is(e.code())
                    ? Diagnosis.skipped(
                            "access",
                            "no key is configured, and a node has the store",
                            "./kontor keys list shows its keys")
                    : null;
        }
    }
}
