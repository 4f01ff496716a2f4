package kontor.node.whatif;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.flow.Pass;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.where.Wanted;
import kontor.pekko.PekkoNode;

/**
 * Decides from the store whether all messages have had all their effects, so that only a new request or a future timer can change anything.
 *
 * <p>Unfinished work is always in the rows of some shard, because recovery depends on that. Shards are read one after another, though, and work can
 * move to one that was read already. Such a move raises that shard's sequence number. So the rows count only if no sequence number has changed
 * while they were read, which makes them a snapshot of one instant.
 *
 * @param stores the same store, as each node of the cluster has opened it
 */
record Quiescence(List<? extends Store> stores, int shards) {
    /** Describes some unfinished work, or returns nothing if there is none. */
    Optional<String> unfinishedWork() {
        var before = sequences();
        return writeInProgress()
                .or(() -> read().flatMap(this::work).findFirst().map(Object::toString))
                .or(this::retry)
                .or(this::writeInProgress)
                .or(() -> sequences().equals(before) ? Optional.empty() : Optional.of("a shard has written a record"));
    }

    private List<Long> sequences() {
        return read().map(ShardSnapshot::sequence).toList();
    }

    // With the present as its horizon, a snapshot has only the runs and delayed messages that are executing or due.
    private Stream<ShardSnapshot> read() {
        return IntStream.range(0, shards)
                .mapToObj(shard -> await(stores.getFirst().shard(shard, PekkoNode.CLOCK.instant())));
    }

    // Cassandra shows the rows of a record, its sequence number among them, in any order until the write is complete.
    private Optional<String> writeInProgress() {
        return stores.stream()
                .map(store -> Objects.requireNonNull(store.figures().get("store_queue_writes")))
                .filter(writes -> writes > 0)
                .findFirst()
                .map(writes -> writes + " writes are in progress");
    }

    // A shard that moves to another node makes runs pause before a further attempt.
    private Optional<String> retry() {
        return await(stores.getFirst().runs(RunState.RETRYING, null, 1, null)).items().stream()
                .findFirst()
                .map(Object::toString);
    }

    private Stream<Object> work(ShardSnapshot shard) {
        return Stream.<Stream<?>>of(
                        shard.active().stream(),
                        shard.pending().stream(),
                        shard.outbox().stream(),
                        shard.sleepers().stream(),
                        shard.delayed().stream(),
                        shard.each().stream()
                                .filter(each -> !each.state().exhausted()
                                        || each.state().inFlight().isEmpty()),
                        shard.flow().stream()
                                .filter(row -> row instanceof Pass pass && pass.status() != Pass.Status.SUSPENDED),
                        shard.waiting().stream().filter(this::isAboutToWake))
                .flatMap(Function.identity());
    }

    private boolean isAboutToWake(Store.Waiting wait) {
        return await(stores.getFirst().arrived(wait.type(), Wanted.fields(wait), wait.since(), Integer.MAX_VALUE))
                .stream()
                .anyMatch(message -> Wanted.matches(wait, message));
    }
}
