package kontor.pekko;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares a node dead as soon as it is unreachable and its machine refuses connections to its port: its process has ended. A node that is
 * only silent may be paused or cut off, and is left to the split-brain resolver, which waits for it.
 */
final class DeadProcesses {
    private static final Logger LOG = LoggerFactory.getLogger(DeadProcesses.class);

    private DeadProcesses() {}

    static void watch(ActorSystem<?> system, @Nullable RosterSeat seat) {
        var cluster = Cluster.get(system);
        var listener = system.systemActorOf(
                Behaviors.<ClusterEvent.UnreachableMember>receiveMessage(unreachable -> {
                    // A virtual thread would wait behind the runs.
                    Thread.ofPlatform().daemon().start(() -> examine(cluster, seat, unreachable.member()));
                    return Behaviors.same();
                }),
                "dead-processes",
                Props.empty());
        cluster.subscribe(
                Adapter.toClassic(listener), ClusterEvent.initialStateAsEvents(), ClusterEvent.UnreachableMember.class);
    }

    private static void examine(Cluster cluster, @Nullable RosterSeat seat, Member suspect) {
        var others = new ArrayList<Address>();
        cluster.state().getMembers().forEach(member -> others.add(member.address()));
        others.removeAll(List.of(cluster.selfAddress(), suspect.address()));
        // Compares members, not addresses: a new node may have the same address by now.
        if (isDead(suspect.address(), others, seat != null, Ports::probe)
                && cluster.state().getUnreachable().contains(suspect)
                && (seat == null || expels(seat, suspect))) {
            LOG.warn("{} is declared dead: nothing listens on its port", suspect.address());
            cluster.down(suspect.address());
        }
    }

    private static boolean expels(RosterSeat seat, Member suspect) {
        try {
            return seat.expel(List.of(suspect));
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
