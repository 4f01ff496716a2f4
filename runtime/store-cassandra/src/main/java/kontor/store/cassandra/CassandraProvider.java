package kontor.store.cassandra;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.CassandraSettings.Credentials;
import kontor.store.cassandra.CassandraSettings.Replication;
import kontor.store.cassandra.CassandraSettings.Tls;
import kontor.store.cassandra.cql.Login;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.StoreOptions;
import kontor.store.spi.StoreProvider;
import org.jspecify.annotations.Nullable;

/** Internal: reads {@code kontor.store.cassandra}. */
public final class CassandraProvider implements StoreProvider {
    static final String NAME = "cassandra";
    private static final int PORT = 9042;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ConfiguredStore configure(StoreOptions source, boolean production) {
        int copies = source.number("store.cassandra.replication");
        // In development a node creates the tables when it starts; otherwise ./kontor schema does, once for all nodes.
        return new ConfiguredCassandra(new CassandraSettings(
                contactPoints(source.text("store.cassandra.contact-points")),
                source.text("store.cassandra.datacenter"),
                source.text("store.cassandra.keyspace"),
                credentials(source),
                source.choice("store.cassandra.tls", Tls.class),
                Replication.network(copies > 0 ? copies : production ? 3 : 1),
                source.duration("store.cassandra.timeout"),
                source.bytes("store.cassandra.queue"),
                !production,
                source.readable("store.cassandra.ca-file")));
    }

    private static @Nullable Credentials credentials(StoreOptions source) {
        var user = source.text("store.cassandra.user");
        var password = source.rotatingSecret("store.cassandra.password-file");
        if (user.isBlank() != (password == null)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "for Cassandra "
                            + (user.isBlank() ? "a password is given but no user" : "a user is given but no password")
                            + "; give both (KONTOR_CASSANDRA_USER, KONTOR_CASSANDRA_PASSWORD or _PASSWORD_FILE), or neither");
        }
        return password == null ? null : Login.rotating(user, password);
    }

    private static List<InetSocketAddress> contactPoints(String text) {
        return Arrays.stream(text.split(","))
                .filter(one -> !one.isBlank())
                .map(one -> point(one.strip()))
                .toList();
    }

    // Left unresolved, so that the store looks the name up again if Cassandra moves.
    private static InetSocketAddress point(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            return InetSocketAddress.createUnresolved(text, PORT);
        }
        try {
            return InetSocketAddress.createUnresolved(
                    text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "KONTOR_CASSANDRA_CONTACT_POINTS or store.cassandra.contact-points has '" + text
                            + "'; expected host:port, such as cassandra-1:9042",
                    e);
        }
    }
}
