package kontor.pekko;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks the fronts, wherever they are. One that moves, or whose node dies, may not answer: messages are handed to whoever has the
 * shard next, because their ids are the same.
 */
final class Fronts {
    /** How long a front may take, on top of what the caller waits for runs. */
    static final Duration PATIENCE = Duration.ofSeconds(20);
    /** How long one try takes where there are several. */
    private static final Duration CLUSTERED = Duration.ofSeconds(3);

    /** How often a shard that is on its way is asked whether it has arrived. */
    private static final Duration PROBE = Duration.ofMillis(500);

    private static final int PROBES = 6;
    private static final Duration AGAIN = Duration.ofMillis(50);

    private final Parts parts;
    private final Duplicates duplicates;

    /** For each try that has no answer yet, what starts the next one. */
    private final Set<CompletableFuture<Void>> doubts = ConcurrentHashMap.newKeySet();

    /** The shards that are being asked whether they are up; all tries for a shard share that. */
    private final Map<Integer, CompletableFuture<Void>> arrivals = new ConcurrentHashMap<>();

    /** Messages for a shard, whose sender waits for their runs until a time of {@link System#nanoTime}. */
    private record Submission(
            int shard, List<Message> messages, @Nullable Instant stamp, long until) {
        Duration waitLeft() {
            return Duration.ofNanos(Math.max(0, until - System.nanoTime()));
        }

        boolean isOverdue() {
            return System.nanoTime() - until > PATIENCE.toNanos();
        }
    }

    Fronts(Parts parts, Membership membership, Duplicates duplicates) {
        this.parts = parts;
        this.duplicates = duplicates;
        if (parts.settings().clustered()) {
            // Which node each try went to is not known here.
            membership.onRemoved(() -> List.copyOf(doubts).forEach(doubt -> doubt.complete(null)));
        }
    }

    /** Hands messages of a shard to its front; fails with KON-1507 where nobody can say what became of them. */
    CompletionStage<List<Result>> submit(int shard, List<Message> messages, @Nullable Instant stamp, Duration wait) {
        var submission = new Submission(shard, messages, stamp, System.nanoTime() + wait.toNanos());
        return (parts.settings().clustered() ? insist(submission) : tryOnce(submission, PATIENCE))
                .exceptionallyCompose(failure -> cause(failure) instanceof Lost lost
                        ? duplicates.accepted(messages, lost)
                        : CompletableFuture.failedStage(failure));
    }

    /** The same for a message whose id was made just now. A single node tries once, so it needs no actor for the answer, and no memory of the id. */
    CompletionStage<List<Result>> submitFresh(int shard, Message message, Duration wait) {
        var local = parts.fronts().of(shard);
        if (parts.settings().clustered() || !local.isDone()) {
            return submit(shard, List.of(message), null, wait);
        }
        var answer = new CompletableFuture<Object>();
        var timer = parts.system()
                .scheduler()
                .scheduleOnce(
                        wait.plus(PATIENCE),
                        () -> answer.complete(new ShardActor.ShardStopped()),
                        parts.system().executionContext());
        local.resultNow().actor().tell(new Routed.SubmitFresh(message, wait, answer));
        return answer.thenCompose(given -> {
            timer.cancel();
            return given instanceof Effect effect
                    ? results(effect, List.of(message))
                    : duplicates.accepted(List.of(message), new Lost());
        });
    }

    private CompletionStage<List<Result>> tryOnce(Submission submission, Duration patience) {
        var wait = submission.waitLeft();
        // The parts of a batch all take the same way, so that they stay in order.
        var local = parts.fronts().of(submission.shard());
        var way =
                submission.stamp() == null && local.isDone() ? local.resultNow().actor() : parts.region();
        return this.<Effect>ask(
                        way,
                        replyTo -> new Routed.Submit(
                                submission.shard(), submission.messages(), wait, submission.stamp(), replyTo),
                        wait.plus(patience))
                .thenCompose(effect -> results(effect, submission.messages()));
    }

    // A full disk also ends the wait for runs whose messages are stored.
    private CompletionStage<List<Result>> results(Effect answer, List<Message> messages) {
        return answer instanceof Effect.Operated refusal && refusal.refused() != null
                ? duplicates.accepted(messages, refusal.refused())
                : CompletableFuture.completedStage(((Effect.Submitted) answer).results());
    }

