package kontor.pekko.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.event.Logging;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares a node dead as soon as its machine refuses connections to its port: its process has ended. A node that is only silent may be
 * paused or cut off, and is left to the split-brain resolver, which waits for it.
 */
public final class DeadProcesses {
    private static final Logger LOG = LoggerFactory.getLogger(DeadProcesses.class);

    /** A port must be closed twice with this pause in between, so that a proxy may restart. */
    private static final Duration PAUSE = Duration.ofMillis(400);

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final @Nullable RosterSeat seat;
    private final Takeover takeover;
    private final Set<Member> examined = ConcurrentHashMap.newKeySet();

    private DeadProcesses(ActorSystem<?> system, @Nullable RosterSeat seat, Takeover takeover) {
        this.system = system;
        this.cluster = Cluster.get(system);
        this.seat = seat;
        this.takeover = takeover;
    }

    public static void watch(ActorSystem<?> system, @Nullable RosterSeat seat, Takeover takeover) {
        var processes = new DeadProcesses(system, seat, takeover);
        var behavior = Behaviors.receiveMessage(event -> {
            processes.notice(event);
            return Behaviors.same();
        });
        var listener = Adapter.toClassic(
                system.systemActorOf(behavior, "dead-processes", DispatcherSelector.fromConfig(Membership.DISPATCHER)));
        processes.cluster.subscribe(
                listener, ClusterEvent.initialStateAsEvents(), ClusterEvent.UnreachableMember.class);
        system.classicSystem().eventStream().subscribe(listener, Logging.Warning.class);
    }

    // A broken connection shows seconds before the heartbeats are missed, but Pekko reports it only as a warning.
    private void notice(Object event) {
        if (event instanceof ClusterEvent.UnreachableMember unreachable) {
            suspect(unreachable.member());
        } else if (event instanceof Logging.Warning warning) {
            var text = String.valueOf(warning.message());
            members().stream()
                    .filter(member -> text.contains("outbound connection to [" + member.address() + "]"))
                    .forEach(this::suspect);
        }
    }

    private List<Member> members() {
        var members = new ArrayList<Member>();
        cluster.state().getMembers().forEach(members::add);
        return members;
    }

    private void suspect(Member member) {
        if (examined.add(member)) {
            // A virtual thread would wait behind the runs.
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    examine(member);
                } finally {
                    examined.remove(member);
                }
            });
        }
    }

    // A process that ends closes its connections and its port in any order, so the first look comes a little later.
    private void examine(Member suspect) {
        LockSupport.parkNanos(PAUSE.dividedBy(4).toNanos());
        if (!isStaying(suspect) || Ports.probe(suspect.address()) != Ports.State.CLOSED) {
            return;
        }
        LockSupport.parkNanos(PAUSE.toNanos());
        var others = members().stream()
                .filter(member -> !member.equals(suspect) && !member.equals(cluster.selfMember()))
                .map(Member::address)
                .toList();
        if (isDead(suspect.address(), others, seat != null, Ports::probe) && isStaying(suspect) && expels(suspect)) {
            LOG.warn("{} is declared dead: nothing listens on its port", suspect.address());
            takeover.begin();
            // Only an unreachable member is removed. This makes it one, without waiting for the failure detector.
            var unique =
                    new UniqueAddress(suspect.address(), suspect.uniqueAddress().longUid());
            system.classicSystem().eventStream().publish(new QuarantinedEvent(unique));
            cluster.down(suspect.address());
        }
    }

    // Compares members, not addresses: a new node may have the same address by now.
    private boolean isStaying(Member suspect) {
        var leaving = List.of(MemberStatus.exiting(), MemberStatus.down());
        return members().stream().anyMatch(member -> member.equals(suspect) && !leaving.contains(member.status()));
    }

    private boolean expels(Member suspect) {
        try {
            return seat == null || seat.expel(List.of(suspect));
        } catch (KontorException e) {
            LOG.debug("{} is left to the split-brain resolver", suspect.address(), e);
            return false;
        }
    }

    /**
     * A firewall also refuses connections, so only a node that can connect to a majority, itself included, decides. Half are enough if a
     * roster lets only one half win.
     */
    static <A> boolean isDead(A suspect, List<A> others, boolean hasRoster, Function<A, Ports.State> probe) {
        if (probe.apply(suspect) != Ports.State.CLOSED) {
            return false;
        }
        long side = 1
                + others.stream()
                        .filter(other -> probe.apply(other) == Ports.State.OPEN)
                        .count();
        long rest = others.size() + 2 - side;
        return hasRoster ? side >= rest : side > rest;
    }
}
