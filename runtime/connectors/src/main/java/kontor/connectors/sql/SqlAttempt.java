package kontor.connectors.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import kontor.kernel.run.OwnCode;
import kontor.kernel.sql.Dialect;
import kontor.kernel.sql.SessionReset;
import kontor.kernel.sql.SqlSession;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Backoff;

/**
 * One attempt of a step on a data source. It repeats its work after a collision or the loss of its connection, and stops
 * the statement in the database when the step is interrupted.
 */
final class SqlAttempt {
    private static final int MAX_CONFLICTS = 10;
    private static final int MAX_LOSSES = 2;
    private static final Backoff BACKOFF = Backoff.ofMillis(5, 10_000);

    /** A stopped statement or a commit has this long to end. It is shorter than the grace of a step's body. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private static final Duration CANCELLING = Duration.ofMillis(100);

    private final Source source;
    private final Pool pool;
    private final OwnCode step;
    private volatile Dialect dialect;
    private boolean wasLost;

    /** The work on one connection. It leaves no transaction open. */
    @FunctionalInterface
    interface Work<T> {
        T in(SqlSession session) throws Exception;
    }

    SqlAttempt(Source source, Pool pool, OwnCode step) {
        this.source = source;
        this.pool = pool;
        this.step = step;
        this.dialect = source.settings().url().dialect();
    }

    <T> T execute(Work<T> work) throws Exception {
        int conflicts = 0;
        int losses = 0;
        while (true) {
            try {
                return source.lend(pool, connection -> once(connection, work));
            } catch (KontorException e) {
                throw e;
            } catch (Exception e) {
                var repeats = dialect.isConflict(e) ? ++conflicts < MAX_CONFLICTS : wasLost && ++losses <= MAX_LOSSES;
                if (!repeats || step.isInterrupted()) {
                    throw e;
                }
            }
            long longest = BACKOFF.pause(conflicts + 1).toMillis();
            Thread.sleep(ThreadLocalRandom.current().nextLong(longest / 2, longest));
        }
    }

    private <T> T once(Connection connection, Work<T> work) throws Exception {
        dialect = dialect.orThatOf(connection);
        var session = new SqlSession(connection, dialect);
        var ended = new CountDownLatch(1);
        step.stopBy(interrupt -> stop(session, connection, ended, interrupt));
        try {
            return work.in(session);
        } finally {
            ended.countDown();
            wasLost = session.isBroken();
            if (session.isReadOnly()) {
                pool.renew();
            }
            // A cancel that is still under way could hit the next user of the connection.
            if (step.isInterrupted() || !SessionReset.cleans(session, pool.isolation())) {
                pool.discard(connection);
            }
        }
    }

    /**
     * An interrupt alone closes the socket: the database would go on with the statement and keep its locks, and the
     * answer to a commit would be lost. It also closes the file of an embedded H2.
     */
    private void stop(SqlSession session, Connection connection, CountDownLatch ended, Runnable interrupt) {
        var hasFile = source.settings().url().isEmbeddedH2();
        long until = System.nanoTime() + GRACE.toNanos();
        try {
            while (ended.getCount() > 0 && System.nanoTime() - until < 0) {
                // Sending a cancel may block, too.
                Thread.startVirtualThread(session::stop);
                if (!ended.await(CANCELLING.toMillis(), TimeUnit.MILLISECONDS) && !session.awaitsAnswer() && !hasFile) {
                    interrupt.run();
                }
            }
            if (ended.getCount() > 0) {
                connection.abort(Thread::startVirtualThread);
            }
        } catch (SQLException | InterruptedException | RuntimeException e) {
            // The interrupt remains.
        } finally {
            if (!hasFile || ended.getCount() > 0) {
                interrupt.run();
            }
        }
    }
}
