package kontor.pekko.gateway;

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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.pekko.Routed;
import kontor.pekko.cluster.Membership;
import kontor.pekko.node.AsyncOps;
import kontor.pekko.node.NodeContext;
import kontor.pekko.peer.FrameBatches;
import kontor.pekko.peer.ShardClient;
import kontor.pekko.rule.RunTraces;
import kontor.pekko.shard.ShardActor;
import org.jspecify.annotations.Nullable;

/**
 * Takes messages from outside to their shards. Messages that are already stored are answered by {@link Duplicates}. In a cluster,
 * messages that a shard has not answered are resubmitted to its next owner, which is safe because their ids are the same.
 */
final class Submissions {
    /** The timeout of one attempt in a cluster, where attempts are retried. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);

    /** The interval at which a moving shard is pinged until it is up. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

    private static final int PROBES = 6;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    /** The submissions that have waited in a region for a moving shard are answered in this time. */
    private static final Executor AFTER_BUFFERED_SUBMISSIONS =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);

    private final NodeContext node;
    private final ShardClient shards;
    private final Duplicates duplicates;
    private final BatchRoom room;

    /** The submissions in flight, by message identity. */
    private final Map<String, CompletableFuture<Void>> inFlight = new ConcurrentHashMap<>();

    /** For each unanswered attempt, the trigger that starts its retry. */
    private final Set<RetryTrigger> retryTriggers = ConcurrentHashMap.newKeySet();

    /** The shards that are being pinged until they are up. All retries for a shard share one probe. */
    private final Map<Integer, CompletableFuture<Void>> probes = new ConcurrentHashMap<>();

    private record RetryTrigger(int shard, CompletableFuture<Void> fired) {
        void fire() {
            fired.complete(null);
        }
    }

    /** Messages for one shard. Their sender waits for the runs until {@code until}, a value of {@link System#nanoTime}. */
    private record Submission(
            int shard, List<Message> messages, @Nullable Instant stamp, long until) {
        Duration waitLeft() {
            return Duration.ofNanos(Math.max(0, until - System.nanoTime()));
        }

        boolean isOverdue() {
            return System.nanoTime() - until > ShardClient.TIMEOUT.toNanos();
        }
    }

    Submissions(NodeContext node, Membership membership, ShardClient shards) {
        this.node = node;
        this.shards = shards;
        this.duplicates = new Duplicates(node);
        this.room = new BatchRoom(node, shards);
        if (node.settings().clustered()) {
            // We do not know which node each attempt went to, so all are retried. That is safe: the ids are the same.
            membership.onRemoved(() -> List.copyOf(retryTriggers).forEach(RetryTrigger::fire));
            node.homes().onStarted(this::retryEarlierAttempts);
        }
    }

    // Without this, an attempt that was dropped during a move would be retried only after the whole time that its
    // caller waits for runs.
    private void retryEarlierAttempts(int shard) {
        var earlier = retryTriggers.stream()
                .filter(trigger -> trigger.shard() == shard)
                .toList();
        if (!earlier.isEmpty()) {
            AFTER_BUFFERED_SUBMISSIONS.execute(
                    () -> earlier.stream().filter(retryTriggers::contains).forEach(RetryTrigger::fire));
        }
    }

    /** See {@link kontor.kernel.port.Gateway#submit}. */
    CompletionStage<List<Admitted>> submit(List<Message> messages, Duration wait, boolean fresh) {
        var full = node.store().diskFull();
        if (full != null) {
            return CompletableFuture.failedStage(full);
        }
        if (fresh && messages.size() == 1) {
            var message = messages.getFirst();
            return submitFresh(node.shardOf(message.subject()), message, wait)
                    .thenCompose(results -> admitted(results.getFirst(), wait).thenApply(List::of));
        }
        return oneAtATime(messages, () -> submitUnlessStored(messages, wait));
    }

    /** Serializes submissions that share a message identity, so that the later one sees the result of the earlier one. */
    private <T> CompletionStage<T> oneAtATime(List<Message> messages, Supplier<CompletionStage<T>> submit) {
        var done = new CompletableFuture<Void>();
        var mine = new ArrayList<String>();
        for (var message : messages) {
            var key = message.identity();
            var before = inFlight.putIfAbsent(key, done);
            if (before != null && before != done) {
                mine.forEach(one -> inFlight.remove(one, done));
                done.complete(null);
                return before.thenCompose(_ -> oneAtATime(messages, submit));
            }
            mine.add(key);
        }
        return submit.get().whenComplete((_, _) -> {
            mine.forEach(one -> inFlight.remove(one, done));
            done.complete(null);
        });
    }

    // Messages that the store already has are answered from it. The others go to their shards.
    private CompletionStage<List<Admitted>> submitUnlessStored(List<Message> messages, Duration wait) {
        return duplicates.lookUp(messages).thenCompose(found -> {
            for (int i = 0; i < messages.size(); i++) {
                var before = found.get(i);
                if (before.isPresent()) {
                    duplicates.refuseConflict(messages.get(i), before.get());
                }
            }
            return submitNew(messages, found, wait);
        });
    }

    private CompletionStage<List<Admitted>> submitNew(
            List<Message> messages, List<Optional<LoggedMessage>> found, Duration wait) {
        Map<Integer, List<Message>> byShard = new TreeMap<>();
        for (int i = 0; i < messages.size(); i++) {
            if (found.get(i).isEmpty()) {
                byShard.computeIfAbsent(node.shardOf(messages.get(i).subject()), _ -> new ArrayList<>())
                        .add(messages.get(i));
            }
        }
        return messages.size() == 1
                ? submitParts(messages, byShard, wait)
                : room.require(byShard).thenCompose(_ -> submitParts(messages, byShard, wait));
    }

    private CompletionStage<List<Admitted>> submitParts(
            List<Message> messages, Map<Integer, List<Message>> byShard, Duration wait) {
        var chunks = new ArrayList<Chunk>();
        byShard.forEach(
                (shard, some) -> FrameBatches.ofMessages(some).forEach(chunk -> chunks.add(new Chunk(shard, chunk))));
        // A whole batch gets one timestamp, whichever shard takes its part first.
        var stamp = messages.size() > 1 ? node.stamps().stamp(node.clock().instant()) : null;
        var asked = AsyncOps.each(chunks, chunk -> submitToShard(chunk.shard(), chunk.messages(), stamp, wait));
        return asked.thenCompose(answers -> {
            var results = new HashMap<String, Result>();
            answers.forEach(
                    list -> list.forEach(result -> results.put(result.message().identity(), result)));
            return AsyncOps.each(messages, message -> {
                var result = results.get(message.identity());
                return result == null ? duplicates.originalReply(message, wait) : admitted(result, wait);
            });
        });
    }

    /** The part of a batch that goes to a shard in one request. */
    private record Chunk(int shard, List<Message> messages) {}

    /** Converts a shard's result into the reply to the sender. */
    CompletionStage<Admitted> admitted(Result result, Duration wait) {
        return switch (result) {
            case Result.Taken(var message, var done, var runs, var answer) ->
                CompletableFuture.completedStage(new Admitted(
                        message.id(), message.type(), false, done, runs, answer, RunTraces.placeOf(message, node)));
            case Result.Duplicate(var message) -> duplicates.originalReply(message, wait);
            // The hashes differ. Only a comparison with the original shows whether the contents do.
            case Result.Conflict(var message) -> duplicates.originalReply(message, wait);
            case Result.Full full -> CompletableFuture.failedStage(BatchRoom.refusal(full));
        };
    }

    // --- the messages of one shard

    /** Submits messages to their shard. Fails with KON-1507 if their outcome is unknown. */
    private CompletionStage<List<Result>> submitToShard(
            int shard, List<Message> messages, @Nullable Instant stamp, Duration wait) {
        var submission = new Submission(shard, messages, stamp, System.nanoTime() + wait.toNanos());
        return (node.settings().clustered()
                        ? withRetry(submission, this::firstAttempt)
                        : attempt(submission, ShardClient.TIMEOUT))
                .exceptionallyCompose(failure -> Futures.cause(failure) instanceof ShardClient.OutcomeUnknown lost
                        ? duplicates.confirmFromStore(messages, lost)
                        : CompletableFuture.failedStage(failure));
    }

    /**
     * Submits a message whose id was just generated. A single node makes only one attempt, so it needs neither an actor for the
     * reply nor a record of the id.
     */
    private CompletionStage<List<Result>> submitFresh(int shard, Message message, Duration wait) {
        var local = node.localShards().of(shard);
        if (node.settings().clustered() || !local.isDone()) {
            return submitToShard(shard, List.of(message), null, wait);
        }
        var answer = new CompletableFuture<Object>();
        var timer = node.system()
                .scheduler()
                .scheduleOnce(
                        wait.plus(ShardClient.TIMEOUT),
                        () -> answer.complete(new ShardActor.ShardStopped()),
                        node.system().executionContext());
        local.resultNow().actor().tell(new Routed.SubmitFresh(message, wait, answer));
        return answer.thenCompose(given -> {
            timer.cancel();
            return given instanceof Effect effect
                    ? results(effect, List.of(message))
                    : duplicates.confirmFromStore(List.of(message), new ShardClient.OutcomeUnknown());
        });
    }

    private CompletionStage<List<Result>> attempt(Submission submission, Duration timeout) {
        var wait = submission.waitLeft();
        // All parts of a batch take the same route, so that they stay in order.
        var local = node.localShards().of(submission.shard());
        var route =
                submission.stamp() == null && local.isDone() ? local.resultNow().actor() : node.region();
        return shards.<Effect>ask(
                        route,
                        replyTo -> new Routed.Submit(
                                submission.shard(), submission.messages(), wait, submission.stamp(), replyTo),
                        wait.plus(timeout))
                .thenCompose(effect -> results(effect, submission.messages()));
    }

    // A full disk also ends the wait for runs whose messages are stored.
    private CompletionStage<List<Result>> results(Effect answer, List<Message> messages) {
        return answer instanceof Effect.Operated refusal && refusal.refused() != null
                ? duplicates.confirmFromStore(messages, refusal.refused())
                : CompletableFuture.completedStage(((Effect.Submitted) answer).results());
    }

    // --- retries, in a cluster

    // A retry travels alone, so that it does not wait for another shard. So do the parts of a batch, which must stay in
    // order.
    private CompletionStage<List<Result>> firstAttempt(Submission submission) {
        var peer = submission.stamp() == null ? node.peers().of(submission.shard()) : null;
        if (peer == null) {
            return attempt(submission, ATTEMPT_TIMEOUT);
        }
        var wait = submission.waitLeft();
        return node.peers()
                .submit(peer, submission.shard(), submission.messages(), wait, wait.plus(ATTEMPT_TIMEOUT))
                .thenCompose(effect -> results(effect, submission.messages()));
    }

    // An attempt stays open while it is retried: its shard may be healthy, and only that shard knows the secrets in an
    // answer.
    private CompletionStage<List<Result>> withRetry(
            Submission submission, Function<Submission, CompletionStage<List<Result>>> attempt) {
        var trigger = new RetryTrigger(submission.shard(), new CompletableFuture<>());
        retryTriggers.add(trigger);
        var next = trigger.fired().thenCompose(_ -> retryWhenUp(submission));
        return attempt.apply(submission)
                .exceptionallyCompose(failure -> {
                    if (!(Futures.cause(failure) instanceof ShardClient.OutcomeUnknown)) {
                        return CompletableFuture.failedStage(failure);
                    }
                    trigger.fire();
                    return next;
                })
                .applyToEither(next, results -> results)
                .whenComplete((_, _) -> retryTriggers.remove(trigger));
    }

    // The tables are guaranteed to show everything that the previous owner accepted only when the next owner is up.
    private CompletionStage<List<Result>> retryWhenUp(Submission submission) {
        if (submission.isOverdue()) {
            return CompletableFuture.failedStage(new ShardClient.OutcomeUnknown());
        }
        var up = new CompletableFuture<Void>();
        var shared = probes.putIfAbsent(submission.shard(), up);
        if (shared == null) {
            probe(submission.shard(), up, PROBES);
        }
        return (shared == null ? up : shared)
                .handle((_, silent) -> silent == null ? resubmitMissing(submission) : retryWhenUp(submission))
                .thenCompose(results -> results);
    }

    // Pings overlap: one that went to a dead node is never answered, and a slow answer counts too.
    private void probe(int shard, CompletableFuture<Void> up, int left) {
        if (left == 0) {
            probes.remove(shard, up);
            up.completeExceptionally(new ShardClient.OutcomeUnknown());
        } else if (!up.isDone()) {
            shards.ask(replyTo -> new Routed.Ping(shard, replyTo.narrow()), ATTEMPT_TIMEOUT)
                    .thenRun(() -> {
                        probes.remove(shard, up);
                        up.complete(null);
                    });
            CompletableFuture.delayedExecutor(PROBE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> probe(shard, up, left - 1));
        }
    }

    private CompletionStage<List<Result>> resubmitMissing(Submission submission) {
        return duplicates.lookUp(submission.messages()).thenCompose(found -> {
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
                    : AsyncOps.later(
                            RETRY_PAUSE,
                            () -> withRetry(
                                    new Submission(submission.shard(), missing, submission.stamp(), submission.until()),
                                    again -> attempt(again, ATTEMPT_TIMEOUT)));
            return rest.thenCompose(results -> AsyncOps.each(
                    Stream.concat(stored.stream(), results.stream()).toList(),
                    result -> duplicates.afterResubmission(result, submission.waitLeft())));
        });
    }
}
