package kontor.harness.contender;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import kontor.harness.system.BenchException;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/**
 * A synchronous standby in another zone, as a managed database has one. It receives PostgreSQL's write-ahead log, discards it, and confirms
 * each piece after a delay. Commits therefore wait side by side, and hold their locks meanwhile.
 */
final class DistantStandby implements AutoCloseable {
    /** The driver cannot send while it waits for the server, so the standby polls. */
    private static final long POLL_NANOS = 200_000;

    private final Duration delay;
    private final Connection connection;
    private final PGReplicationStream stream;
    private final Queue<Received> unconfirmed = new ArrayDeque<>();
    private final CompletableFuture<Void> running;
    private volatile boolean closed;

    private record Received(LogSequenceNumber end, long dueNanos) {}

    DistantStandby(Database database, Duration delay) {
        this.delay = delay;
        var start = LogSequenceNumber.valueOf(
                database.execute("select pg_current_wal_flush_lsn()").getFirst());
        try {
            connection = DriverManager.getConnection(
                    database.url() + "&replication=true&preferQueryMode=simple&assumeMinServerVersion=15");
            stream = connection
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .physical()
                    .withStartPosition(start)
                    .start();
            confirm(start);
        } catch (SQLException e) {
            throw BenchException.failed("PostgreSQL takes no standby", e);
        }
        running = CompletableFuture.runAsync(
                this::run, Thread.ofPlatform().daemon().name("standby")::start);
    }

    private void run() {
        try (connection) {
            while (!closed) {
                if (stream.readPending() == null) {
                    LockSupport.parkNanos(POLL_NANOS);
                } else {
                    unconfirmed.add(new Received(stream.getLastReceiveLSN(), System.nanoTime() + delay.toNanos()));
                }
                while (!unconfirmed.isEmpty() && unconfirmed.element().dueNanos() - System.nanoTime() <= 0) {
                    confirm(unconfirmed.remove().end());
                }
            }
        } catch (SQLException e) {
            throw BenchException.failed("the standby has lost its connection to PostgreSQL", e);
        }
    }

    private void confirm(LogSequenceNumber end) throws SQLException {
        stream.setFlushedLSN(end);
        stream.forceUpdateStatus();
    }

    @Override
    public void close() {
        closed = true;
        running.join();
    }
}
