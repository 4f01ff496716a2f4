package kontor.pekko.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kontor.kernel.port.Roster;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's entry in the store's {@link Roster}. The node is a member for as long as it has the entry. */
public final class RosterSeat extends Setup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RosterSeat.class);

    /** After all nodes were killed, a new cluster forms this much later at the earliest. */
    static final Duration LEASE = Duration.ofSeconds(6);

    private static final Duration RENEWAL = Duration.ofSeconds(1);

    private final Roster roster;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile Roster.@Nullable Node taken;

    public RosterSeat(Roster roster) {
        this.roster = roster;
    }

    public static Roster.Node nodeOf(Member member) {
        var address = member.address();
        return new Roster.Node(
                address.getHost().orElseThrow() + ":" + address.getPort().orElseThrow(),
                member.uniqueAddress().longUid());
    }

    List<Roster.Entry> entries() {
        return roster.entries();
    }

    /** Enters the roster beside the members that this node knows, or as the first of a new cluster. Returns whether it could. */
    boolean take(Cluster cluster) {
        var self = nodeOf(cluster.selfMember());
        var fellows = new ArrayList<Roster.Node>();
        cluster.state().getMembers().forEach(member -> fellows.add(nodeOf(member)));
        if (!roster.enter(self, fellows, LEASE)) {
            return false;
        }
        taken = self;
        // A virtual thread would wait behind the runs.
        Thread.ofPlatform().name("roster").daemon().start(() -> keep(cluster, self));
        return true;
    }

    boolean isTaken() {
        return taken != null;
    }

    private void keep(Cluster cluster, Roster.Node self) {
        while (!closed.copy()
                .completeOnTimeout(false, RENEWAL.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            if (isExpelled(self) && !closed.isDone()) {
                LOG.warn("the store does not list this node any more: the cluster has continued without it");
                cluster.down(cluster.selfAddress());
                return;
            }
        }
    }

    private boolean isExpelled(Roster.Node self) {
        try {
            return !roster.renew(self, LEASE);
        } catch (KontorException e) {
            // The store reports its own outage, which ends no membership.
            LOG.debug("the lease was not renewed", e);
            return false;
        }
    }

    /** Expels members, unless they have expelled this node first. Returns whether it remains. Fails if the store does. */
    public boolean expel(Collection<Member> members) {
        var self = taken;
        return self != null
                && roster.expel(self, members.stream().map(RosterSeat::nodeOf).toList());
    }

    @Override
    public void close() {
        if (!closed.complete(true)) {
            return;
        }
        var self = taken;
        try (roster) {
            if (self != null) {
                roster.leave(self);
            }
        } catch (KontorException e) {
            LOG.info("this node stays listed in the store, and its lease expires: {}", e.getMessage());
        }
    }
}
