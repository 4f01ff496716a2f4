package kontor.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.store.cassandra.cql.Sessions;
import kontor.store.cassandra.cql.SharedWrites;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the settings of Cassandra's own nodes that the store's guarantees and speed depend on. */
public final class ServerSettings {
    private static final String READ = "SELECT name, value FROM system_views.settings"
            + " WHERE name IN ('paxos_variant', 'commitlog_sync', 'concurrent_writes')";
    private static final String SYNC = "SELECT value FROM system_views.settings WHERE name = 'commitlog_sync'";
    private static final int ADVISED_WRITERS = 128;
    // A hundred windows a second, and seven mutations an event.
    private static final int EVENTS_PER_WRITER = 14;
    private static final int PARTITIONS_WITH_GROUP = 3;
    private static final Logger LOG = LoggerFactory.getLogger(ServerSettings.class);

    private ServerSettings() {}

    /**
     * A setting that weakens a guarantee, limits the rate, or could not be read.
     *
     * @param found the finding, and the node that it concerns
     * @param advice the remedy
     */
    public record Warning(String found, String advice) {}

    /**
     * Checks each node of the datacenter, and returns no warnings if all is well. Blocks. Refused with KON-3007 if no
     * node is reachable.
     */
    public static List<Warning> check(CassandraSettings settings) {
        try (var session = Sessions.open(settings, null)) {
            var warnings = new ArrayList<>(check(session, settings.datacenter()));
            Datacenters.warning(session, settings).ifPresent(warnings::add);
            return warnings;
        }
    }

    static List<Warning> check(CqlSession session, String datacenter) {
        return session.getMetadata().getNodes().values().stream()
                .filter(node -> datacenter.equals(node.getDatacenter()))
                .flatMap(node -> checkNode(session, node).stream())
                .toList();
    }

    /**
     * Returns how many partitions should share a request. With {@code commitlog_sync: group}, a batch of many waits
     * for several windows. Blocks.
     */
    static int partitionsPerRequest(CqlSession session) {
        try {
            var row = session.execute(SYNC).one();
            return row != null && "group".equals(row.getString(0))
                    ? PARTITIONS_WITH_GROUP
                    : SharedWrites.MAX_PARTITIONS;
        } catch (DriverException e) {
            LOG.debug("commitlog_sync cannot be read; it may be group", e);
            return PARTITIONS_WITH_GROUP;
        }
    }

    private static List<Warning> checkNode(CqlSession session, Node node) {
        var values = new HashMap<String, String>();
        try {
            for (var row : session.execute(SimpleStatement.newInstance(READ).setNode(node))) {
                values.put(String.valueOf(row.getString("name")), String.valueOf(row.getString("value")));
            }
        } catch (DriverException e) {
            return List.of(new Warning(
                    "the settings of " + node.getEndPoint() + " could not be read: " + e.getMessage(),
                    "check paxos_variant and commitlog_sync there; to read them, the node must be up and the role needs"
                            + " SELECT on system_views.settings"));
        }
        return warnings(node.getEndPoint().toString(), values);
    }

    static List<Warning> warnings(String node, Map<String, String> values) {
        var warnings = new ArrayList<Warning>();
        var paxos = values.get("paxos_variant");
        if (!"v2".equals(paxos)) {
            warnings.add(new Warning(
                    node + " has paxos_variant " + paxos
                            + ", expected v2: a shard or a unique value can be granted twice",
                    "set paxos_variant: v2 in cassandra.yaml before nodes of Cassandra join or leave"));
        }
        if ("periodic".equals(values.get("commitlog_sync"))) {
            warnings.add(new Warning(
                    node + " has commitlog_sync periodic: it acknowledges writes that a crash can lose",
                    "in cassandra.yaml set commitlog_sync: group, commitlog_sync_group_window: 10ms and"
                            + " concurrent_writes: " + ADVISED_WRITERS
                            + ", and remove commitlog_sync_period, with which"
                            + " Cassandra would not start; unless there are three copies that never fail together"));
        }
        int writers = Integer.parseInt(values.getOrDefault("concurrent_writes", "0"));
        if ("group".equals(values.get("commitlog_sync")) && writers < ADVISED_WRITERS) {
            warnings.add(new Warning(
                    node + " has commitlog_sync group and concurrent_writes " + writers + ": each mutation holds a"
                            + " thread for the window, so 10 ms allow at most " + EVENTS_PER_WRITER * writers
                            + " events a second, on any hardware",
                    "in cassandra.yaml set concurrent_writes: " + ADVISED_WRITERS));
        }
        return warnings;
    }
}
