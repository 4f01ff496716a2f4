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

/** Operations that {@link CompletionStage} lacks. */
final class AsyncOps {
    private AsyncOps() {}

    /** Starts an action for each item, and collects the results in order. */
    static <A, B> CompletionStage<List<B>> each(List<A> items, Function<A, CompletionStage<B>> action) {
        if (items.size() == 1) {
            return action.apply(items.getFirst()).thenApply(List::of);
        }
        var stages = items.stream()
                .map(action)
                .map(CompletionStage::toCompletableFuture)
                .toList();
        return CompletableFuture.allOf(stages.toArray(CompletableFuture[]::new))
                .thenApply(_ -> stages.stream().map(CompletableFuture::join).toList());
    }

    /** Starts an action after a pause. */
    static <T> CompletionStage<T> later(Duration pause, Supplier<CompletionStage<T>> action) {
        return CompletableFuture.supplyAsync(
                        action, CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS))
                .thenCompose(stage -> stage);
    }

    /** Unwraps the failure of a stage. */
    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

}
