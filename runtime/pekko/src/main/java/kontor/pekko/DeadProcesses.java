package kontor.pekko;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares a node dead as soon as it is unreachable and its machine refuses connections to its port: its process has ended. A node that is
 * only silent may be paused or cut off, and is left to the split-brain resolver, which waits for it.
 */
final class DeadProcesses {
    private static final Logger LOG = LoggerFactory.getLogger(DeadProcesses.class);
    private static final int TIMEOUT_MILLIS = 500;

    private DeadProcesses() {}

    enum Port {
        OPEN,
        CLOSED,
        SILENT
    }

    static void watch(ActorSystem<?> system) {
        var cluster = Cluster.get(system);
        var listener = system.systemActorOf(
                Behaviors.<ClusterEvent.UnreachableMember>receiveMessage(unreachable -> {
                    Thread.startVirtualThread(() -> examine(cluster, unreachable.member()));
                    return Behaviors.same();
                }),
                "dead-processes",
                Props.empty());
        cluster.subscribe(
                Adapter.toClassic(listener), ClusterEvent.initialStateAsEvents(), ClusterEvent.UnreachableMember.class);
    }

    private static void examine(Cluster cluster, Member suspect) {
        var others = new ArrayList<Address>();
        cluster.state().getMembers().forEach(member -> others.add(member.address()));
        others.removeAll(List.of(cluster.selfAddress(), suspect.address()));
        // Compares members, not addresses: a new node may have the same address by now.
        if (isDead(suspect.address(), others, DeadProcesses::probe)
                && cluster.state().getUnreachable().contains(suspect)) {
            LOG.warn("{} is declared dead: nothing listens on its port", suspect.address());
            cluster.down(suspect.address());
        }
    }

    /** A firewall also refuses connections, so only a node that can connect to a majority, itself included, decides. */
    static <A> boolean isDead(A suspect, List<A> others, Function<A, Port> probe) {
        return probe.apply(suspect) == Port.CLOSED
                && 2
                                * (1
                                        + others.stream()
                                                .filter(other -> probe.apply(other) == Port.OPEN)
                                                .count())
                        > others.size() + 2;
    }

    static Port probe(Address address) {
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(
                            address.getHost().orElseThrow(), address.getPort().orElseThrow()),
                    TIMEOUT_MILLIS);
            return Port.OPEN;
        } catch (ConnectException e) {
            return Port.CLOSED;
        } catch (IOException e) {
            return Port.SILENT;
        }
    }
}
