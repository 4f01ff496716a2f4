package kontor.pekko.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import kontor.kernel.port.Gateway;
import kontor.pekko.Announcement;
import kontor.pekko.ClusterSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.Subscribe;
import org.jspecify.annotations.Nullable;

/** This node's membership in the cluster: joining, the list of members, and leadership. */
public final class Membership {
    /** The threads of Pekko's own cluster actors, on which no shard or entity queues. */
    static final String DISPATCHER = "pekko.actor.internal-dispatcher";

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final @Nullable ClusterSettings settings;
    private volatile Map<Address, Integer> shards = Map.of();

    public Membership(ActorSystem<?> system, @Nullable ClusterSettings settings) {
        this.system = system;
        this.cluster = Cluster.get(system);
        this.settings = settings;
    }

    /**
     * Joins the cluster or forms one, and returns when the node is a member. Fails with KON-1205 on a timeout, and with KON-1206 if
     * the cluster rejects the node.
     */
    public void join(@Nullable RosterSeat seat) {
        var self = cluster.selfMember().address();
        if (settings == null) {
            cluster.manager().tell(Join.create(self));
            return;
        }
        var classic = org.apache.pekko.cluster.Cluster.get(system);
        Discovery discovery =
                seat == null ? new Discovery.BySeeds(classic, settings.seeds()) : new Discovery.ByRoster(classic, seat);
        var until = System.nanoTime() + settings.patience().toNanos();
        while (cluster.selfMember().status() != MemberStatus.up()) {
            var reason = CoordinatedShutdown.get(system).getShutdownReason();
            if (reason.isPresent()) {
                throw refused(reason.get(), settings, discovery);
            }
            discovery.proceed();
            if (System.nanoTime() > until) {
                throw new KontorException(
                        Code.CLUSTER_NOT_JOINED,
                        "this node (" + self.hostPort() + ") could not join a cluster within "
                                + settings.patience().toSeconds() + " s. " + discovery.obstacles());
            }
            pause();
        }
        if (!discovery.confirm()) {
            throw new KontorException(
                    Code.CLUSTER_NOT_JOINED,
                    "the store does not list the nodes that this one has joined at "
                            + String.join(", ", discovery.contacts()) + " any more; start it again");
        }
    }

    private static void pause() {
        try {
            Thread.sleep(50);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KontorException(
                    Code.CLUSTER_NOT_JOINED, "the node was stopped before it had joined a cluster", e);
        }
    }

    private static KontorException refused(
            CoordinatedShutdown.Reason reason, ClusterSettings settings, Discovery discovery) {
        var seeds = String.join(", ", discovery.contacts());
        return reason instanceof CoordinatedShutdown.IncompatibleConfigurationDetectedReason$
                ? new KontorException(
                        Code.OTHER_CLUSTER,
                        "the cluster at " + seeds
                                + " does not let this node in, because they do not fit together: its number of"
                                + " shards, its store (this node's: " + settings.store()
                                + ") or its split-brain resolver is"
                                + " different; the log names the setting. Configure this node like the others")
                : new KontorException(
                        Code.CLUSTER_NOT_JOINED,
                        "this node stopped while it was joining the cluster at " + seeds + ": " + describe(reason));
    }

    /** Describes why the node has left the cluster. */
    public static String describe(CoordinatedShutdown.Reason reason) {
        return reason instanceof CoordinatedShutdown.ClusterDowningReason$
                ? "the other nodes considered it dead, or it found itself on the losing side of a split"
                : reason.getClass().getSimpleName().replace("Reason$", "");
    }

    /** Runs the action whenever a node has left or is considered dead. Requests to that node will never be answered. */
    public void onRemoved(Runnable action) {
        Behavior<ClusterEvent.MemberRemoved> departures = Behaviors.receiveMessage(_ -> {
            action.run();
            return Behaviors.same();
        });
        var listener = system.systemActorOf(departures, "departures", Props.empty());
        cluster.subscriptions().tell(Subscribe.create(listener, ClusterEvent.MemberRemoved.class));
    }

