package kontor.kernel.port;

import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The members of a store's one cluster, kept in that store. Each holds a lease, which it renews and which expires by the store's clock. A
 * node that is not listed must leave. Calls block, take effect one after the other, and may be repeated after a failure (KON-30xx).
 */
public interface Roster extends AutoCloseable {
    /**
     * One start of a node.
     *
     * @param address where others reach it, as {@code host:port}
     * @param incarnation differs from start to start
     */
    record Node(String address, long incarnation) {}

    /** A listed node. An expired lease only allows a new cluster: its holder stays a member until one forms, or it is expelled. */
    record Entry(Node node, boolean expired) {}

    /** Returns the listed nodes, ordered by address. */
    List<Entry> entries();

    /**
     * Lists a node, in place of an earlier one at its address, if it or one of its fellows is listed. Otherwise, if all leases have expired,
     * it replaces all nodes, and so forms a new cluster. Returns whether the node is listed.
     */
    boolean enter(Node node, Collection<Node> fellows, Duration lease);

    /** Renews a node's lease, even an expired one. Returns false if the node is not listed. */
    boolean renew(Node node, Duration lease);

    /** Removes other nodes if this one is listed, and returns whether it is. Of two that expel each other, exactly one remains. */
    boolean expel(Node node, Collection<Node> others);

    /** Removes a node, if it is listed. */
    void leave(Node node);

    @Override
    void close();
}
