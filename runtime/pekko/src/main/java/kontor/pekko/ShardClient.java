package kontor.pekko;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.SameContent;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardMachine;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.jspecify.annotations.Nullable;

/** Sends requests to the shard actors, on whichever node they are. A shard that moves, or whose node dies, may never answer. */
final class ShardClient {
    /** How long a shard may take to answer, in addition to the time that the caller waits for runs. */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Parts parts;

    ShardClient(Parts parts) {
        this.parts = parts;
    }

    /** The shard stopped or did not answer, so the outcome of the request is unknown. */
    static final class Lost extends KontorException {
        private static final long serialVersionUID = 1L;

        Lost() {
            super(
                    "KON-1507",
                    "the shard restarted or moved before it could answer; what was asked for may have happened. Send it again under"
                            + " the same id");
        }
    }

    /** Sends one request. Fails with KON-1507 if the shard stops or does not answer in time. */
    <T> CompletionStage<T> ask(Function<ActorRef<Object>, Routed> message, Duration limit) {
        return ask(parts.region(), message, limit);
    }

    /** The same, to the region or directly to a shard actor of this node. */
    @SuppressWarnings("unchecked")
    <T> CompletionStage<T> ask(
            ActorRef<Routed> way, Function<ActorRef<Object>, Routed> message, Duration limit) {
        return AskPattern.<Routed, Object>ask(
                        way, message::apply, limit, parts.system().scheduler())
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        AsyncOps.cause(failure) instanceof TimeoutException ? new Lost() : failure))
                .thenCompose(answer -> answer instanceof ShardActor.ShardStopped
                        ? CompletableFuture.failedStage(new Lost())
                        : CompletableFuture.completedStage((T) answer));
    }
}
