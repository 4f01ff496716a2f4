package kontor.pekko.gateway;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.pekko.Routed;
import kontor.pekko.cluster.Membership;
import kontor.pekko.node.AsyncOps;
import kontor.pekko.node.NodeContext;
import kontor.pekko.peer.ShardClient;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Asks the shards of a batch whether they have room before any of them stores its part, so that a batch is refused as a whole. */
public final class BatchRoom {
    /** The role of the members that answer {@link Routed.Room}. */
    public static final String ROLE = "reports-room";

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final NodeContext node;
    private final ShardClient shards;

    BatchRoom(NodeContext node, ShardClient shards) {
        this.node = node;
        this.shards = shards;
    }

    /** Fails if a shard would refuse one of its messages. */
    CompletionStage<?> require(Map<Integer, List<Message>> byShard) {
        var mayAskAll = !node.settings().clustered() || Membership.allHave(node.system(), ROLE);
        var asked = byShard.entrySet().stream()
                .filter(part ->
                        mayAskAll || node.localShards().of(part.getKey()).isDone())
                .toList();
        return AsyncOps.each(asked, part -> refusals(part.getKey(), part.getValue()))
                .thenAccept(all -> {
                    if (all.stream().flatMap(List::stream).findFirst().orElse(null) instanceof Result.Full full) {
                        throw refusal(full);
                    }
                });
    }

    // A shard that does not answer is moving, and the submission waits for it.
    private CompletionStage<List<Result>> refusals(int shard, List<Message> messages) {
        var kinds = new HashMap<List<String>, Message>();
        messages.forEach(one -> kinds.computeIfAbsent(
                List.of(one.type(), one.subject()), _ -> one.withoutData().causedBy(null)));
        var local = node.localShards().of(shard);
        return shards.<Effect.Submitted>ask(
                        local.isDone() ? local.resultNow().actor() : node.region(),
                        replyTo -> new Routed.Room(shard, List.copyOf(kinds.values()), replyTo),
                        TIMEOUT)
                .thenApply(Effect.Submitted::results)
                .exceptionally(_ -> List.of());
    }

    /** Returns the error for a message without room, alone or in a batch. */
    static KontorException refusal(Result.Full full) {
        return new KontorException(
                Code.NODE_UNAVAILABLE,
                "too much is under way for " + full.message().type() + " about the subject '"
                        + full.message().subject() + "'" + (full.reason() == null ? "" : ": " + full.reason())
                        + "; send it again later");
    }
}
