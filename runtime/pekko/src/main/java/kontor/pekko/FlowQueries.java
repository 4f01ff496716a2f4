package kontor.pekko;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.flow.FlowFigures;

/** Asks the shards which runs flow control holds back. A shard that does not answer fails no request. */
final class FlowQueries {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final FlowFigures.Place NOWHERE = new FlowFigures.Place(null);

    private final NodeContext node;
    private final ShardClient client;

    FlowQueries(NodeContext node, ShardClient client) {
        this.node = node;
        this.client = client;
    }

    CompletionStage<FlowFigures> metrics() {
        if (!isInUse()) {
            return CompletableFuture.completedStage(FlowFigures.NONE);
        }
        var shards = IntStream.range(0, node.settings().shards()).boxed().toList();
        return AsyncOps.each(shards, this::metrics).thenApply(FlowFigures::sum);
    }

    private CompletionStage<FlowFigures> metrics(int shard) {
        return client.<FlowFigures>ask(replyTo -> new Routed.Queues(shard, replyTo), TIMEOUT)
                .exceptionally(_ -> FlowFigures.UNKNOWN);
    }

    CompletionStage<FlowFigures.Place> placeOf(int shard, String run) {
        return isInUse()
                ? client.<FlowFigures.Place>ask(replyTo -> new Routed.PlaceOf(shard, run, replyTo), TIMEOUT)
                        .exceptionally(_ -> NOWHERE)
                : CompletableFuture.completedStage(NOWHERE);
    }

    // A queue can outlive the rule options that created it.
    private boolean isInUse() {
        return node.model().rules().stream().anyMatch(rule -> rule.flow().hasGates())
                || node.status().queued() > 0;
    }
}
