package kontor.node.release;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import kontor.kernel.release.Catalog;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.Heartbeat;
import kontor.store.spi.Timing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the other nodes of a store from working while one fills rows. The lease is a mark in the catalog, and each renewal is a new version
 * of it. So a node whose lease was ended by another cannot record its release, whatever the clocks show. All calls block.
 */
final class MigrationLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationLease.class);
    private static final Duration RENEWAL = Duration.ofSeconds(2);
    private static final Duration EXPIRY = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(250);

    private final ReleaseStore releases;
    private final Timing timing;
    private ReleaseStore.State state;
    private Duration renewedAt = Duration.ZERO;

    MigrationLease(ReleaseStore releases, ReleaseStore.State before, Timing timing) {
        this.releases = releases;
        this.state = before;
        this.timing = timing;
    }

    /** Returns the catalog once no node has the lease. Ends the lease of a node that does not renew it. */
    static ReleaseStore.State awaitFree(ReleaseStore releases, Timing timing) {
        var state = releases.read();
        var heartbeat = new Heartbeat(timing::elapsed, state.sequence());
        if (state.catalog().migrating()) {
            LOG.info("waiting for the migration of another node");
        }
        for (; state.catalog().migrating(); state = releases.read()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("the node is stopping");
            }
            if (!heartbeat.hasStopped(state.sequence(), EXPIRY)) {
                timing.pause(POLL);
            } else if (releases.replace(state, state.catalog().withMigrating(false))) {
                LOG.warn(
                        "a migration has made no progress for {} s, so its release is not deployed",
                        EXPIRY.toSeconds());
            }
        }
        return state;
    }

    /** Returns false if another node has changed the catalog. */
    boolean take() {
        renewedAt = timing.elapsed();
        return replace(state.catalog().withMigrating(true));
    }

    /** Renews the lease if it was taken. Refused with KON-1176 if another node has ended it. */
    void renew() {
        if (state.catalog().migrating() && timing.passed(RENEWAL, renewedAt) && !take()) {
            throw new KontorException(
                    Code.MIGRATION_INTERRUPTED,
                    "the migration made no progress for " + EXPIRY.toSeconds()
                            + " s, and the other nodes have continued with the previous release. Deploy this one again");
        }
    }

    /** Returns false if another node has changed the catalog. */
    boolean replace(Catalog next) {
        boolean replaced = releases.replace(state, next);
        if (replaced) {
            state = new ReleaseStore.State(state.sequence() + 1, next);
        }
        return replaced;
    }

    @Override
    public void close() {
        if (state.catalog().migrating()) {
            var _ = replace(state.catalog().withMigrating(false));
        }
    }
}
