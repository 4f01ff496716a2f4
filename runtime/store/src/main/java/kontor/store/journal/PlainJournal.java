package kontor.store.journal;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Events and snapshots that belong to no shard, stored as bytes under a name. It holds the catalog of releases and their jars, and a program's own persistent actors. */
public interface PlainJournal {
    /** Appends events atomically. Fails with KON-3009 if one of their sequence numbers exists already. */
    CompletionStage<Void> append(List<Entry> entries);

    /** Returns events in order; both bounds are inclusive. */
    CompletionStage<List<Entry>> read(String actor, long from, long to, int limit);

    /** Deletes events up to a sequence number. The highest sequence number is retained. */
    CompletionStage<Void> delete(String actor, long upTo);

    /** Returns the highest sequence number that was ever appended, or 0 if there is none. */
    CompletionStage<Long> highest(String actor);

    /** Returns the actors that have events, ordered by name. */
    CompletionStage<List<String>> actors(@Nullable String after, int limit);

    /** Returns the next actors that have snapshots, after one, in any order that stays the same. */
    default CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit) {
        return CompletableFuture.failedStage(
                new KontorException(Code.NOT_SUPPORTED, "this store cannot list its snapshots"));
    }

    /** Stores a snapshot, replacing any with the same sequence number. */
    CompletionStage<Void> save(Snapshot snapshot);

    /** Returns the newest snapshot within the bounds. */
    CompletionStage<Optional<Snapshot>> load(String actor, Bounds bounds);

    /** Deletes the snapshots within the bounds. */
    CompletionStage<Void> deleteSnapshots(String actor, Bounds bounds);

    /** A serialized value. */
    record Packed(int serializer, String manifest, byte[] bytes) {}

    /**
     * An event.
     *
     * @param time milliseconds since 1970
     * @param writer the id of its writer
     * @param manifest the event adapter's manifest
     */
    record Entry(
            String actor,
            long sequence,
            long time,
            String writer,
            String manifest,
            Packed payload,
            @Nullable Packed meta) {}

    /** A snapshot; the time is in milliseconds since 1970. */
    record Snapshot(
            String actor,
            long sequence,
            long time,
            Packed payload,
            @Nullable Packed meta) {}

    /** Bounds of snapshots, all inclusive; times in milliseconds since 1970. */
    record Bounds(long minSequence, long maxSequence, long minTime, long maxTime) {}
}
