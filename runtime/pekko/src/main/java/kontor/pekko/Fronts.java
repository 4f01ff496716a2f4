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

/** Sends requests to the shard actors, on whichever node they are. A shard that moves, or whose node dies, may never answer. */
final class Fronts {
    /** How long a shard may take to answer, in addition to the time that the caller waits for runs. */
    static final Duration PATIENCE = Duration.ofSeconds(20);
    /** The timeout of one attempt in a cluster, where attempts are retried. */
    private static final Duration CLUSTERED = Duration.ofSeconds(3);

    /** The interval at which a moving shard is pinged until it is up. */
    private static final Duration PROBE = Duration.ofMillis(500);

    private static final int PROBES = 6;
    private static final Duration AGAIN = Duration.ofMillis(50);

    private final Parts parts;
    private final Duplicates duplicates;

    /** For each unanswered attempt, the trigger that starts its retry. */
    private final Set<CompletableFuture<Void>> doubts = ConcurrentHashMap.newKeySet();

    /** The shards that are being pinged until they are up. All retries for a shard share one probe. */
    private final Map<Integer, CompletableFuture<Void>> arrivals = new ConcurrentHashMap<>();

    /** Messages for one shard. Their sender waits for the runs until {@code until}, a value of {@link System#nanoTime}. */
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
            // We do not know which node each attempt went to, so all are retried. That is safe: the ids are the same.
            membership.onRemoved(() -> List.copyOf(doubts).forEach(doubt -> doubt.complete(null)));
        }
    }

    /** Submits messages to their shard. Fails with KON-1507 if their outcome is unknown. */
    CompletionStage<List<Result>> submit(int shard, List<Message> messages, @Nullable Instant stamp, Duration wait) {
        var submission = new Submission(shard, messages, stamp, System.nanoTime() + wait.toNanos());
        return (parts.settings().clustered() ? insist(submission) : tryOnce(submission, PATIENCE))
                .exceptionallyCompose(failure -> cause(failure) instanceof Lost lost
                        ? duplicates.accepted(messages, lost)
                        : CompletableFuture.failedStage(failure));
    }

    /**
     * Submits a message whose id was just generated. A single node makes only one attempt, so it needs neither an actor for the
     * reply nor a record of the id.
     */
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
        // All parts of a batch take the same route, so that they stay in order.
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

    // An attempt stays open while it is retried: its shard may be healthy, and only that shard knows the secrets in an answer.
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

    // The tables are guaranteed to show everything that the previous owner accepted only when the next owner is up.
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

    // Pings overlap: one that went to a dead node is never answered, and a slow answer counts too.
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

    /** The shard stopped or did not answer, so the outcome of the request is unknown. */
    private static final class Lost extends KontorException {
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
