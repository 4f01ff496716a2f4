package kontor.node;

import java.util.Deque;
import kontor.ingress.NodeMeters;
import kontor.ingress.access.Keys;
import kontor.node.config.NodeConfig;
import kontor.node.move.NodePresence;
import kontor.node.release.Candidate;
import kontor.node.release.Deployments;
import kontor.node.restore.StoredPause;
import kontor.node.restore.Timelines;
import kontor.node.webhook.NodeWebhooks;
import kontor.pekko.ListedNodes;
import kontor.pekko.PekkoNode;
import kontor.store.personal.PersonalStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The store of a node, and all that opens on it before the shards start. */
record NodeParts(
        PersonalStore store,
        NodeLinks links,
        NodeFiles files,
        NodePresence presence,
        Keys keys,
        Vendors vendors,
        Deployments deployments,
        NodeWebhooks webhooks,
        StoredPause pause) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeParts.class);

    /** Pushes onto {@code opened} how each part is closed, for a start that fails here or later. */
    static NodeParts open(
            NodeConfig config,
            Candidate candidate,
            NodeMeters meters,
            boolean paused,
            Deque<Runnable> opened,
            NodeEntry entry) {
        boolean inCluster = config.cluster() != null;
        var links = new NodeLinks(config);
        var files = new NodeFiles(config, links::address);
        var store = OpenStore.ofNode(config, meters, files);
        opened.push(store::close);
        awaitContact(config);
        var presence = NodePresence.announce(store);
        opened.push(presence::close);
        var keys = JournalKeyRing.keysOfNode(config, store);
        new Timelines(store, keys::ring, config.data(), PekkoNode.CLOCK, LOG::warn).start();
        var vendors = Vendors.open(config);
        opened.push(vendors::close);
        var deployments = new Deployments(
                config,
                store,
                candidate,
                new NodeDatabases(config, store, meters)::open,
                files.open(store),
                () -> entry.admit(store, keys));
        opened.push(deployments::close);
        Logs.strike(deployments.provisions().secrets());
        var webhooks = new NodeWebhooks(config.connectors().webhooks(), store, deployments.live(), inCluster);
        opened.push(webhooks::close);
        var pause = StoredPause.ofNode(store, paused, inCluster);
        opened.push(pause::close);
        return new NodeParts(store, links, files, presence, keys, vendors, deployments, webhooks, pause);
    }

    private static void awaitContact(NodeConfig config) {
        var cluster = config.cluster();
        if (cluster != null) {
            config.store().roster().ifPresent(roster -> {
                try (roster) {
                    ListedNodes.awaitContact(roster, cluster.get());
                }
            });
        }
    }
}
