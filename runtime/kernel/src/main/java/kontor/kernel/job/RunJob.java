package kontor.kernel.job;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunSelection;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One operation on a selection of runs, as it is stored; see docs/internals/jobs.md.
 *
 * @param timeline changes with a restore or a move of the store
 */
@ApiStatus.Internal
public record RunJob(
        String id,
        Request request,
        Instant startedAt,
        String timeline,
        Position position,
        @Nullable Lease lease,
        @Nullable Ending ending) {
    /** What a caller has asked for. The rate is in runs a second. */
    public record Request(
            Operation operation,
            RunSelection selection,
            int rate,
            @Nullable String by,
            @Nullable Purge purge,
            @Nullable Effects effects) {
        /** Creates a request without a confirmation. */
        public Request(
                Operation operation, RunSelection selection, int rate, @Nullable String by, @Nullable Purge purge) {
            this(operation, selection, rate, by, purge, null);
        }
    }

    /** Makes a job select and purge entities instead. It applies its operation to the runs about them only if it {@code cancels}. */
    public record Purge(String noun, JsonNode where, boolean cancels) {}

    /** Until this time, no other node continues the job. */
    public record Lease(String owner, Instant until) {}

    /** The end of a job. Without a reason, it has completed. */
    public record Ending(Instant at, @Nullable String reason) {}

    /**
     * How far a job is. It stores its runs in pages, newest first, and then works from the last page to the first.
     *
     * @param cursor where the selection continues
     * @param page the page that is worked on
     * @param offset how many runs of that page are done or skipped
     */
    public record Position(
            boolean selecting,
            @Nullable String cursor,
            int pages,
            int page,
            int offset,
            long selected,
            long done,
            long skipped) {
        public static final Position START = new Position(true, null, 0, 0, 0, 0, 0, 0);

        public Position afterSelecting(int runs, @Nullable String next) {
            int stored = pages + Integer.signum(runs);
            return new Position(next != null, next, stored, stored, 0, selected + runs, 0, 0);
        }

        public Position afterOperating(int runs, long left, int pageSize) {
            boolean turns = offset + runs == pageSize;
            return new Position(
                    false,
                    null,
                    pages,
                    turns ? page - 1 : page,
                    turns ? 0 : offset + runs,
                    selected,
                    done + runs - left,
                    skipped + left);
        }

        public boolean atEnd() {
            return !selecting && page == 0;
        }
    }

    /**
     * A run as it was selected, or the id of an entity.
     *
     * @param operations the number of its manual operations
     * @param time when it ended, or else when it was to wake
     * @param skipped why the job has left it alone; null if it has not
     */
    public record Item(
            String run,
            int operations,
            @Nullable Instant time,
            @Nullable String skipped) {
        public static Item of(RunRecord run) {
            return new Item(
                    run.id(), run.operations().size(), run.state().ended() ? run.endedAt() : run.timerAt(), null);
        }

        public static Item ofEntity(String id) {
            return new Item(id, 0, null, null);
        }

        public Item skippedFor(@Nullable String reason) {
            return new Item(run, operations, time, reason);
        }
    }

    public boolean active() {
        return ending == null;
    }

    public RunJob at(Position next, @Nullable Lease held) {
        return new RunJob(id, request, startedAt, timeline, next, held, ending);
    }

    public RunJob ended(Instant at, @Nullable String reason) {
        return active() ? new RunJob(id, request, startedAt, timeline, position, lease, new Ending(at, reason)) : this;
    }
}
