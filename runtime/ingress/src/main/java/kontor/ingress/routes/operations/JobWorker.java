package kontor.ingress.routes.operations;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import kontor.kernel.job.JobStore;
import kontor.kernel.job.RunJob;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store;
import kontor.kernel.purge.PurgeHost;
import kontor.kernel.purge.UnfinishedRuns;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the jobs that no other node is working on, each on a thread of its own. */
@ApiStatus.Internal
public final class JobWorker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobWorker.class);
    private static final int PAGE = 500;
    private static final int MOST_AT_ONCE = 100;
    private static final Duration LEASE = Duration.ofSeconds(30);

    /** How long an operation may take to reach its shard. None begins later than this before the lease ends. */
    private static final Duration IN_TRANSIT = Duration.ofSeconds(20);

    private static final Duration POLL = Duration.ofSeconds(5);

    private final JobBook book;
    private final PurgeHost purges;
    private final Queries store;
    private final RunBranches branches;
    private final CancellationHolds holds;
    private final InstantSource clock;
    private final String timeline;
    private final boolean clustered;
    private final String owner = UUID.randomUUID().toString();
    private final Set<String> working = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    public JobWorker(JobStore jobs, PurgeHost purges, Gateway gateway, InstantSource clock, boolean clustered) {
        this.book = new JobBook(jobs);
        this.purges = purges;
        this.store = purges.store();
        var timeline = purges.model().deployment().timeline();
        this.branches = new RunBranches(store, gateway, purges::model);
        this.holds = new CancellationHolds(gateway);
        this.clock = clock;
        this.timeline = timeline.marked(Integer.toString(timeline.moves()));
        this.clustered = clustered;
    }

    /** Whether entities of a noun may have been purged or have expired. Blocks. */
    public boolean mayHaveRemoved(NounModel noun) {
        return purges.periods().mayHaveRemoved(noun);
    }

    PurgeHost purges() {
        return purges;
    }

    JobBook book() {
        return book;
    }

    /** Continues the stored jobs, and in a cluster keeps looking for those of lost nodes. */
    public void start() {
        Thread.ofVirtual().name("jobs").start(() -> {
            boolean again = true;
            while (again) {
                again = (!adopt() || clustered) && rest(POLL);
            }
        });
    }

    private boolean adopt() {
        try {
            book.store().jobs().stream().filter(this::isAvailable).forEach(job -> begin(job.id()));
            holds.lift(book.store()::jobs);
            return true;
        } catch (RuntimeException e) {
            LOG.debug("the jobs cannot be read; retrying", e);
            return false;
        }
    }

    RunJob add(String id, RunJob.Request request) {
        try {
            return book.add(new RunJob(id, request, clock.instant(), timeline, RunJob.Position.START, null, null));
        } finally {
            // A write that has failed may have been stored.
            begin(id);
        }
    }

    private void begin(String id) {
        if (working.add(id)) {
            Thread.ofVirtual().name("job " + id).start(() -> {
                boolean again = true;
                while (again) {
                    again = !attempt(id) && rest(IN_TRANSIT);
                }
                working.remove(id);
                // A repeated request may have stored the job while this thread was ending.
                if (rest(POLL)) {
                    adopt();
                }
            });
        }
    }

    /** Returns false if the work has failed. */
    private boolean attempt(String id) {
        try {
            work(id);
            return true;
        } catch (RuntimeException e) {
            if (closed.getCount() == 0 || (e instanceof KontorException gone && Code.NOT_FOUND.is(gone.code()))) {
                return true;
            }
            LOG.warn("job {} is interrupted, and continues in {} s: {}", id, IN_TRANSIT.toSeconds(), e.toString());
            return false;
        }
    }

    private void work(String id) {
        var job = book.change(id, this::claimed);
        if (continuesHere(job)) {
            holds.place(job);
            job = book.change(id, this::claimed);
        }
        var unfinished = new UnfinishedRuns(purges.store(), purges::now);
        while (continuesHere(job)) {
            long began = System.nanoTime();
            var from = job.position();
            var reached = advance(job, unfinished);
            long runs = reached.done() + reached.skipped() - from.done() - from.skipped();
            job = book.change(id, stored -> isMine(stored) ? claimed(stored.at(reached, stored.lease())) : stored);
            var pause = Duration.ofSeconds(runs).dividedBy(job.request().rate()).minusNanos(System.nanoTime() - began);
            if (job.active() && pause.isPositive() && rest(pause)) {
                job = book.require(id);
            }
        }
        holds.lift(book.store()::jobs);
    }

    private RunJob claimed(RunJob job) {
        var now = clock.instant();
        if (!job.timeline().equals(timeline)) {
            return job.ended(now, "the store was restored or moved");
        }
        if (job.position().atEnd()) {
            return job.ended(now, null);
        }
        return isAvailable(job) ? job.at(job.position(), new RunJob.Lease(owner, now.plus(LEASE))) : job;
    }

    private boolean continuesHere(RunJob job) {
        return job.active() && isMine(job) && closed.getCount() > 0;
    }

    private boolean isMine(RunJob job) {
        return job.lease() != null && job.lease().owner().equals(owner);
    }

    private boolean isAvailable(RunJob job) {
        return job.active()
                && (!clustered
                        || job.lease() == null
                        || isMine(job)
                        || job.lease().until().isBefore(clock.instant()));
    }

    private RunJob.Position advance(RunJob job, UnfinishedRuns unfinished) {
        try {
            var rows = job.request().purge() instanceof RunJob.Purge asked
                    ? PurgeItems.of(purges, unfinished, branches, job, asked)
                    : null;
            if (job.position().selecting()) {
                return keep(job, rows == null ? select(job) : rows.select());
            }
            var deadline = Objects.requireNonNull(job.lease()).until().minus(IN_TRANSIT);
            return operate(
                    job,
                    rows == null
                            ? part -> new JobItems(store, branches, clock, job.request(), job.startedAt())
                                    .apply(part, deadline)
                            : part -> rows.apply(part, () -> continuesHere(book.require(job.id()))));
        } catch (KontorException e) {
            // A refusal would only come again.
            if (Code.statusOf(e.code()) >= 500) {
                throw e;
            }
            book.change(job.id(), stored -> stored.ended(clock.instant(), e.code() + " " + e.getMessage()));
            return job.position();
        }
    }

    private Store.Page<RunJob.Item> select(RunJob job) {
        var selection = job.request().selection();
        var page =
                Futures.await(selection.candidates(store, PAGE, job.position().cursor()));
        var items = page.items().reversed().stream()
                .filter(run ->
                        selection.isFor(job.request().operation(), run) && branches.isAbout(run, selection.subject()))
                .map(RunJob.Item::of)
                .toList();
        return new Store.Page<>(items, page.cursor());
    }

    private RunJob.Position keep(RunJob job, Store.Page<RunJob.Item> page) {
        var items = page.items();
        if (!items.isEmpty()) {
            book.store().putPage(job.id(), job.position().pages() + 1, items);
        }
        return job.position().afterSelecting(items.size(), page.cursor());
    }

    private RunJob.Position operate(RunJob job, UnaryOperator<List<RunJob.Item>> work) {
        var at = job.position();
        var page = new ArrayList<>(book.store().page(job.id(), at.page()));
        if (page.size() <= at.offset()) {
            book.change(
                    job.id(),
                    stored -> stored.ended(clock.instant(), "a part of its selection is missing from the store"));
            return at;
        }
        var part = page.subList(
                at.offset(),
                Math.min(
                        page.size(),
                        at.offset() + Math.min(MOST_AT_ONCE, job.request().rate())));
        var outcomes = work.apply(part);
        if (outcomes.isEmpty()) {
            return at;
        }
        if (!outcomes.equals(part)) {
            Collections.copy(part, outcomes);
            book.store().putPage(job.id(), at.page(), page);
        }
        return at.afterOperating(
                part.size(),
                outcomes.stream().filter(item -> item.skipped() != null).count(),
                page.size());
    }

    /** Waits, and returns false if the worker is closed. */
    private boolean rest(Duration time) {
        try {
            return !closed.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
