package kontor.pekko.gateway;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.SameContent;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.pekko.Routed;
import kontor.pekko.node.AsyncOps;
import kontor.pekko.node.NodeContext;
import kontor.pekko.rule.RunTraces;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.jspecify.annotations.Nullable;

/**
 * Answers a message that is already in the store: with the original reply if the content is the same, otherwise with a conflict.
 */
final class Duplicates {
    /** The pause after a shard has failed to answer. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration MAX_WATCH = Duration.ofSeconds(10);

    private final NodeContext node;

    Duplicates(NodeContext node) {
        this.node = node;
    }

    /** Returns the stored original of each message, where there is one. */
    CompletionStage<List<Optional<LoggedMessage>>> lookUp(List<Message> messages) {
        return AsyncOps.each(messages, message -> node.store().message(message.source(), message.id()));
    }

    /**
     * Returns the reply to the original message. With a positive {@code wait}, completes when its runs have ended or the time is
     * up.
     */
    CompletionStage<Admitted> originalReply(Message message, Duration wait) {
        return originalReply(message, System.nanoTime() + wait.toNanos());
    }

    // A shard reports a duplicate only after the original is durable.
    private CompletionStage<Admitted> originalReply(Message message, long untilNanos) {
        return node.store().message(message.source(), message.id()).thenCompose(found -> {
            var first = found.orElseThrow(() -> new KontorException(
                    Code.NODE_UNAVAILABLE,
                    "the first message with the id '" + message.id() + "' cannot be read yet; try again"));
            refuseConflict(message, first);
            var open = first.runs().stream().filter(run -> !run.state().ended()).findFirst();
            var left = Duration.ofNanos(untilNanos - System.nanoTime());
            return open.isEmpty() || !left.isPositive()
                    ? CompletableFuture.completedStage(admitted(first))
                    : watch(first.message(), open.get().id(), left)
                            .thenCompose(_ -> originalReply(message, untilNanos));
        });
    }

    private CompletionStage<Boolean> watch(Message message, String run, Duration wait) {
        int shard = node.shardOf(message.subject());
        // Waits in slices, because a node that dies does not answer.
        var part = wait.compareTo(MAX_WATCH) < 0 ? wait : MAX_WATCH;
        return AskPattern.<Routed, Object>ask(
                        node.region(),
                        replyTo -> new Routed.Watch(shard, run, part, replyTo),
                        part.plus(PAUSE),
                        node.system().scheduler())
                .handle((answer, _) -> answer instanceof Effect.Operated operated && operated.refused() == null)
                .thenCompose(answered -> answered
                        ? CompletableFuture.completedStage(true)
                        : AsyncOps.later(PAUSE, () -> CompletableFuture.completedStage(false)));
    }

    /**
     * For messages whose shard has not confirmed them: returns their results if the store has all of them, otherwise fails with
     * {@code failure}.
     */
    CompletionStage<List<Result>> confirmFromStore(List<Message> messages, KontorException failure) {
        return lookUp(messages).thenApply(found -> {
            var results = new ArrayList<Result>();
            for (int i = 0; i < messages.size(); i++) {
                var stored = found.get(i).orElseThrow(() -> failure);
                // Another node may have accepted a different message under this id in the meantime.
                refuseConflict(messages.get(i), stored);
                results.add(taken(stored));
            }
            return results;
        });
    }

    /**
     * Corrects the result of a message that this node has resubmitted: a duplicate is the node's own earlier attempt, so it
     * counts as accepted.
     */
    CompletionStage<Result> afterResubmission(Result result, Duration wait) {
        return result instanceof Result.Duplicate(var message)
                ? originalReply(message, wait)
                        .thenApply(first -> new Result.Taken(message, first.done(), first.runs(), first.answer()))
                : CompletableFuture.completedStage(result);
    }

    private Result.Taken taken(LoggedMessage logged) {
        var admitted = admitted(logged);
        return new Result.Taken(logged.message(), admitted.done(), admitted.runs(), admitted.answer());
    }

    private Admitted admitted(LoggedMessage found) {
        var message = found.message();
        Outcome answer = null;
        for (var run : found.runs()) {
            var rule = node.model().rule(run.rule());
            if (rule != null && rule.answers()) {
                answer = answer(run);
            }
        }
        var runs = found.runs().stream()
                .map(run -> new RunView(run.id(), run.rule(), run.state(), run.error()))
                .toList();
        var done = runs.stream().allMatch(run -> run.state().ended());
        var place = RunTraces.placeOf(message, node);
        return new Admitted(message.id(), message.type(), true, done, runs, answer, place);
    }

    // The same outcome that the original request received.
    private static @Nullable Outcome answer(RunBrief run) {
        return switch (run.state()) {
            case COMPLETED -> run.result() == null ? null : new Outcome.Done(run.result());
            case FAILED, REFUSED -> run.error();
            // A cancelled run with an error is a failed run that was dismissed.
            case CANCELLED -> run.error() == null ? Outcome.CANCELLED : run.error();
            case RUNNING, SLEEPING, WAITING, BLOCKED, RETRYING -> null;
        };
    }

    /** Fails with KON-1409 if a message differs from its stored original. */
    void refuseConflict(Message given, LoggedMessage original) {
        if (!SameContent.repeats(given, original.message(), node.model())) {
            throw conflict(given);
        }
    }

    private static KontorException conflict(Message message) {
        return new KontorException(
                Code.ID_REUSED,
                "the id '" + message.id() + "' was used before with other content; a retry sends the same"
                        + " body, a new message needs a new id");
    }
}
