package kontor.store.embedded.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Code;
import kontor.store.embedded.backup.BackupHealth.Job;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of a continuous backup: the {@link Shipper}, the {@link Upkeep} and the {@link Inspector}. The store's writer waits for none. */
public final class Shipping implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Shipping.class);
    /** How long a start waits for the place's first answer, if the store has been backed up before. */
    private static final Duration ANSWER_WAIT = Duration.ofSeconds(3);
    /** How long a start waits for the claim and the first base. */
    private static final Duration START_WAIT = Duration.ofSeconds(10);

    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);
    private static final Duration SOON = Duration.ofMillis(100);

    private final Recorder recorder;
    private final BackupPlan plan;
    private final BackupHealth health;
    private final Shipper shipper;
    private final BaseCopier copier;
    private final Upkeep upkeep;
    private final Inspector inspector;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Semaphore wakeShipper = new Semaphore(0);
    private final Semaphore wakeUpkeep = new Semaphore(0);
    private final Thread shipping;
    private final Thread keeping;
    private final Thread inspecting;
    /** The id of the last timeline for which the upkeep was woken. */
    private long announced;

    private volatile boolean upkeepStopped;
    private volatile boolean abandoned;

    public Shipping(Recorder recorder) {
        var catalog = new Catalog(recorder.target.place());
        this.recorder = recorder;
        this.plan = recorder.plan;
        this.health = new BackupHealth(recorder.folder, catalog.place().address());
        this.shipper = new Shipper(recorder, catalog, health, closing);
        this.copier = new BaseCopier(recorder, catalog, health);
        this.upkeep = new Upkeep(recorder, catalog, shipper, copier, health, wakeShipper::release);
        this.inspector = new Inspector(plan, catalog, health, wakeUpkeep::release);
        this.shipping = Thread.ofPlatform().daemon().name("kontor-backup").unstarted(this::ship);
        this.keeping = Thread.ofPlatform().daemon().name("kontor-backup-upkeep").unstarted(this::keep);
        this.inspecting =
                Thread.ofPlatform().daemon().name("kontor-backup-inspection").unstarted(this::inspect);
    }

    /** Starts the threads, and waits a little for the store to be restorable. Refused with KON-3721 if the place belongs to another. */
    public void start() {
        shipping.start();
        keeping.start();
        inspecting.start();
        if (!recorder.wasUnbroken() || await(health.answer, ANSWER_WAIT)) {
            await(health.outcome, START_WAIT);
        }
        health.outcome.complete(false);
    }

    private static boolean await(CompletableFuture<Boolean> event, Duration limit) {
        try {
            event.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KontorException refusal ? refusal : new IllegalStateException(e);
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void ship() {
        while (!abandoned) {
            long due = System.nanoTime() + plan.pieces().toNanos();
            var isLast = closing.getCount() == 0;
            try {
                if (!shipOnce(isLast)) {
                    continue;
                }
            } catch (Throwable e) {
                // Errors too: a backup must not end silently.
                if (!abandoned) {
                    health.failed(Job.SHIPPING, e);
                }
                if (e instanceof KontorException refusal && Code.BACKUP_OF_ANOTHER.is(refusal.code())) {
                    return;
                }
            }
            if (isLast || !pause(wakeShipper, due - System.nanoTime())) {
                return;
            }
        }
    }

    private boolean shipOnce(boolean isLast) throws IOException, InterruptedException {
        var isAll = shipper.ship(isLast);
        var head = shipper.head();
        if (head != null) {
            var hasRecovered = health.succeeded(Job.SHIPPING);
            if (head.hasBase()) {
                health.outcome.complete(true);
            }
            // A new timeline needs its base at once, and a continued one may have lost items. An upkeep that has
            // failed with the place need not wait.
            if (hasRecovered || head.timeline().id() != announced) {
                announced = head.timeline().id();
                wakeUpkeep.release();
            }
        }
        return isAll;
    }

    private void keep() {
        var delay = plan.upkeep();
        var backoff = new Backoff(plan.pieces(), Collections.max(List.of(plan.pieces(), plan.upkeep())));
        int failures = 0;
        while (pause(wakeUpkeep, delay.toNanos()) && !upkeepStopped) {
            var head = shipper.head();
            if (head == null) {
                continue;
            }
            try {
                delay = upkeep.run(head) ? plan.upkeep() : SOON;
                health.succeeded(Job.UPKEEP);
                failures = 0;
            } catch (Throwable e) {
                if (!upkeepStopped) {
                    health.failed(Job.UPKEEP, e);
                }
                // A base is expensive, so the pauses between its attempts grow.
                delay = backoff.pause(++failures);
            }
        }
    }

    private void inspect() {
        long delay = Math.min(2 * plan.pieces().toNanos(), plan.upkeep().toNanos());
        while (pause(new Semaphore(0), delay) && !upkeepStopped) {
            var head = shipper.head();
            try {
                if (head != null) {
                    inspector.run(head);
                }
            } catch (Throwable e) {
                if (!upkeepStopped) {
                    health.failed(Job.INSPECTION, e);
                }
            }
        }
    }

    /** Returns false if the thread was interrupted. */
    private static boolean pause(Semaphore wake, long nanos) {
        try {
            if (wake.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
                wake.drainPermits();
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Records why an embedded database does not reach the backup, or with null that it does. */
    public void reportReplica(String database, @Nullable KontorException failure) {
        health.reportReplica(database, failure);
    }

    /** Adds the backup's metrics. */
    public void addTo(Map<String, Double> figures) {
        figures.put("store_backup_lag_seconds", recorder.spool.lagSeconds());
        figures.put("store_backup_spool_bytes", (double) recorder.spool.bytes());
        figures.put("store_backup_owned", shipper.head() == null ? 0.0 : 1.0);
        health.addTo(figures);
    }

    /** Ends the upkeep, which may be reading the store's file. Call it before the writer is closed. */
    public void stopUpkeep() {
        upkeepStopped = true;
        copier.stop();
        keeping.interrupt();
        inspecting.interrupt();
    }

    /** Ships what is left after the writer is closed, for a few seconds at most. The rest stays in the spool. */
    @Override
    public void close() {
        closing.countDown();
        wakeShipper.release();
        try {
            shipping.join(CLOSE_WAIT.toMillis());
            keeping.join(CLOSE_WAIT.toMillis() / 5);
            inspecting.join(CLOSE_WAIT.toMillis() / 5);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        abandoned = true;
        shipping.interrupt();
        double lag = recorder.spool.lagSeconds();
        if (lag > 0 && !health.outcome.isCompletedExceptionally()) {
            LOG.warn(
                    "{} the backup in {} lacks the last {} s; the next start catches up",
                    Code.BACKUP_BEHIND,
                    recorder.target.place().address(),
                    (long) Math.ceil(lag));
        }
    }
}
