package kontor.pekko;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.flow.FlowFigures;

/** Asks the shards which runs flow control holds back. A shard that does not answer fails no request. */
final class FlowQueries {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final FlowFigures.Place NOWHERE = new FlowFigures.Place(null);

    private final Parts parts;
    private final ShardClient client;

    FlowQueries(Parts parts, ShardClient client) {
        this.parts = parts;
        this.client = client;
    }

    CompletionStage<FlowFigures> figures() {
        if (!isInUse()) {
            return CompletableFuture.completedStage(FlowFigures.NONE);
        }
        var shards = IntStream.range(0, parts.settings().shards()).boxed().toList();
        return AsyncOps.each(shards, this::figures).thenApply(FlowFigures::sum);
    }

    private CompletionStage<FlowFigures> figures(int shard) {
        return client.<FlowFigures>ask(replyTo -> new Routed.Queues(shard, replyTo), PATIENCE)
                .exceptionally(_ -> FlowFigures.UNKNOWN);
    }

    CompletionStage<FlowFigures.Place> placeOf(int shard, String run) {
        return isInUse()
                ? client.<FlowFigures.Place>ask(replyTo -> new Routed.PlaceOf(shard, run, replyTo), PATIENCE)
                        .exceptionally(_ -> NOWHERE)
                : CompletableFuture.completedStage(NOWHERE);
    }

    // A queue can outlive the rule options that created it.
    private boolean isInUse() {
        return parts.model().rules().stream().anyMatch(rule -> rule.flow().hasGates())
                || parts.status().queued() > 0;
    }
}
