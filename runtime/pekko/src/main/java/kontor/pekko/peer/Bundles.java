package kontor.pekko.peer;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import kontor.pekko.LiveModel;
import kontor.pekko.cluster.Membership;
import kontor.pekko.node.Batches;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends all {@link PeerMessage}s for a node together, because a frame costs far more than its contents. The sending threads write the JSON,
 * so that the one stream to that node only copies bytes. Like any message between nodes, a bundle may be lost.
 */
public final class Bundles {
    /** The cluster role of the nodes that receive bundles. Those of earlier versions lack it. */
    public static final String ROLE = "receives-bundles";

    private static final Logger LOG = LoggerFactory.getLogger(Bundles.class);
    private static final String INBOX = "bundles";

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final LiveModel models;
    private final JsonMapper mapper;
    private final BundleInterval interval = new BundleInterval();
    private final Batches<Address, byte[]> queues = new Batches<>(ArrayList::new);
    private final Map<Address, ActorRef<Bundle>> inboxes = new ConcurrentHashMap<>();
    private final String ownInbox;
    private volatile BiConsumer<Address, PeerMessage> receiver = (_, _) -> {};

    public Bundles(ActorSystem<?> system, LiveModel models) {
        this.system = system;
        this.cluster = Cluster.get(system);
        this.models = models;
        this.mapper = NodeJson.mapper((ExtendedActorSystem) system.classicSystem());
        var inbox = system.systemActorOf(
                Behaviors.<Bundle>receiveMessage(bundle -> {
                    receive(bundle);
                    return Behaviors.same();
                }),
                INBOX,
                Props.empty());
        this.ownInbox = ActorRefResolver.get(system).toSerializationFormat(inbox);
    }

    public Address self() {
        return cluster.selfMember().address();
    }

    BundleInterval interval() {
        return interval;
    }

    // --- sending

    /** Whether a node is another member that is up and can receive bundles. */
    boolean reaches(Address node) {
        var member = Membership.memberAt(cluster.state(), node);
        return member != null
                && member.hasRole(ROLE)
                && member.status().equals(MemberStatus.up())
                && !node.equals(self());
    }

    /** Sends a message to all other members that can receive it. */
    public void broadcast(PeerMessage message) {
        var others = new HashSet<Address>();
        for (var member : cluster.state().getMembers()) {
            if (member.hasRole(ROLE) && !member.address().equals(self())) {
                others.add(member.address());
            }
        }
        inboxes.keySet().retainAll(others);
        others.forEach(node -> send(node, message));
    }

    /** Sends a message: at once after a silence, and otherwise with the next bundle for that node. */
    public void send(Address node, PeerMessage message) {
        try {
            if (queues.add(node, mapper.writeValueAsBytes(message))) {
                drain(node);
            }
        } catch (IOException e) {
            LOG.error("a message for {} cannot be written, and is dropped", node.hostPort(), e);
        }
    }

    // The next interval begins after the sending, so that bundles do not overtake each other.
    private void drain(Address node) {
        var messages = queues.take(node);
        if (messages.isEmpty()) {
            return;
        }
        try {
            long deployment = models.get().deployment().number();
            FrameBatches.ofEncoded(messages).forEach(some -> tell(node, new Bundle(ownInbox, deployment, some)));
        } finally {
            CompletableFuture.delayedExecutor(interval.nanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> drain(node));
        }
    }

    // An actor reference that is made from a path alone would not do. If a message for it arrives before the actor
    // exists, Pekko's compression of references sends all later ones to the dead letters, too.
    private void tell(Address node, Bundle bundle) {
        var inbox = inboxes.get(node);
        if (inbox == null) {
            system.classicSystem().actorSelection(node + "/system/" + INBOX).tell(bundle, null);
        } else {
            inbox.tell(bundle);
        }
    }

    // --- receiving

    /** Begins to pass each message that arrives, with its sender, to a receiver that must not block. */
    public void listen(BiConsumer<Address, PeerMessage> receiver) {
        this.receiver = receiver;
    }

    private void receive(Bundle bundle) {
        var inbox = ActorRefResolver.get(system).<Bundle>resolveActorRef(bundle.sender());
        var sender = inbox.path().address();
        inboxes.put(sender, inbox);
        if (bundle.deployment() > models.get().deployment().number()) {
            var _ = models.reach(bundle.deployment())
                    .thenRunAsync(() -> open(sender, bundle), system.executionContext());
        } else {
            open(sender, bundle);
        }
    }

    private void open(Address sender, Bundle bundle) {
        for (var bytes : bundle.messages()) {
            try {
                receiver.accept(sender, mapper.readValue(bytes, PeerMessage.class));
            } catch (IOException | RuntimeException e) {
                LOG.warn("a message from {} cannot be handled, and is dropped: {}", sender.hostPort(), e.toString());
            }
        }
    }
}
