package kontor.kernel.backend;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.ShardSnapshot.OpenPage;
import kontor.kernel.where.WaitAddress;

/** The port that reads the rows of shards, for {@link Recovery} and {@link Pruning}. */
public interface ShardRows {
    /**
     * The rows from which a shard recovers. A backend may include more than the horizon requires.
     *
     * @param slots its slots, in any order. A schedule need not have its history
     * @param runs its runs that {@link Recovery#needs}, in the order in which they were started
     * @param sleepers a shortcut: the timers of runs that are left out of {@code runs}, because they sleep and no operator has acted on them
     * @param pending its messages that wait for their runs, oldest first
     * @param pages the messages whose runs are rows of an {@code each}, oldest first, with their {@link PageCounts}
     * @param ticked the states of its schedules' last runs, by id
     * @param listed a shortcut that a long backlog needs: runs that follow {@code runs}, without their messages and steps
     */
    record StoredShard(
            List<Slot> slots,
            List<ActiveRun> runs,
            List<Due> sleepers,
            List<Message> pending,
            List<OpenPage> pages,
            Map<String, RunState> ticked,
            List<ListedRun> listed) {
        /** The rows of a backend that reads whole runs. */
        public StoredShard(
                List<Slot> slots,
                List<ActiveRun> runs,
                List<Due> sleepers,
                List<Message> pending,
                List<OpenPage> pages,
                Map<String, RunState> ticked) {
            this(slots, runs, sleepers, pending, pages, ticked, List.of());
        }
    }

    /** Reads a shard, as it is between two writes. */
    CompletionStage<StoredShard> read(int shard, Instant horizon);

    /** Reads a run with its message, and its steps up to an index. */
    CompletionStage<Optional<ActiveRun>> run(String id, int lastStep);

    /** Returns a shard's delayed messages and {@link Recovery#timer timers of runs}, in any order: at least those in (after, until]. */
    CompletionStage<List<Due>> timers(int shard, Instant after, Instant until);

    /** Like {@link #timers}, but may reduce each message to its {@linkplain Due#outline outline}, so that many large ones fit into memory. */
    default CompletionStage<List<Due>> outlines(int shard, Instant after, Instant until) {
        return timers(shard, after, until);
    }

    /** Reads one delayed message. The default reads all that are due with it. */
    default CompletionStage<Optional<Message>> delayed(int shard, Instant due, String id) {
        return timers(shard, due.minusNanos(1), due).thenApply(all -> Due.find(all, id));
    }

    /** Returns the waits of all shards for a message type. */
    CompletionStage<List<Waiting>> waits(String type);

    /** Returns the forms of those waits' addresses, and maybe others. A backend with an index does not read the waits. */
    default CompletionStage<List<String>> waitForms(String type) {
        return waits(type)
                .thenApply(waits -> waits.stream()
                        .map(Waiting::address)
                        .filter(Objects::nonNull)
                        .map(WaitAddress::form)
                        .distinct()
                        .toList());
    }

    /** Returns those waits that are at these addresses. A backend with an index reads no others. */
    default CompletionStage<List<Waiting>> waitsAt(String type, Set<WaitAddress> addresses) {
        return waits(type)
                .thenApply(waits -> waits.stream()
                        .filter(wait -> wait.address() != null && addresses.contains(wait.address()))
                        .toList());
    }

    /** Counts the runs that have not ended, for each rule that has any. */
    CompletionStage<Map<String, Long>> openRuns();

    /** Returns the last records of the shards from {@code first} to {@code last}, by shard. A shard without records is left out. */
    CompletionStage<Map<Integer, Long>> sequences(int first, int last);

    /** Begins a pass over the messages that were accepted before an instant. */
    OldMessages<?> oldMessages(Instant before);

    /** Begins a pass that offers its candidates to a plan. The default stops at the oldest message that any run needs. */
    default CompletionStage<OldMessages<?>> oldMessages(PrunePlan plan) {
        return plan.approveAll().thenApply(this::oldMessages);
    }
}
