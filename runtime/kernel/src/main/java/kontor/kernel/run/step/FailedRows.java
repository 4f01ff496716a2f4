package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.kernel.shard.EachPage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Lets an {@code each} throw while one of its rows has failed or was refused. A manual retry of the run looks at these rows again. */
public final class FailedRows {
    private static final String OPEN = "open";

    /** Retention deletes the pages whose rows have all completed. So many in a row are taken for the end. */
    private static final int MAX_MISSING_PAGES = 10_000;

    private FailedRows() {}

    /** Throws unless all rows of a step have completed or were cancelled. */
    public static void requireNone(int step, JsonNode summary, Ticket ticket, RunHost host, Steps steps) {
        if (summary.path("failures").isEmpty()) {
            return;
        }
        long failed = summary.path("failed").asLong();
        long all = failed + summary.path("completed").asLong();
        var seen = Values.done(steps.read(StepKind.FAILURES, "", Json.object(), _ -> {
            long open = ticket.run().operations().isEmpty() ? failed : openRows(steps.runId(), step, all, host);
            return new Outcome.Done(Json.object().put(OPEN, open));
        }));
        if (seen.path(OPEN).asLong() > 0) {
            throw new KontorException(
                    Code.ROWS_FAILED,
                    seen.path(OPEN) + " of " + all + " rows did not complete" + JointUndoSteps.named(summary)
                            + (steps.journal().compensations().hasAny()
                                    ? "; the other rows stay in effect. Catch this exception if the undo(...) of their parent must not be executed because of single rows"
                                    : "; retry or cancel the runs of these rows, and then retry this run, which continues after the each(...)"));
        }
    }

    private static long openRows(String parent, int step, long rows, RunHost host) {
        long open = 0;
        long uncounted = rows;
        for (int page = 0, missing = 0; uncounted > 0 && missing < MAX_MISSING_PAGES; page++) {
            var runs = MessageRuns.briefs(EachPage.id(parent, step, page), host);
            missing = runs.isEmpty() ? missing + 1 : 0;
            uncounted -= Math.max(1, runs.size());
            open += runs.stream().filter(FailedRows::isOpen).count();
        }
        return open;
    }

    private static boolean isOpen(Store.RunBrief row) {
        return row.state() != RunState.COMPLETED
                && row.state() != RunState.CANCELLED
                && !(row.error() != null && Code.PERSON_FORGOTTEN.is(row.error().code()));
    }
}
