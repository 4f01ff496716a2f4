package kontor.pekko;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import kontor.kernel.message.Message;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Sends submissions for the shards of another node together, and their answers too: a message between nodes costs far more than its
 * contents. A bundle is routed like its first submission, so a wrong guess about the others only costs them a further hop.
 */
final class Bundles {
    /** The cluster role of the nodes that can open a bundle. Those of earlier versions lack it. */
    static final String ROLE = "opens-bundles";

    /** The least time between two bundles for a node. The first after a silence leaves at once. */
    private static final Executor AFTER_INTERVAL =
            CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run);

    /** A part without an answer is repeated by its sender, long before this. */
    private static final Duration OVERTIME = ShardClient.TIMEOUT;

    private final ActorSystem<?> system;
    private final ActorRef<Routed> region;
    private final LocalShards localShards;
    private final Homes homes;
    private final ActorRef<Object> inbox;
    private final Batches<Address, Routed.Bundle.Part> parts = new Batches<>(ArrayList::new);
    private final Batches<ActorRef<Object>, Answer> answers = new Batches<>(ArrayList::new);
    private final Map<Long, CompletableFuture<Effect>> unanswered = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    /** The answer to a part: its results or its refusal. With neither, its outcome is unknown. */
    record Answer(
            long number,
            @Nullable List<Result> results,
            @Nullable KontorException refused) {}

    /** Answers to the parts of any of a node's bundles. */
    record Answers(List<Answer> answers) {}

    Bundles(ActorSystem<?> system, ActorRef<Routed> region, LocalShards localShards, Homes homes) {
        this.system = system;
        this.region = region;
        this.localShards = localShards;
        this.homes = homes;
        this.inbox = system.systemActorOf(
                Behaviors.receiveMessage(received -> {
                    ((Answers) received).answers().forEach(this::complete);
                    return Behaviors.same();
                }),
                "answers",
                Props.empty());
    }

    // --- sending

    /** Submits like {@link ShardClient#ask}, or returns null if the shard's node is not known. */
    @Nullable
    CompletionStage<Effect> submit(int shard, List<Message> messages, Duration wait, Duration timeout) {
        var home = homes.of(shard);
        if (home == null) {
            return null;
        }
        long number = numbers.incrementAndGet();
        var answer = new CompletableFuture<Effect>();
        unanswered.put(number, answer);
        var timer = system.scheduler()
                .scheduleOnce(timeout, () -> complete(new Answer(number, null, null)), system.executionContext());
        if (parts.add(home, new Routed.Bundle.Part(number, shard, messages, wait))) {
            drain(parts, home, this::send);
        }
        return answer.whenComplete((_, _) -> timer.cancel());
    }

    private void send(List<Routed.Bundle.Part> all) {
        FrameBatches.ofParts(all)
                .forEach(some -> region.tell(new Routed.Bundle(some.getFirst().shard(), some, inbox)));
    }

    private static <K, T> void drain(Batches<K, T> queues, K key, Consumer<List<T>> send) {
        var items = queues.take(key);
        if (!items.isEmpty()) {
            AFTER_INTERVAL.execute(() -> drain(queues, key, send));
            send.accept(items);
        }
    }

    private void complete(Answer answer) {
        var waiting = unanswered.remove(answer.number());
        if (waiting == null) {
            return;
        }
        if (answer.results() != null) {
            waiting.complete(new Effect.Submitted(inbox, answer.results()));
        } else if (answer.refused() != null) {
            waiting.complete(new Effect.Operated(inbox, null, answer.refused()));
        } else {
            waiting.completeExceptionally(new ShardClient.OutcomeUnknown());
        }
    }

    // --- receiving

    /** Passes each part to its shard. */
    void open(Routed.Bundle bundle) {
        for (var part : bundle.parts()) {
            var local = localShards.of(part.shard());
            AskPattern.<Routed, Object>ask(
                            local.isDone() ? local.resultNow().actor() : region,
                            replyTo -> new Routed.Submit(part.shard(), part.messages(), part.patience(), replyTo),
                            part.patience().plus(OVERTIME),
                            system.scheduler())
                    .thenAccept(reply -> answer(bundle.replyTo(), answerOf(part.number(), reply)));
        }
    }

    private static Answer answerOf(long number, Object reply) {
        return switch (reply) {
            case Effect.Submitted submitted -> new Answer(number, submitted.results(), null);
            case Effect.Operated refusal -> new Answer(number, null, refusal.refused());
            default -> new Answer(number, null, null);
        };
    }

    private void answer(ActorRef<Object> sender, Answer answer) {
        if (answers.add(sender, answer)) {
            drain(answers, sender, all -> FrameBatches.ofAnswers(all).forEach(some -> sender.tell(new Answers(some))));
        }
    }
}
