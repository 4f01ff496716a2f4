package kontor.node.config;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.CassandraSettings;
import kontor.store.cassandra.CassandraSettings.Credentials;
import kontor.store.cassandra.CassandraSettings.Replication;
import kontor.store.cassandra.CassandraSettings.Tls;
import org.jspecify.annotations.Nullable;

/** Reads {@code store}: the kind of store, and the connection to Cassandra. */
final class StoreSection {
    private static final int PORT = 9042;

    private StoreSection() {}

    enum Kind {
        /** In the data folder: one node. */
        EMBEDDED,
        /** In Cassandra: one node or several. */
        CASSANDRA
    }

    /** Returns the Cassandra settings, or null if the store is embedded. */
    static @Nullable CassandraSettings read(ConfigSource source, Environment environment) {
        if (source.choice("store.kind", Kind.class) == Kind.EMBEDDED) {
            return null;
        }
        var development = environment == Environment.DEVELOPMENT;
        int copies = source.number("store.cassandra.replication");
        // In development a node creates the tables when it starts; otherwise ./kontor schema does, once for all nodes.
        return new CassandraSettings(
                contactPoints(source.text("store.cassandra.contact-points")),
                source.text("store.cassandra.datacenter"),
                source.text("store.cassandra.keyspace"),
                credentials(source),
                source.choice("store.cassandra.tls", Tls.class),
                Replication.network(copies > 0 ? copies : development ? 1 : 3),
                source.duration("store.cassandra.timeout"),
                source.bytes("store.cassandra.queue"),
                development,
                authority(source));
    }

    private static @Nullable Path authority(ConfigSource source) {
        var file = ConfigSource.pathOrNull(source.text("store.cassandra.ca-file"), "store.cassandra.ca-file");
        if (file != null && !Files.isReadable(file)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "there is no readable file " + file.toAbsolutePath() + " (store.cassandra.ca-file)");
        }
        return file;
    }

    /** Returns a warning if customer data would cross a network unencrypted, or else null. */
    static @Nullable String warning(ConfigSource source, @Nullable CassandraSettings settings) {
        if (settings == null
                || settings.tls() != Tls.OFF
                || source.flag("cluster.insecure-network")
                || settings.contactPoints().stream().allMatch(StoreSection::isThisMachine)) {
            return null;
        }
        return "Cassandra is accessed without TLS: anyone on that network can read and change everything; set"
                + " KONTOR_CASSANDRA_TLS=on, or cluster.insecure-network = true if the network is private";
    }

    private static boolean isThisMachine(InetSocketAddress point) {
        var address = new InetSocketAddress(point.getHostString(), point.getPort()).getAddress();
        return address == null ? point.getHostString().equals("localhost") : address.isLoopbackAddress();
    }

    private static @Nullable Credentials credentials(ConfigSource source) {
        var user = source.textOrNull("store.cassandra.user");
        var password = source.secret("store.cassandra.password-file");
        if ((user == null) != (password == null)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "for Cassandra "
                            + (user == null ? "a password is given but no user" : "a user is given but no password")
                            + "; give both (KONTOR_CASSANDRA_USER, KONTOR_CASSANDRA_PASSWORD or _PASSWORD_FILE), or neither");
        }
        return user == null || password == null ? null : new Credentials(user, password);
    }

    private static List<InetSocketAddress> contactPoints(String text) {
        var points = new ArrayList<InetSocketAddress>();
        for (var one : text.split(",")) {
            if (!one.isBlank()) {
                points.add(point(one.strip()));
            }
        }
        return points;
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
