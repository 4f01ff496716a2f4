package kontor.pekko;

import java.time.Clock;
import java.util.Map;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.model.Model;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Store;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What the actors of a node share.
 *
 * @param system the actor system
 * @param region where routed messages go
 * @param models what the node knows of its businesses
 * @param store where everything is kept
 * @param connectors the ways out, by name
 * @param clock the time
 * @param stamps the order of messages
 * @param settings how the node runs
 * @param live who listens to messages as they are accepted
 * @param awaited which types of messages runs wait for
 * @param status what the node tells about itself
 * @param ownership the epochs of its shards
 * @param fronts its fronts that are up
 * @param traffic its messages to other nodes
 */
record Parts(
        ActorSystem<?> system,
        ActorRef<Routed> region,
        LiveModel models,
        Store store,
        Map<String, Connector> connectors,
        Clock clock,
        LogicalClock stamps,
        NodeSettings settings,
        Live live,
        Awaited awaited,
        Status status,
        Ownership ownership,
        LocalFronts fronts,
        Traffic traffic) {
    Model model() {
        return models.get();
    }
}
