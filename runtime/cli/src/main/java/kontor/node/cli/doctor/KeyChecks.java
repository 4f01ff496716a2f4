package kontor.node.cli.doctor;

import java.time.Instant;
import kontor.node.JournalKeyRing;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.Diagnosis;
import org.jspecify.annotations.Nullable;

/** The doctor's access checks for a node without configured keys. A null result defers to the configuration. */
final class KeyChecks {
    private KeyChecks() {}

    static @Nullable Diagnosis provider(NodeConfig config) {
        return config.http().keys().isEmpty() ? Diagnosis.ok("access", "callers come from an identity provider") : null;
    }

    static @Nullable Diagnosis stored(NodeConfig config) {
        if (!config.store().exists(config.site())) {
            return null;
        }
        try (var store = config.store().asItIs(config.site())) {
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
