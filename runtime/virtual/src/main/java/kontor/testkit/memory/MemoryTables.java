package kontor.testkit.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.sdk.KontorException;

/** All tables, and their lock. */
final class MemoryTables {
    final MessageLog messages = new MessageLog();
    final RunRows runs = new RunRows();
    final StoredEntities entities = new StoredEntities();
    final SlotRows slots = new SlotRows();
    final int shards;

    /** The rows that retention has deleted. No port reads them: they are for the assertions of a rehearsal. */
    final List<MessageLog.Row> deletedMessages = new ArrayList<>();

    final List<RunRows.Row> deletedRuns = new ArrayList<>();

    MemoryTables(int shards) {
        this.shards = shards;
    }

    /** Runs an action under the lock. A refusal fails its stage. */
    synchronized <T> CompletionStage<T> now(Supplier<T> action) {
        try {
            return CompletableFuture.completedFuture(action.get());
        } catch (KontorException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    // CompletionStage<Void> has only null to complete with.
    @SuppressWarnings("NullAway")
    CompletionStage<Void> done(Runnable action) {
        return now(() -> {
            action.run();
            return null;
        });
    }

    Stream<MessageLog.Row> everyMessage() {
        return Stream.concat(deletedMessages.stream(), messages.after(0));
    }
}
