package kontor.node;

import java.time.Duration;
import java.util.List;
import kontor.connectors.MailConnector;
import kontor.connectors.SlackConnector;
import kontor.connectors.Templates;
import kontor.connectors.ai.AiConnector;
import kontor.connectors.webhook.Sender;
import kontor.ingress.HttpPort;
import kontor.ingress.access.Keys;
import kontor.kernel.message.Ids;
import kontor.kernel.model.FieldMigration;
import kontor.kernel.model.Guarantees;
import kontor.kernel.model.Model;
import kontor.kernel.port.Embedder;
import kontor.node.config.NodeConfig;
import kontor.node.restore.Identity;
import kontor.node.restore.Timelines;
import kontor.pekko.Announcement;
import kontor.pekko.ClusterSettings;
import kontor.pekko.EarlySystem;
import kontor.pekko.Joining;
import kontor.sdk.KontorException;
import kontor.sdk.Policy;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that a starting node must have before it deploys its release, which the other nodes then follow: valid settings,
 * its ports, and its place in the cluster. So a start that fails deploys nothing.
 */
final class NodeEntry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEntry.class);

    private static final String DATA = "store";
    private static final String MIGRATIONS = "migrations";
    private static final String EDITIONS = "editions";

    private final SharedSettings shared;
    private final HttpPort port;
    private final Joining joining;
    private boolean compared;

    /** Opens the HTTP port, on which the node is alive from now on. */
    NodeEntry(NodeConfig config, @Nullable EarlySystem early, @Nullable ClusterSettings cluster) {
        this.shared = new SharedSettings(config);
        this.joining = new Joining(early, config.node(), cluster, shared.announced());
        joining.compareBy(shared::differing);
        this.port = HttpPort.open(config.http());
    }

    /** Refuses the settings of the connectors that can only be created after the deployment. */
    static void checkConnectors(NodeConfig config, Embedder embedder) {
        var settings = config.connectors();
        var _ = new MailConnector(new Templates(List.of(), null), settings.mail());
        var _ = new SlackConnector(settings.slack());
        var _ = new AiConnector(settings.ai(), embedder);
        var _ = new Sender(settings.webhooks().outgoing());
    }

    /** Returns when the node is a member of its cluster. May be repeated. */
    void admit(JournalStore store, Identity identity, Keys keys, Model model) {
        port.refuseUnsafeAccess(keys);
        joining.clock().start(store::serverTime);
        var data = Ids.hash(Timelines.storeOf(store.plain()), identity.owner());
        joining.announce(DATA, data);
        joining.announce(MIGRATIONS, "known");
        joining.announce(EDITIONS, "known");
        joining.join();
        requireSameData(data);
        requireUpgrade(model, joining.others());
        if (!compared) {
            shared.compare(joining.others()).forEach(LOG::warn);
            compared = true;
        }
    }

    /** Refuses a release that a member with an older version could not follow. */
    static void requireUpgrade(Model model, List<Announcement> others) {
        // An older node would go on writing during the fill, and then could not load the release.
        if (model.nouns().stream()
                .anyMatch(noun -> !FieldMigration.all(noun.shape()).isEmpty())) {
            requireUpgrade("a migration", MIGRATIONS, "0.4.0", others);
        }
        // On Cassandra, an older node would write rows without the keys by which queries then look for them.
        if (model.nouns().stream()
                .anyMatch(noun -> !noun.shape().isBuiltIn() && !noun.indexedBy().isEmpty())) {
            requireUpgrade("an @IndexedBy", MIGRATIONS, "0.4.0", others);
        }
        // An older node would ignore the annotation.
        if (model.rules().stream()
                        .anyMatch(rule -> !rule.options().guarantees().equals(Guarantees.NONE)
                                || !rule.options().declined().equals(Guarantees.NONE))
                || model.policies().values().stream().anyMatch(Policy::isNarrow)) {
            requireUpgrade("edition 2 or a guarantee of it", EDITIONS, "0.5.0", others);
        }
    }

    private static void requireUpgrade(String feature, String setting, String version, List<Announcement> others) {
        for (var other : others) {
            if (!other.settings().containsKey(setting)) {
                throw new KontorException(
                        Code.SETTINGS_CONFLICT,
                        "this release has " + feature + ", and " + other.address() + " runs a version of Kontor before "
                                + version + ". Upgrade all nodes with the previous release first");
            }
        }
    }

    // Seeds may lead a node to the members of another store with the same keyspace name, or to those of its own
    // original.
    private void requireSameData(String data) {
        for (var other : joining.others()) {
            if (other.isOlder() && !data.equals(other.settings().getOrDefault(DATA, data))) {
                throw new KontorException(
                        Code.SETTINGS_CONFLICT,
                        other.address()
                                + " runs on another store than this node, or on another copy of it. Give this node the same"
                                + " database as that one, or seeds that name only the nodes of its own store");
            }
        }
    }

    /** Returns how long messages are kept in this cluster. */
    Duration retention() {
        return shared.longest(SharedSettings.RETENTION, joining.others());
    }

    Duration graceOfKeys() {
        return shared.longest(SharedSettings.KEYS_GRACE, joining.others());
    }

    /** Whether unused files are left to other nodes, which keep them longer or have a better clock. */
    boolean leavesUnusedFiles() {
        return joining.clock().trouble() != null
                || !shared.longest(SharedSettings.FILES_GRACE, joining.others())
                        .equals(shared.longest(SharedSettings.FILES_GRACE, List.of()));
    }

    HttpPort port() {
        return port;
    }

    Joining joining() {
        return joining;
    }

    /** Gives both up, after a start that has failed. */
    @Override
    public void close() {
        try (port) {
            joining.close();
        }
    }
}
