package kontor.pekko.gateway;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.flow.GateId;
import kontor.pekko.Routed;
import kontor.pekko.node.AsyncOps;
import kontor.pekko.node.NodeContext;
import kontor.pekko.peer.ShardClient;
import org.jspecify.annotations.Nullable;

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

    /** Only the shard that owns a gate knows who has its permits. */
    CompletionStage<FlowFigures.Place> placeOf(int shard, String run) {
        return ask(shard, run, null)
                .thenCompose(place -> place.gate() instanceof GateId gate
                        ? ask(gate.shard(node.settings().shards()), run, gate)
                                .thenApply(atGate -> atGate.hold() == null ? place : atGate)
                        : CompletableFuture.completedStage(place));
    }

    private CompletionStage<FlowFigures.Place> ask(int shard, String run, @Nullable GateId gate) {
        return client.<FlowFigures.Place>ask(replyTo -> new Routed.PlaceOf(shard, run, gate, replyTo), TIMEOUT)
                .exceptionally(_ -> NOWHERE);
    }

    // A queue can outlive the rule options that created it.
    private boolean isInUse() {
        return node.model().rules().stream().anyMatch(rule -> rule.flow().hasGates())
                || node.status().queued() > 0;
    }
}
