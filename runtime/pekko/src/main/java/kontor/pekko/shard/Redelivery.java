package kontor.pekko.shard;

import kontor.kernel.shard.ShardCommand;
import kontor.pekko.Routed;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Passes the requests that a moving shard has never received on to its next owner. An operation on a run has no id by which a second
 * attempt could be recognized, so its sender cannot retry it. Only the node that discards it knows that it has had no effect.
 */
public final class Redelivery {
    /** Pekko names the handoff in its reason. Its other drops are due to overload, which a second attempt would add to. */
    private static final String HANDOFF = "handoff";

    private Redelivery() {}

    /** Redelivers the requests that this node's region drops when it hands a shard off. */
    public static void start(ActorSystem<?> system, ActorRef<Routed> region) {
        var listener = system.systemActorOf(
                Behaviors.<DeadLetter>receiveMessage(letter -> {
                    if (letter.message() instanceof Dropped drop
                            && drop.message() instanceof Routed request
                            && drop.reason().contains(HANDOFF)) {
                        passOn(request, region);
                    }
                    return Behaviors.same();
                }),
                "redelivery",
                Props.empty());
        system.eventStream().tell(new EventStream.Subscribe<>(DeadLetter.class, listener));
    }

    /** Sends a request that has had no effect to the region again, unless its sender retries it. */
    public static void passOn(Routed request, ActorRef<Routed> region) {
        if (isSentOnce(request)) {
            region.tell(request);
        }
    }

    // Submissions and envelopes must stay in order, which is why Pekko drops them.
    private static boolean isSentOnce(Routed request) {
        return switch (request) {
            case Routed.Operate _, Routed.Look _, Routed.Take _, Routed.Queues _, Routed.PlaceOf _ -> true;
            case Routed.Command(int _, var command) ->
                command instanceof ShardCommand.TickNow
                        || command instanceof ShardCommand.Backfill
                        || command instanceof ShardCommand.Pause;
            default -> false;
        };
    }
}
