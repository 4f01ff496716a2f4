package kontor.store.cassandra;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The address of the cluster's Cassandra, and how to use it.
 *
 * @param contactPoints some of Cassandra's nodes, through which the others are found. Unresolved names are looked up
 *     again when no node responds
 * @param datacenter the local datacenter
 * @param keyspace the keyspace: lower-case letters, digits and {@code _}, starting with a letter
 * @param credentials the login, or null if Cassandra requires none
 * @param tls whether connections are encrypted, and which certificates are accepted
 * @param replication the replication of the keyspace, if this node creates it
 * @param requestTimeout how long one request may take before it fails or is retried
 * @param queueBytes the maximum size of the writes that wait on this node; further writes are refused with KON-3503
 * @param createSchema whether a missing keyspace and missing tables are created when the store is opened
 * @param authority a PEM file with the certificates to trust for TLS, or null for Java's trust store
 */
public record CassandraSettings(
        List<InetSocketAddress> contactPoints,
        String datacenter,
        String keyspace,
        @Nullable Credentials credentials,
        Tls tls,
        Replication replication,
        Duration requestTimeout,
        long queueBytes,
        boolean createSchema,
        @Nullable Path authority) {
    private static final String NAME = "[a-z][a-z0-9_]{0,47}";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long QUEUE = 64L * 1024 * 1024;

    /** Refuses an invalid setting with KON-3007. */
    public CassandraSettings {
        contactPoints = List.copyOf(contactPoints);
        if (contactPoints.isEmpty()) {
            throw refused("no address of a Cassandra node is given; name at least one, as host:9042");
        }
        if (!keyspace.matches(NAME)) {
            throw refused("'" + keyspace + "' is not a valid keyspace name; use lower-case letters, digits and _,"
                    + " starting with a letter, at most 48");
        }
    }

    /** Creates settings that use Java's trust store. */
    public CassandraSettings(
            List<InetSocketAddress> contactPoints,
            String datacenter,
            String keyspace,
            @Nullable Credentials credentials,
            Tls tls,
            Replication replication,
            Duration requestTimeout,
            long queueBytes,
            boolean createSchema) {
        this(
                contactPoints,
                datacenter,
                keyspace,
                credentials,
                tls,
                replication,
                requestTimeout,
                queueBytes,
                createSchema,
                null);
    }

    /** Returns the default settings for a datacenter whose nodes have no access control. */
    public static CassandraSettings of(List<InetSocketAddress> contactPoints, String datacenter, String keyspace) {
        return new CassandraSettings(
                contactPoints, datacenter, keyspace, null, Tls.OFF, Replication.network(3), TIMEOUT, QUEUE, false);
    }

    /** Returns a copy that creates missing tables, and a missing keyspace with this replication. */
    public CassandraSettings creating(Replication how) {
        return new CassandraSettings(
                contactPoints,
                datacenter,
                keyspace,
                credentials,
                tls,
                how,
                requestTimeout,
                queueBytes,
                true,
                authority);
    }

    /** Returns a copy that creates nothing: a missing keyspace or table is reported. */
    public CassandraSettings asItIs() {
        return new CassandraSettings(
                contactPoints,
                datacenter,
                keyspace,
                credentials,
                tls,
                replication,
                requestTimeout,
                queueBytes,
                false,
                authority);
    }

    /** Returns a copy with another limit for waiting writes. */
    public CassandraSettings withQueueBytes(long bytes) {
        return new CassandraSettings(
                contactPoints,
                datacenter,
                keyspace,
                credentials,
                tls,
                replication,
                requestTimeout,
                bytes,
                createSchema,
                authority);
    }

    private static KontorException refused(String message) {
        return new KontorException(Code.CASSANDRA_NOT_CONNECTED, message);
    }

    /** Whether connections are encrypted. With TLS, the server's certificate must be trusted. */
    public enum Tls {
        /** No encryption. */
        OFF,
        /** TLS; the certificate must match the address of the connection. */
        ON,
        /** TLS; the certificate may be for any address. Meant for a trust store that trusts only Cassandra's nodes. */
        ANYHOST
    }

    /** A user and password. {@code toString} omits the password. */
    public record Credentials(String user, String password) {
        @Override
        public String toString() {
            return "Credentials[user=" + user + "]";
        }
    }

    /**
     * The replication of a keyspace.
     *
     * @param strategy {@code SimpleStrategy} for one datacenter in development, else {@code NetworkTopologyStrategy}
     * @param factor the number of replicas; with three, one may fail
     */
    public record Replication(String strategy, int factor) {
        /** Refuses any other strategy, or a factor that is not positive, with KON-3007. */
        public Replication {
            if (!List.of("SimpleStrategy", "NetworkTopologyStrategy").contains(strategy) || factor < 1) {
                throw refused(
                        "keyspaces are created with SimpleStrategy or NetworkTopologyStrategy and one copy or more,"
                                + " not " + strategy + " and " + factor);
            }
        }

        /** Returns a replication for development: the replicas are on consecutive nodes of the ring. */
        public static Replication simple(int factor) {
            return new Replication("SimpleStrategy", factor);
        }

        /** Returns a replication for production: the replicas are in different racks of the datacenter. */
        public static Replication network(int factor) {
            return new Replication("NetworkTopologyStrategy", factor);
        }

        String cql(String datacenter) {
            var name = strategy.equals("SimpleStrategy") ? "replication_factor" : datacenter.replace("'", "''");
            return "{'class': '" + strategy + "', '" + name + "': " + factor + "}";
        }
    }
}
