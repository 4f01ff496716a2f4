package kontor.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.ServerSettings.Warning;

/**
 * Keeps a store in one datacenter. Its quorums span all replicas, because an owner in one datacenter would not see a
 * claim that only another has. That is safe in any keyspace, so a store that has spread is only warned of.
 */
final class Datacenters {
    private static final String REASON = "every write waits several times for a quorum of all replicas, across the"
            + " datacenters, and the loss of one of two stops the store";

    private Datacenters() {}

    /** Refuses to create a store in a keyspace that has replicas in several datacenters, with KON-3510. */
    static void refuseSeveral(CqlSession session, CassandraSettings settings) {
        warning(session, settings).ifPresent(warning -> {
            throw new KontorException(
                    Code.SEVERAL_DATACENTERS, warning.found() + ". To create a store in it, " + warning.advice());
        });
    }

    /** Returns a warning if the keyspace has replicas in several datacenters. Blocks. */
    static Optional<Warning> warning(CqlSession session, CassandraSettings settings) {
        var row = session.execute(SimpleStatement.newInstance(
                        "SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = ?", settings.keyspace()))
                .one();
        var replication = row == null ? null : row.getMap(0, String.class, String.class);
        return Optional.ofNullable(replication)
                .map(found -> withReplicas(session, found))
                .filter(datacenters -> datacenters.size() > 1)
                .map(datacenters -> new Warning(
                        "the keyspace '" + settings.keyspace() + "' has replicas in the datacenters " + datacenters
                                + ", expected one: " + REASON,
                        "replicate it in '" + settings.datacenter() + "' only, with NetworkTopologyStrategy and three"
                                + " racks or zones; see docs/cluster.md#datacenters"));
    }

    // SimpleStrategy places replicas on any node.
    private static SortedSet<String> withReplicas(CqlSession session, Map<String, String> replication) {
        boolean anywhere = replication.getOrDefault("class", "").endsWith("SimpleStrategy");
        return session.getMetadata().getNodes().values().stream()
                .map(Node::getDatacenter)
                .filter(Objects::nonNull)
                .filter(name -> anywhere || !replication.getOrDefault(name, "0").equals("0"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
