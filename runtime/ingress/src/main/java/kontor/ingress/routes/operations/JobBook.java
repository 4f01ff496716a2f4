package kontor.ingress.routes.operations;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kontor.kernel.job.JobStore;
import kontor.kernel.job.RunJob;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Adds, finds and changes the stored jobs. */
record JobBook(JobStore store) {
    private static final int MOST_ACTIVE = 10;
    private static final int MOST_KEPT = 30;

    RunJob require(String id) {
        return require(store.jobs(), id);
    }

    private static RunJob require(List<RunJob> jobs, String id) {
        return jobs.stream()
                .filter(job -> job.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.NOT_FOUND, "there is no job '" + id + "'; GET /jobs lists the last " + MOST_KEPT));
    }

    RunJob change(String id, UnaryOperator<RunJob> change) {
        return require(
                store.change(jobs -> jobs.stream()
                        .map(job -> job.id().equals(id) ? change.apply(job) : job)
                        .toList()),
                id);
    }

    /** Adds a job, or returns the one that an earlier request with the same key has added. */
    RunJob add(RunJob job) {
        var old = store.jobs().stream()
                .skip(MOST_KEPT - 1)
                .filter(one -> !one.active() && !one.id().equals(job.id()))
                .map(RunJob::id)
                .toList();

        var stored = require(
                store.change(jobs -> with(
                        job,
                        jobs.stream().filter(one -> !old.contains(one.id())).toList())),
                job.id());
        old.forEach(store::deletePages);
        if (!stored.request().equals(job.request())) {
            throw new KontorException(Code.ID_REUSED, "the Idempotency-Key was used for another job; use a new one");
        }
        return stored;
    }

    private static List<RunJob> with(RunJob job, List<RunJob> jobs) {
        if (jobs.stream().anyMatch(one -> one.id().equals(job.id()))) {
            return jobs;
        }
        // Two such jobs would race for each run, and could both wake it.
        for (var other : jobs) {
            if (other.active()
                    && other.request().selection().overlaps(job.request().selection())
                    && Objects.equals(other.request().purge(), job.request().purge())) {
                throw new KontorException(
                        Code.WRONG_RUN_STATE,
                        "the job " + other.id()
                                + " may be working on the same runs or entities; wait for it, or stop it");
            }
        }
        if (jobs.stream().filter(RunJob::active).count() >= MOST_ACTIVE) {
            throw new KontorException(
                    Code.TOO_MANY_WAITING, MOST_ACTIVE + " jobs are under way already; wait for one, or stop it");
        }
        return Stream.concat(Stream.of(job), jobs.stream()).toList();
    }
}
