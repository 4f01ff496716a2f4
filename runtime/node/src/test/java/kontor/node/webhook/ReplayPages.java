package kontor.node.webhook;

import java.time.Instant;
import java.util.List;
import kontor.kernel.webhook.Outgoing.Page;
import kontor.kernel.webhook.Outgoing.Scan;
import kontor.node.KontorNode;
import kontor.store.journal.StoreExtension;

/** Reads a page as a replay under way does, which a test cannot stop between two pages. */
public final class ReplayPages {
    private ReplayPages() {}

    public static Page between(KontorNode node, String type, long after, long end) {
        return LogScan.page(
                StoreExtension.get(node.system()).store(),
                node.deployments().live().get(),
                new Scan(List.of(type), Instant.EPOCH, after, end));
    }
}