    /** Runs the action once or twice when another node is declared dead. */
    public void onDead(Consumer<Address> action) {
        Behavior<ClusterEvent.MemberEvent> deaths = Behaviors.receiveMessage(event -> {
            // The gossip may skip the state in which a node is down.
            boolean dead = event instanceof ClusterEvent.MemberRemoved removed
                    ? removed.previousStatus().equals(MemberStatus.down())
                    : event instanceof ClusterEvent.MemberDowned;
            if (dead && !event.member().equals(cluster.selfMember())) {
                action.accept(event.member().address());
            }
            return Behaviors.same();
        });
        var listener = system.systemActorOf(deaths, "deaths", DispatcherSelector.fromConfig(DISPATCHER));
        cluster.subscriptions().tell(Subscribe.create(listener, ClusterEvent.MemberEvent.class));
    }

    /** Whether every member has a role. Nodes of earlier versions lack those that came later. */
    public static boolean allHave(ActorSystem<?> system, String role) {
        for (var member : Cluster.get(system).state().getMembers()) {
            if (!member.hasRole(role)) {
                return false;
            }
        }
        return true;
    }

    /** Returns what the other members have announced, except those that are on their way in or out. */
    public List<Announcement> announcements() {
        var self = cluster.selfMember();
        var all = new ArrayList<Announcement>();
        for (var member : cluster.state().getMembers()) {
            if (member.status().equals(MemberStatus.up()) && !member.equals(self)) {
                all.add(Announcement.of(member, self));
            }
        }
        return all;
    }

    /** Refused with KON-1290 if a member that is not on its way out has a higher application version. */
    public void requireHighestVersion() {
        var own = cluster.selfMember().appVersion().version();
        var staying = Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up());
        for (var member : cluster.state().getMembers()) {
            var theirs = member.appVersion().version();
            if (staying.contains(member.status()) && AppVersions.isLower(own, theirs)) {
                throw new KontorException(
                        Code.LOWER_APP_VERSION,
                        "this node does not deploy its release, because its cluster.app-version is " + own + " and "
                                + RosterSeat.nodeOf(member).address() + " has " + theirs
                                + ". To roll back, start it with a higher KONTOR_APP_VERSION than that");
            }
        }
    }

    /** Whether this node is the leader. During a partition, two nodes may both believe that they are. */
    public boolean isLeader() {
        return cluster.selfMember().address().equals(cluster.state().getLeader());
    }

    /** Returns why this node is not a working member of the cluster, or null if it is one. */
    @Nullable
    public String trouble() {
        var status = cluster.selfMember().status();
        if (status != MemberStatus.up()) {
            return "this node is " + word(status);
        }
        var state = cluster.state();
        var others = state.getUnreachable().size();
        var members = 0;
        for (var _ : state.getMembers()) {
            members++;
        }
        // A node on the smaller side of a split will leave in a few seconds.
        return others * 2 > members ? "this node does not reach " + others + " of " + members + " nodes" : null;
    }

    /** Updates the number of shards on each node. */
    void setShardCounts(Map<Address, Integer> counts) {
        shards = Map.copyOf(counts);
    }

    /** The nodes, this one first. */
    public List<Gateway.Member> members(int own, NodeReports reports) {
        var self = cluster.selfMember();
        ClusterEvent.CurrentClusterState state = cluster.state();
        var unreachable = state.getUnreachable();
        var members = new ArrayList<Gateway.Member>();
        members.add(new Gateway.Member(self.address().hostPort(), true, word(self, reports), own));
        var others = new TreeMap<String, Gateway.Member>();
        for (var one : state.getMembers()) {
            if (!one.uniqueAddress().equals(self.uniqueAddress())) {
                var word = unreachable.contains(one) ? "unreachable" : word(one, reports);
                var address = one.address().hostPort();
                others.put(address, new Gateway.Member(address, false, word, shards.get(one.address())));
            }
        }
        members.addAll(others.values());
        return members;
    }

    /** Returns the member with an address, or null if there is none. */
    public static @Nullable Member memberAt(ClusterEvent.CurrentClusterState state, Address address) {
        for (var member : state.getMembers()) {
            if (member.address().equals(address)) {
                return member;
            }
        }
        return null;
    }

    // For Pekko, a node is still up while it gives its shards away.
    private static String word(Member member, NodeReports reports) {
        var isHandingOver =
                member.status().equals(MemberStatus.up()) && reports.phaseOf(member) == NodeReports.Phase.LEAVING;
        return word(isHandingOver ? MemberStatus.leaving() : member.status());
    }

    private static String word(MemberStatus status) {
        return status.toString().toLowerCase(Locale.ROOT);
    }
}
