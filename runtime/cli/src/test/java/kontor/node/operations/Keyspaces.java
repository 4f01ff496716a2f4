package kontor.node.operations;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import kontor.node.Patience;
import kontor.testkit.cassandra.CassandraServer;

/** Copies a keyspace row by row, as a bulk loader does. */
final class Keyspaces {
    private Keyspaces() {}

    static void copy(CassandraServer server, String from, String to) {
        // With its schema metadata, the driver would wait a second or more after each table.
        var settings = DriverConfigLoader.programmaticBuilder()
                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Patience.USUAL)
                .build();
        try (var session = CqlSession.builder()
                .withConfigLoader(settings)
                .addContactPoint(server.address())
                .withLocalDatacenter(CassandraServer.DATACENTER)
                .build()) {
            for (var part : session.execute("DESCRIBE KEYSPACE " + from).all()) {
                session.execute(
                        String.valueOf(part.getString("create_statement")).replace(from, to));
                if ("table".equals(part.getString("type"))) {
                    var table = "." + part.getString("name");
                    for (var row : session.execute("SELECT JSON * FROM " + from + table)) {
                        session.execute("INSERT INTO " + to + table + " JSON ? DEFAULT UNSET", row.getString(0));
                    }
                }
            }
        }
    }
}
