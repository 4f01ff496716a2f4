package kontor.kernel.entity;

import static java.util.concurrent.CompletableFuture.completedStage;
import static kontor.kernel.entity.HistoryCheckpoint.INTERVAL;
import static kontor.kernel.entity.HistoryCheckpoint.START;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import kontor.kernel.model.NounModel;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads an entity as it was, from the nearest {@link HistoryCheckpoint}. Without one that fits, it reads the history from its start, with
 * the same result. It does not verify the hash chain.
 */
@ApiStatus.Internal
public record PastState(HistorySource store, NounModel noun, String id) {
    private static final int PAGE = 1_000;

    /** Returns the state at a version, or the last one if the history is shorter. */
    public CompletionStage<EntityState> at(long version) {
        return events(version).thenApply(this::fold);
    }

    /** Returns the state at an instant, including the events of that instant. */
    public CompletionStage<EntityState> at(Instant instant) {
        return checkpoint(Long.MAX_VALUE)
                .thenCompose(newest -> newest.time().isAfter(instant)
                        ? search(START, 0, newest.version() - 1, instant)
                        : read(newest, Long.MAX_VALUE, instant))
                .thenApply(this::fold);
    }

    /** Returns the events that make up the state at a version, in order: the creation, each field's last update, and the version's own. */
    public CompletionStage<List<EntityEvent>> events(long version) {
        return checkpoint(version).thenCompose(from -> read(from, version, Instant.MAX));
    }

    private EntityState fold(List<EntityEvent> events) {
        return Entities.fold(noun, EntityState.NONE, events);
    }

    private CompletionStage<HistoryCheckpoint> checkpoint(long version) {
        return version < INTERVAL ? completedStage(START) : store.checkpoint(noun, id, version);
    }

    /** Bisects the checkpoints above {@code low} and up to {@code high} for a later one than {@code best}. */
    private CompletionStage<List<EntityEvent>> search(HistoryCheckpoint best, long low, long high, Instant instant) {
        if (high - low < INTERVAL) {
            return read(best, Long.MAX_VALUE, instant);
        }
        long middle = Math.ceilDiv(low / INTERVAL + high / INTERVAL, 2) * INTERVAL;
        return checkpoint(middle)
                .thenCompose(found -> found.time().isAfter(instant)
                        ? search(best, low, middle - 1, instant)
                        : search(found, middle, high, instant));
    }

    private CompletionStage<List<EntityEvent>> read(HistoryCheckpoint from, long version, Instant instant) {
        var named = List.copyOf(from.versions());
        var events = new ArrayList<EntityEvent>();
        CompletionStage<?> reads = completedStage(events);
        for (long one : named) {
            reads = reads.thenCompose(_ -> store.history(noun.name(), id, one - 1, 1))
                    .thenAccept(events::addAll);
        }
        return reads.thenCompose(_ -> {
            boolean fits = events.stream().map(EntityEvent::version).toList().equals(named)
                    && events.stream().anyMatch(from::isOf);
            return fits
                    ? follow(from, events, version, instant, INTERVAL)
                    : follow(START, new ArrayList<>(), version, instant, INTERVAL);
        });
    }

    /** Adds the later events to those of a checkpoint, and drops the ones that they supersede. */
    private CompletionStage<List<EntityEvent>> follow(
            HistoryCheckpoint from, List<EntityEvent> events, long version, Instant instant, int limit) {
        if (from.version() >= version) {
            return completedStage(events);
        }
        return store.history(noun.name(), id, from.version(), (int) Math.min(limit, version - from.version()))
                .thenCompose(page -> {
                    var wanted = page.stream()
                            .takeWhile(event ->
                                    event.version() <= version && !event.time().isAfter(instant))
                            .toList();
                    var reached = from;
                    for (var event : wanted) {
                        reached = reached.after(event);
                    }
                    var needed = reached.versions();
                    events.addAll(wanted);
                    events.removeIf(event -> !needed.contains(event.version()));
                    return wanted.isEmpty() || wanted.size() < page.size()
                            ? completedStage(events)
                            : follow(reached, events, version, instant, PAGE);
                });
    }
}