    // A try in doubt stays open beside the next: its front may be well, and alone knows an answer's secrets.
    private CompletionStage<List<Result>> insist(Submission submission) {
        var doubt = new CompletableFuture<Void>();
        doubts.add(doubt);
        var next = doubt.thenCompose(_ -> whenUp(submission));
        return tryOnce(submission, CLUSTERED)
                .exceptionallyCompose(failure -> {
                    if (!(cause(failure) instanceof Lost)) {
                        return CompletableFuture.failedStage(failure);
                    }
                    doubt.complete(null);
                    return next;
                })
                .applyToEither(next, results -> results)
                .whenComplete((_, _) -> doubts.remove(doubt));
    }

    // Only when the next owner is up do the tables show all that the last one has accepted.
    private CompletionStage<List<Result>> whenUp(Submission submission) {
        if (submission.isOverdue()) {
            return CompletableFuture.failedStage(new Lost());
        }
        var up = new CompletableFuture<Void>();
        var shared = arrivals.putIfAbsent(submission.shard(), up);
        if (shared == null) {
            probe(submission.shard(), up, PROBES);
        }
        return (shared == null ? up : shared)
                .handle((_, silent) -> silent == null ? again(submission) : whenUp(submission))
                .thenCompose(results -> results);
    }

    // Probes overlap: one that went to a dead node is never answered, and a slow answer counts, too.
    private void probe(int shard, CompletableFuture<Void> up, int left) {
        if (left == 0) {
            arrivals.remove(shard, up);
            up.completeExceptionally(new Lost());
        } else if (!up.isDone()) {
            ask(replyTo -> new Routed.Ping(shard, replyTo.narrow()), CLUSTERED).thenRun(() -> {
                arrivals.remove(shard, up);
                up.complete(null);
            });
            CompletableFuture.delayedExecutor(PROBE.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> probe(shard, up, left - 1));
        }
    }

    private CompletionStage<List<Result>> again(Submission submission) {
        return LocalGateway.each(
                        submission.messages(), message -> parts.store().message(message.source(), message.id()))
                .thenCompose(found -> {
                    var missing = new ArrayList<Message>();
                    var stored = new ArrayList<Result>();
                    for (int i = 0; i < found.size(); i++) {
                        var message = submission.messages().get(i);
                        if (found.get(i).isEmpty()) {
                            missing.add(message);
                        } else {
                            stored.add(new Result.Duplicate(message));
                        }
                    }
                    CompletionStage<List<Result>> rest = missing.isEmpty()
                            ? CompletableFuture.completedStage(List.of())
                            : Duplicates.later(
                                    AGAIN,
                                    () -> insist(new Submission(
                                            submission.shard(), missing, submission.stamp(), submission.until())));
                    return rest.thenCompose(results -> LocalGateway.each(
                            Stream.concat(stored.stream(), results.stream()).toList(),
                            result -> duplicates.ownTry(result, submission.waitLeft())));
                });
    }

    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** The front that was asked is gone. */
    private static final class Lost extends KontorException {
        private static final long serialVersionUID = 1L;

        Lost() {
            super(
                    "KON-1507",
                    "the shard restarted or moved before it could answer; what was asked for may have happened. Send it again under"
                            + " the same id");
        }
    }

    /** Asks once; fails with KON-1507 where the front is gone or does not answer. */
    <T> CompletionStage<T> ask(Function<ActorRef<Object>, Routed> message, Duration limit) {
        return ask(parts.region(), message, limit);
    }

    @SuppressWarnings("unchecked")
    private <T> CompletionStage<T> ask(
            ActorRef<Routed> way, Function<ActorRef<Object>, Routed> message, Duration limit) {
        return AskPattern.<Routed, Object>ask(
                        way, message::apply, limit, parts.system().scheduler())
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        cause(failure) instanceof TimeoutException ? new Lost() : failure))
                .thenCompose(answer -> answer instanceof ShardActor.ShardStopped
                        ? CompletableFuture.failedStage(new Lost())
                        : CompletableFuture.completedStage((T) answer));
    }
}
