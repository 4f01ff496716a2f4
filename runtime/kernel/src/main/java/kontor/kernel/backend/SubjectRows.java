package kontor.kernel.backend;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The reads of an index of {@link SubjectKeys}, on one connection. They block, and fail with {@code X}. */
@ApiStatus.Internal
public interface SubjectRows<X extends Exception> {
    /** What the reads need to know of a {@code ListRows.MessageScan}. */
    interface Scan {
        @Nullable
        String type();

        @Nullable
        Instant since();

        long from();

        long after();

        boolean newestFirst();

        boolean withRuns();
    }

    /** The messages that have one of these keys, one of these ids, or the scan's type and one of these holders. */
    record Selection(Collection<Long> keys, Collection<String> ids, Collection<String> holders) {}

    /** The positions of a run's message and of the run. */
    record RunPlace(long message, long run) {}

    /** Returns the distinct keys in a range that excludes its end. */
    List<Long> keys(long from, long to) throws X;

    /** Returns the distinct holders of a type's messages. */
    List<String> holders(String type) throws X;

    /** Returns at least the first {@code limit} positions of a selection from the beginning of a scan, in any order. */
    List<Long> positions(Selection selection, Scan scan, int limit) throws X;

    /** Returns a position below all messages that are recent enough for a scan. */
    long floor(Scan scan) throws X;

    /** Returns those of these messages that have the scan's type and are recent enough, in any order. */
    List<LoggedMessage> messages(List<Long> positions, Scan scan) throws X;

    /** Finds the runs of these messages. */
    List<RunPlace> runsOfMessages(List<Long> positions, @Nullable RunState state, @Nullable String rule) throws X;

    /** Finds the runs that may be for a row of an {@code each}, in at least the last {@code limit} such messages before a position. */
    List<RunPlace> runsOfRow(String row, long before, @Nullable RunState state, @Nullable String rule, int limit)
            throws X;

    /** Finds up to {@code limit} runs of any subject. */
    List<RunPlace> anyRuns(@Nullable RunState state, @Nullable String rule, int limit) throws X;

    /** Returns runs by their positions. */
    Map<Long, RunRecord> runs(List<Long> positions) throws X;
}
