package kontor.pekko.cluster;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import kontor.pekko.cluster.NodeReports.Phase;
import kontor.pekko.node.NodeContext;
import kontor.pekko.peer.Bundles;
import kontor.pekko.peer.PeerMessage;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the cluster whether this node wants shards, and whether it is busy. */
public final class NodeReporter {
    private static final Logger LOG = LoggerFactory.getLogger(NodeReporter.class);

    /** With fewer records between two reports, a moving shard delays hardly any caller. */
    private static final int BUSY_RECORDS = 20;

    /** A node stays busy for this many reports, so that a stall does not look like calm. */
    private static final int BUSY_REPORTS = 5;

    private static final Duration LONGEST_HANDOVER = Duration.ofSeconds(25);
    private static final Duration POLL = Duration.ofMillis(100);

    private final NodeContext node;
    private final NodeReports reports;
    private final BooleanSupplier isReady;
    private long records;
    private int calmReports = BUSY_REPORTS;
    private volatile boolean leaving;

    public NodeReporter(NodeContext node, NodeReports reports, BooleanSupplier isReady) {
        this.node = node;
        this.reports = reports;
        this.isReady = isReady;
    }

    /** To be called every second. */
    public synchronized void report() {
        long before = records;
        records = node.status().records();
        calmReports = records - before >= BUSY_RECORDS ? 0 : Math.min(BUSY_REPORTS, calmReports + 1);
        var phase = leaving ? Phase.LEAVING : isReady.getAsBoolean() ? Phase.READY : Phase.UNREADY;
        node.peers().report(new PeerMessage.Report(phase, calmReports < BUSY_REPORTS));
    }

    /**
     * Gives the shards of a busy cluster's node away gradually. Returns when it has none, when no node is ready for them, or after 25
     * seconds. Pekko hands over the rest at once when the node stops.
     */
    public void handOver() throws InterruptedException {
        // A coordinator of an earlier version would not move them.
        if (!isBusyBesideOthers() || !Membership.allHave(node.system(), Bundles.ROLE)) {
            return;
        }
        LOG.info("handing over {} shards", node.status().shardsUp());
        leaving = true;
        report();
        long until = System.nanoTime() + LONGEST_HANDOVER.toNanos();
        while (node.status().shardsUp() > 0 && hasSuccessor() && System.nanoTime() - until < 0) {
            Thread.sleep(POLL);
        }
    }

    /** Whether the cluster is busy, and has another node that is ready. */
    public boolean isBusyBesideOthers() {
        return reports.isAnyBusy() && hasSuccessor();
    }

    /** Whether another node is ready. */
    public boolean hasSuccessor() {
        var cluster = Cluster.get(node.system());
        for (var member : cluster.state().getMembers()) {
            if (!member.equals(cluster.selfMember()) && reports.phaseOf(member) == Phase.READY) {
                return true;
            }
        }
        return false;
    }
}
