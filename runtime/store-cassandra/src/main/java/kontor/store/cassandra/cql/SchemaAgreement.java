package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.EndPoint;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kontor.kernel.backend.Parallel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Waits until all live Cassandra nodes have the schema of a given node; until then, they may deny that a new table
 * exists. Each node is asked itself: it gets a change at once, but its peers learn of that by gossip, seconds later.
 */
final class SchemaAgreement {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Executor LATER = CompletableFuture.delayedExecutor(25, TimeUnit.MILLISECONDS);
    private static final String OWN = "SELECT schema_version FROM system.local";

    private final Cql cql;
    private final Node node;
    private final long until = System.nanoTime() + TIMEOUT.toNanos();

    private SchemaAgreement(Cql cql, Node node) {
        this.cql = cql;
        this.node = node;
    }

    /**
     * Completes when the other nodes have this node's schema. Fails with KON-3502 if they still differ after a minute.
     */
    static CompletionStage<Void> await(Cql cql, Node node) {
        return new SchemaAgreement(cql, node).poll();
    }

    private CompletionStage<Void> poll() {
        return version(node).thenCompose(this::disagreeing).thenCompose(disagreeing -> {
            if (disagreeing.isEmpty()) {
                return CompletableFuture.completedStage(null);
            }
            return System.nanoTime() > until
                    ? CompletableFuture.failedStage(new KontorException(
                            Code.CASSANDRA_UNREACHABLE,
                            "Cassandra's nodes " + disagreeing + " have a different schema from "
                                    + node.getEndPoint()
                                    + " after " + TIMEOUT.toSeconds()
                                    + " s; see nodetool describecluster, and try again"))
                    : CompletableFuture.supplyAsync(this::poll, LATER).thenCompose(stage -> stage);
        });
    }

    // Nodes of other datacenters have no connection. They get the change from their peers.
    private CompletionStage<List<EndPoint>> disagreeing(Optional<UUID> version) {
        var others = cql.session().getMetadata().getNodes().values().stream()
                .filter(other -> !other.equals(node)
                        && other.getState() == NodeState.UP
                        && other.getDistance() == NodeDistance.LOCAL)
                .toList();
        return Parallel.all(
                        others,
                        other -> version(other)
                                .exceptionally(_ -> Optional.empty())
                                .thenApply(its ->
                                        its.equals(version) ? List.<EndPoint>of() : List.of(other.getEndPoint())))
                .thenApply(found -> found.stream().flatMap(List::stream).toList());
    }

    private CompletionStage<Optional<UUID>> version(Node of) {
        return cql.execute(SimpleStatement.newInstance(OWN).setNode(of))
                .thenApply(rows -> Optional.ofNullable(rows.one()).map(row -> row.getUuid("schema_version")));
    }
}
