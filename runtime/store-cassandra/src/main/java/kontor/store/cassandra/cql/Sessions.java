package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import com.datastax.oss.driver.internal.core.session.throttling.ConcurrencyLimitingRequestThrottler;
import com.datastax.oss.driver.internal.core.specex.ConstantSpeculativeExecutionPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.CassandraSettings;
import kontor.store.cassandra.CassandraSettings.Tls;
import org.jspecify.annotations.Nullable;

/** Connects to Cassandra. */
public final class Sessions {
    // A shard's writer has one request in progress at a time; the rest are reads.
    private static final int MAX_REQUESTS = 1024;
    private static final int MAX_QUEUED = 32 * 1024;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    // After this delay, as in a pause of a node, a request also goes to another node, so it may be executed twice.
    private static final Duration SPECULATIVE_DELAY = Duration.ofMillis(500);

    private Sessions() {}

    /**
     * Opens a session, with or without a keyspace. Blocks. Refused with KON-3007 if Cassandra is unreachable or rejects
     * the login. A missing keyspace throws the driver's {@code InvalidKeyspaceException}.
     */
    public static CqlSession open(CassandraSettings settings, @Nullable String keyspace) {
        return open(settings, keyspace, () -> resolved(settings.contactPoints()));
    }

    /** Opens a session, with a supplier of the contact points' current addresses. */
    public static CqlSession open(
            CassandraSettings settings, @Nullable String keyspace, Supplier<List<InetSocketAddress>> addresses) {
        return RenewingSession.open(addresses, found -> connect(settings, keyspace, found));
    }

    // The driver would treat a name as one node, but a service's name can resolve to another node at each lookup.
    private static List<InetSocketAddress> resolved(List<InetSocketAddress> points) {
        return points.stream()
                .flatMap(point -> point.isUnresolved() ? resolved(point) : Stream.of(point))
                .toList();
    }

    private static Stream<InetSocketAddress> resolved(InetSocketAddress point) {
        try {
            var all = InetAddress.getAllByName(point.getHostString());
            // Only the preferred IP version: the other one would list the same nodes again.
            return Stream.of(all)
                    .filter(one -> one.getClass() == all[0].getClass())
                    .map(one -> new InetSocketAddress(one, point.getPort()));
        } catch (UnknownHostException e) {
            // A pod that is down has no address; another contact point may have one.
            return Stream.empty();
        }
    }

    private static CqlSession connect(
            CassandraSettings settings, @Nullable String keyspace, List<InetSocketAddress> addresses) {
        if (addresses.isEmpty()) {
            throw new KontorException(
                    Code.CASSANDRA_NOT_CONNECTED,
                    "Cassandra is not reached: no address is known for "
                            + settings.contactPoints().stream()
                                    .map(InetSocketAddress::getHostString)
                                    .toList() + ". Check that it runs, and the names of the contact points");
        }
        var builder = CqlSession.builder()
                .withConfigLoader(config(settings))
                .withLocalDatacenter(settings.datacenter())
                .addContactPoints(addresses);
        if (keyspace != null) {
            builder.withKeyspace(keyspace);
        }
        var credentials = settings.credentials();
        if (credentials != null) {
            builder.withAuthProvider(new Login(credentials));
        }
        if (settings.tls() != Tls.OFF) {
            builder.withSslEngineFactory(
                    new ProgrammaticSslEngineFactory(tls(settings), null, settings.tls() == Tls.ON));
        }
        try {
            return inDatacenter(builder.build(), settings.datacenter());
        } catch (AllNodesFailedException e) {
            throw new KontorException(
                    Code.CASSANDRA_NOT_CONNECTED,
                    "Cassandra is not reached at " + addresses + ", datacenter '" + settings.datacenter()
                            + "': " + reasons(e) + ". Check that it runs, the addresses, the datacenter's name and the"
                            + " credentials",
                    e);
        }
    }

    // The driver would use no node, and every request would fail as if Cassandra were down.
    private static CqlSession inDatacenter(CqlSession session, String datacenter) {
        var found = session.getMetadata().getNodes().values().stream()
                .map(Node::getDatacenter)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
        if (!found.contains(datacenter)) {
            session.close();
            throw new KontorException(
                    Code.CASSANDRA_NOT_CONNECTED,
                    "Cassandra has no datacenter '" + datacenter + "', only " + found
                            + ". Set store.cassandra.datacenter (KONTOR_CASSANDRA_DATACENTER) to one name:"
                            + " a store lives in one datacenter");
        }
        return session;
    }

    private static List<String> reasons(AllNodesFailedException failure) {
        return failure.getAllErrors().values().stream()
                .flatMap(List::stream)
                .map(Throwable::getMessage)
                .distinct()
                .toList();
    }

    private static SSLContext tls(CassandraSettings settings) {
        var authority = settings.authority();
        try {
            return authority == null ? SSLContext.getDefault() : TrustedAuthority.context(authority);
        } catch (NoSuchAlgorithmException e) {
            throw new KontorException(
                    Code.CASSANDRA_NOT_CONNECTED, "this Java has no TLS to speak to Cassandra with: " + e, e);
        }
    }

    private static DriverConfigLoader config(CassandraSettings settings) {
        var timeout = settings.requestTimeout();
        var connect = timeout.compareTo(CONNECT_TIMEOUT) > 0 ? timeout : CONNECT_TIMEOUT;
        return DriverConfigLoader.programmaticBuilder()
                .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                .withString(DefaultDriverOption.REQUEST_SERIAL_CONSISTENCY, "SERIAL")
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, timeout)
                // Any statement that is not conditional may be resent: see Cql.
                .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
                .withClass(
                        DefaultDriverOption.SPECULATIVE_EXECUTION_POLICY_CLASS,
                        ConstantSpeculativeExecutionPolicy.class)
                .withInt(DefaultDriverOption.SPECULATIVE_EXECUTION_MAX, 2)
                .withDuration(DefaultDriverOption.SPECULATIVE_EXECUTION_DELAY, SPECULATIVE_DELAY)
                .withClass(DefaultDriverOption.REQUEST_THROTTLER_CLASS, ConcurrencyLimitingRequestThrottler.class)
                .withInt(DefaultDriverOption.REQUEST_THROTTLER_MAX_CONCURRENT_REQUESTS, MAX_REQUESTS)
                .withInt(DefaultDriverOption.REQUEST_THROTTLER_MAX_QUEUE_SIZE, MAX_QUEUED)
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, connect)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, connect)
                .withDuration(DefaultDriverOption.CONNECTION_SET_KEYSPACE_TIMEOUT, connect)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, connect)
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, connect)
                // A connection must not time out before its requests do.
                .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, connect)
                .withStringList(DefaultDriverOption.METADATA_SCHEMA_REFRESHED_KEYSPACES, List.of(settings.keyspace()))
                // A schema change returns once the driver's metadata has it; the driver waits this long for further
                // changes.
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(10))
                // The driver would wait for gossip after each schema change; SchemaAgreement asks the nodes themselves.
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, Duration.ZERO)
                // A node that is back is used again within seconds.
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(500))
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(5))
                // The warnings are about intended use, such as counting a list over several partitions.
                .withBoolean(DefaultDriverOption.REQUEST_LOG_WARNINGS, false)
                // Avoids native libraries.
                .withBoolean(DefaultDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true)
                .withBoolean(DefaultDriverOption.NETTY_DAEMON, true)
                .build();
    }
}
