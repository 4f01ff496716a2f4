package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Waits until all live Cassandra nodes have the schema of a given node; until then, they may deny that a new table
 * exists. The driver's own check queries its control node, which may not have heard of the change either.
 */
final class SchemaAgreement {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Executor LATER = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);
    private static final String OWN = "SELECT schema_version FROM system.local";
    private static final String OTHERS = "SELECT host_id, schema_version FROM system.peers_v2";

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
        return query(OWN)
                .thenCombine(query(OTHERS), (own, others) -> disagreeing(version(own.getFirst()), others))
                .thenCompose(disagreeing -> {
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

    private CompletionStage<List<Row>> query(String query) {
        return cql.execute(SimpleStatement.newInstance(query).setNode(node))
                .thenApply(rows -> StreamSupport.stream(rows.currentPage().spliterator(), false)
                        .toList());
    }

    private List<String> disagreeing(@Nullable UUID version, List<Row> others) {
        Map<UUID, Node> known = cql.session().getMetadata().getNodes();
        return others.stream()
                .filter(row -> {
                    var id = row.getUuid("host_id");
                    var other = id == null ? null : known.get(id);
                    return other != null && other.getState() == NodeState.UP;
                })
                .filter(row -> !Objects.equals(version(row), version))
                .map(row -> String.valueOf(row.getUuid("host_id")))
                .toList();
    }

    private static @Nullable UUID version(Row row) {
        return row.getUuid("schema_version");
    }
}
