package kontor.pekko.peer;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import kontor.kernel.port.Futures;
import kontor.pekko.Routed;
import kontor.pekko.node.NodeContext;
import kontor.pekko.shard.ShardActor;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Sends requests to the shard actors, on whichever node they are. A shard that moves, or whose node dies, may never answer. */
public final class ShardClient {
    /** How long a shard may take to answer, in addition to the time that the caller waits for runs. */
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final NodeContext node;

    public ShardClient(NodeContext node) {
        this.node = node;
    }

    /** The shard stopped or did not answer, so the outcome of the request is unknown. */
    public static final class OutcomeUnknown extends KontorException {
        private static final long serialVersionUID = 1L;

        public OutcomeUnknown() {
            super(
                    Code.SHARD_MOVED,
                    "the shard restarted or moved before it could answer; what was asked for may have happened. Send it again under"
                            + " the same id");
        }
    }

    /** Sends one request. Fails with KON-1507 if the shard stops or does not answer in time. */
    public <T> CompletionStage<T> ask(Function<ActorRef<Object>, Routed> message, Duration timeout) {
        return ask(node.region(), message, timeout);
    }

    /** Sends a request that has no id, so that a second one would take effect again. The error names what to check first. */
    public <T> CompletionStage<T> askOnce(Function<ActorRef<Object>, Routed> message, String check) {
        return this.<T>ask(message, TIMEOUT)
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        Futures.cause(failure) instanceof OutcomeUnknown
                                ? new KontorException(
                                        Code.SHARD_MOVED,
                                        "the shard restarted or moved before it could answer, so the request may have taken effect. Look at "
                                                + check + " before you send it again")
                                : failure));
    }

    /** Sends one request to the region, or directly to a shard actor of this node. */
    @SuppressWarnings("unchecked")
    public <T> CompletionStage<T> ask(
            ActorRef<Routed> route, Function<ActorRef<Object>, Routed> message, Duration timeout) {
        return AskPattern.<Routed, Object>ask(
                        route, message::apply, timeout, node.system().scheduler())
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        Futures.cause(failure) instanceof TimeoutException ? new OutcomeUnknown() : failure))
                .thenCompose(answer -> answer instanceof ShardActor.ShardStopped
                        ? CompletableFuture.failedStage(new OutcomeUnknown())
                        : CompletableFuture.completedStage((T) answer));
    }
}
