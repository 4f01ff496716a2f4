package kontor.kernel.shard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.message.RowFailure;
import kontor.kernel.model.Json;
import kontor.kernel.run.BranchPlan;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The progress of an {@code each}.
 *
 * @param noun the noun whose rows it visits, in the order of their ids
 * @param where the filter as JSON, empty object for all
 * @param after the last id handed out, null at the start
 * @param exhausted whether there are no more ids after it
 * @param nextPage the number of the next page
 * @param inFlight pages that are not done yet
 * @param completed rows whose run completed
 * @param failed rows whose run did not complete
 * @param failures a sample of the failed rows
 * @param branches null unless the step is an {@code all} or {@code first}. That has no noun, and a page for each item
 * @param working those of the pages in flight that have not reported that their rows only wait; null for all. Internal to the runtime
 */
public record EachState(
        String noun,
        JsonNode where,
        @Nullable String after,
        boolean exhausted,
        int nextPage,
        List<Integer> inFlight,
        long completed,
        long failed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RowFailure> failures,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BranchPlan branches,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Integer> working) {
    public EachState {
        // States that earlier releases stored have no such list.
        failures = failures == null ? List.of() : List.copyOf(failures);
    }

    /** Creates a state whose pages all work. */
    public EachState(
            String noun,
            JsonNode where,
            @Nullable String after,
            boolean exhausted,
            int nextPage,
            List<Integer> inFlight,
            long completed,
            long failed,
            List<RowFailure> failures,
            @Nullable BranchPlan branches) {
        this(noun, where, after, exhausted, nextPage, inFlight, completed, failed, failures, branches, null);
    }

    /** Creates the state of an {@code each}. */
    public EachState(
            String noun,
            JsonNode where,
            @Nullable String after,
            boolean exhausted,
            int nextPage,
            List<Integer> inFlight,
            long completed,
            long failed,
            List<RowFailure> failures) {
        this(noun, where, after, exhausted, nextPage, inFlight, completed, failed, failures, null);
    }

    /** Creates a state that names no failed rows. */
    public EachState(
            String noun,
            JsonNode where,
            @Nullable String after,
            boolean exhausted,
            int nextPage,
            List<Integer> inFlight,
            long completed,
            long failed) {
        this(noun, where, after, exhausted, nextPage, inFlight, completed, failed, List.of());
    }

    /** Returns the state before the first page. */
    @ApiStatus.Internal
    public static EachState initial(String noun, JsonNode where) {
        return new EachState(noun, where, null, false, 0, List.of(), 0, 0);
    }

    /** Returns the state of branches that have begun up to an item, with some of them under way. */
    public static EachState of(BranchPlan plan, int next, List<Integer> inFlight, long completed, long failed) {
        return new EachState(
                "", Json.object(), null, next >= plan.count(), next, inFlight, completed, failed, List.of(), plan);
    }

    /** Returns a copy with another form of its filter. */
    public EachState with(JsonNode filter) {
        return new EachState(
                noun, filter, after, exhausted, nextPage, inFlight, completed, failed, failures, branches, working);
    }

    /** Returns the pages in flight whose rows are at work. */
    @ApiStatus.Internal
    public List<Integer> workingPages() {
        return working == null ? inFlight : working;
    }

    /** Returns the state after a page has reported that its remaining rows wait. */
    @ApiStatus.Internal
    public EachState afterWaiting(int page) {
        return new EachState(
                noun,
                where,
                after,
                exhausted,
                nextPage,
                inFlight,
                completed,
                failed,
                failures,
                branches,
                without(workingPages(), page));
    }

    private static List<Integer> without(List<Integer> pages, int gone) {
        return pages.stream().filter(page -> page != gone).toList();
    }

    /** Whether the branch of the next item may begin. */
    @ApiStatus.Internal
    public boolean hasRoomForBranch() {
        return branches != null && !exhausted && inFlight.size() < branches.atOnce();
    }

    /** Returns the state after the branch of the next item has begun. */
    @ApiStatus.Internal
    public EachState afterBranch() {
        var pages = new ArrayList<>(inFlight);
        pages.add(nextPage);
        return new EachState(
                noun,
                where,
                null,
                nextPage + 1 >= Objects.requireNonNull(branches).count(),
                nextPage + 1,
                List.copyOf(pages),
                completed,
                failed,
                List.of(),
                branches,
                workingWithNext());
    }

    private @Nullable List<Integer> workingWithNext() {
        return working == null
                ? null
                : Stream.concat(working.stream(), Stream.of(nextPage)).toList();
    }

    /** Returns the state after these ids were read. Unless there are none, they are the page {@code nextPage}. */
    @ApiStatus.Internal
    public EachState afterRead(List<String> ids, int pageSize) {
        var pages = new ArrayList<>(inFlight);
        if (!ids.isEmpty()) {
            pages.add(nextPage);
        }
        return new EachState(
                noun,
                where,
                ids.isEmpty() ? after : ids.getLast(),
                ids.size() < pageSize,
                nextPage + (ids.isEmpty() ? 0 : 1),
                List.copyOf(pages),
                completed,
                failed,
                failures,
                null,
                ids.isEmpty() ? working : workingWithNext());
    }

    /** Returns the state after a page has reported, with this many bytes. */
    @ApiStatus.Internal
    public EachState afterPage(
            int done, long moreCompleted, long moreFailed, List<RowFailure> moreFailures, long bytes) {
        var pages = without(inFlight, done);
        return new EachState(
                noun,
                where,
                after,
                exhausted,
                nextPage,
                pages,
                completed + moreCompleted,
                failed + moreFailed,
                RowFailure.joined(failures, moreFailures),
                branches == null ? null : branches.plus(bytes),
                working == null ? null : without(working, done));
    }

    /** Whether all pages were handed out and have reported. */
    @ApiStatus.Internal
    public boolean allPagesDone() {
        return exhausted && inFlight.isEmpty();
    }
}
