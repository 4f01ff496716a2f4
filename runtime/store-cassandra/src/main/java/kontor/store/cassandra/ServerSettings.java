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

/** Checks the settings of Cassandra's own nodes that the store's guarantees depend on. */
public final class ServerSettings {
    private static final String READ =
            "SELECT name, value FROM system_views.settings WHERE name IN ('paxos_variant', 'commitlog_sync')";

    private ServerSettings() {}

    /**
     * A setting that weakens a guarantee, or could not be read.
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
            return check(session, settings.datacenter());
        }
    }

    static List<Warning> check(CqlSession session, String datacenter) {
        return session.getMetadata().getNodes().values().stream()
                .filter(node -> datacenter.equals(node.getDatacenter()))
                .flatMap(node -> checkNode(session, node).stream())
                .toList();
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
                    "in cassandra.yaml set commitlog_sync: group and commitlog_sync_group_window: 10ms, and remove"
                            + " commitlog_sync_period, with which Cassandra would not start; unless there are three copies that"
                            + " never fail together"));
        }
        return warnings;
    }
}
