package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.metadata.Metadata;
import com.datastax.oss.driver.api.core.metrics.Metrics;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.api.core.type.reflect.GenericType;
import com.datastax.oss.driver.internal.core.session.DefaultSession;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session that finds Cassandra again when all its nodes have come back at other addresses. The driver learns
 * addresses only from a connected node, and never returns to its contact points, so the driver's session is replaced.
 */
final class RenewingSession implements CqlSession {
    private static final Logger LOG = LoggerFactory.getLogger(RenewingSession.class);
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Thread::startVirtualThread);

    private final Supplier<List<InetSocketAddress>> addresses;
    private final Function<List<InetSocketAddress>, CqlSession> connect;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile CqlSession current;

    private RenewingSession(
            Supplier<List<InetSocketAddress>> addresses, Function<List<InetSocketAddress>, CqlSession> connect) {
        this.addresses = addresses;
        this.connect = connect;
        this.current = connect.apply(addresses.get());
    }

    /** Connects, and monitors the connections until the session is closed. Blocks. */
    static CqlSession open(
            Supplier<List<InetSocketAddress>> addresses, Function<List<InetSocketAddress>, CqlSession> connect) {
        var session = new RenewingSession(addresses, connect);
        LATER.execute(session::watch);
        return session;
    }

    private void watch() {
        if (closing.isDone()) {
            return;
        }
        try {
            if (isCutOff()) {
                renew();
            }
        } catch (RuntimeException e) {
            LOG.warn("Cassandra cannot be used at its new addresses yet: {}", e.getMessage());
        }
        LATER.execute(this::watch);
    }

    private boolean isCutOff() {
        return getMetadata().getNodes().values().stream().allMatch(node -> node.getOpenConnections() == 0);
    }

    private void renew() {
        var found = addresses.get();
        var known = getMetadata().getNodes().values().stream()
                .map(node -> node.getEndPoint().resolve())
                .toList();
        // The driver reconnects to known addresses by itself.
        if (known.containsAll(found)) {
            return;
        }
        var fresh = connect.apply(found);
        var cluster = fresh.getMetadata().getClusterName();
        if (!cluster.equals(getMetadata().getClusterName())) {
            fresh.close();
            throw new KontorException(
                    Code.CASSANDRA_NOT_CONNECTED,
                    found + " belong to the cluster '" + cluster.orElse("") + "', expected '"
                            + getMetadata().getClusterName().orElse("")
                            + "'. Check the contact points, or restart this node");
        }
        if (replace(fresh)) {
            LOG.info("Cassandra has moved from {} to {}", known, found);
        } else {
            fresh.close();
        }
    }

    private synchronized boolean replace(CqlSession fresh) {
        if (closing.isDone() || !isCutOff()) {
            return false;
        }
        var old = current;
        // Prepared statements stay in use, and a session can re-prepare only those whose text it has.
        ((DefaultSession) fresh).getRepreparePayloads().putAll(((DefaultSession) old).getRepreparePayloads());
        current = fresh;
        // Delayed, so that a request on its way into the old session fails as unanswered, not as closed.
        LATER.execute(old::close);
        return true;
    }

    @Override
    public synchronized CompletionStage<Void> closeAsync() {
        closing.complete(null);
        return current.closeAsync();
    }

    @Override
    public synchronized CompletionStage<Void> forceCloseAsync() {
        closing.complete(null);
        return current.forceCloseAsync();
    }

    @Override
    public CompletionStage<Void> closeFuture() {
        return closing.thenCompose(_ -> current.closeFuture());
    }

    @Override
    public <Q extends Request, R> @Nullable R execute(Q request, GenericType<R> resultType) {
        return current.execute(request, resultType);
    }

    @Override
    public CompletionStage<Metadata> setSchemaMetadataEnabled(@Nullable Boolean enabled) {
        return current.setSchemaMetadataEnabled(enabled);
    }

    @Override
    public String getName() {
        return current.getName();
    }

    @Override
    public Metadata getMetadata() {
        return current.getMetadata();
    }

    @Override
    public boolean isSchemaMetadataEnabled() {
        return current.isSchemaMetadataEnabled();
    }

    @Override
    public CompletionStage<Metadata> refreshSchemaAsync() {
        return current.refreshSchemaAsync();
    }

    @Override
    public CompletionStage<Boolean> checkSchemaAgreementAsync() {
        return current.checkSchemaAgreementAsync();
    }

    @Override
    public DriverContext getContext() {
        return current.getContext();
    }

    @Override
    public Optional<CqlIdentifier> getKeyspace() {
        return current.getKeyspace();
    }

    @Override
    public Optional<Metrics> getMetrics() {
        return current.getMetrics();
    }
}
