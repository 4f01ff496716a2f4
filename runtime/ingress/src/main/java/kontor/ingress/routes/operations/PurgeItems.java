package kontor.ingress.routes.operations;

import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import kontor.kernel.job.RunJob;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Page;
import kontor.kernel.purge.MatchingRows;
import kontor.kernel.purge.PurgeHost;
import kontor.kernel.purge.RowPurge;
import kontor.kernel.purge.UnfinishedRuns;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Selects and purges the entities of a job. */
record PurgeItems(RowPurge purge, RunBranches branches, RunJob job, boolean cancels) {
    /** Such a long stretch without a match is worth a stored position. */
    private static final int MOST_EMPTY_PAGES = 100;

    /** Each cancellation frees a turn or a permit, which a run that is still to be cancelled would use. */
    private static final Comparator<RunRecord> LAST_IN_LINE_FIRST = Comparator.comparing(
                    (RunRecord run) -> run.phase() == RunPhase.QUEUED || run.phase() == RunPhase.GATED)
            .thenComparing(RunRecord::startedAt)
            .reversed();

    /** Refused if a release has removed the noun, or a field of the condition. */
    static PurgeItems of(PurgeHost host, UnfinishedRuns runs, RunBranches branches, RunJob job, RunJob.Purge asked) {
        if (!(host.model().noun(asked.noun()) instanceof NounModel noun)) {
            throw new KontorException(Code.INVALID_PARAMETER, "the noun " + asked.noun() + " is gone");
        }
        var rows = new MatchingRows(host.store(), noun, Filters.parse(asked.where(), noun), host.deployedAt());
        return new PurgeItems(new RowPurge(host, rows, runs), branches, job, asked.cancels());
    }

    Page<RunJob.Item> select() {
        var page = purge.rows().page(job.position().cursor());
        for (int i = 0; page.items().isEmpty() && page.cursor() != null && i < MOST_EMPTY_PAGES; i++) {
            page = purge.rows().page(page.cursor());
        }
        return new Page<>(page.items().stream().map(RunJob.Item::ofEntity).toList(), page.cursor());
    }

    /** Returns no items if the job is no longer wanted when a backup lets it work. */
    List<RunJob.Item> apply(List<RunJob.Item> items, BooleanSupplier isWanted) {
        return purge.host()
                .forEach(
                        items.stream().map(RunJob.Item::run).toList(),
                        isWanted,
                        id -> RunJob.Item.ofEntity(id)
                                .skippedFor(purge.onRequest(
                                        id, job.startedAt(), job.request().by(), this::cancelRunsAbout)));
    }

    private void cancelRunsAbout(String id) {
        var runs = cancels
                ? RowPurge.runsAbout(purge.rows(), purge.runs(), id, one -> branches.isAbout(one, id))
                : List.<RunRecord>of();
        for (var run : runs.stream().sorted(LAST_IN_LINE_FIRST).toList()) {
            try {
                if (!run.isCancelling()) {
                    branches.operateWhole(
                            run.id(), job.request().operation(), job.request().by(), null);
                }
            } catch (KontorException e) {
                // Any other refusal means that it has ended meanwhile.
                if (Code.statusOf(e.code()) >= 500) {
                    throw e;
                }
            }
        }
    }
}
