package kontor.store.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;
import kontor.store.journal.PlainJournal.Snapshot;
import org.junit.jupiter.api.Test;

/** The behaviour that the catalog of releases and their jars needs from a store. */
public interface PlainJournalContract {
    /** The journal of the test's store. */
    PlainJournal journal();

    private static <T> T got(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static Packed bytes(long value) {
        return new Packed(4, "", new byte[] {(byte) value});
    }

    private void append(long... sequences) {
        got(journal()
                .append(LongStream.of(sequences)
                        .mapToObj(sequence -> new Entry("catalog", sequence, 0, "", "", bytes(sequence), null))
                        .toList()));
    }

    private List<Long> read(long from, long to, int limit) {
        return got(journal().read("catalog", from, to, limit)).stream()
                .map(entry -> (long) entry.payload().bytes()[0])
                .toList();
    }

    @Test
    default void eventsAreAppendedOnceAndTheHighestSequenceOutlivesThem() {
        append(1, 2, 3);
        append(4);
        assertThatThrownBy(() ->
                        got(journal().append(List.of(new Entry("catalog", 4, 1, "another", "", bytes(9), null)))))
                .cause()
                .asString()
                .contains("KON-3009");
        assertThat(read(0, 9, 9)).containsExactly(1L, 2L, 3L, 4L);
        assertThat(read(2, 3, 9)).containsExactly(2L, 3L);
        assertThat(read(2, 9, 1)).containsExactly(2L);

        got(journal().delete("catalog", 4));
        assertThat(read(0, 9, 9)).isEmpty();
        assertThat(got(journal().highest("catalog"))).isEqualTo(4);
    }

    @Test
    default void theNewestSnapshotWithinBoundsIsLoadedUntilItIsDeleted() {
        for (long part = 1; part <= 3; part++) {
            got(journal().save(new Snapshot("jar", part, 0, bytes(part), null)));
        }
        var firstTwo = new Bounds(1, 2, 0, 0);
        assertThat(got(journal().load("jar", firstTwo)).orElseThrow().payload().bytes())
                .containsExactly(2);

        got(journal().deleteSnapshots("jar", firstTwo));
        assertThat(got(journal().load("jar", firstTwo))).isEmpty();
        assertThat(got(journal().load("jar", new Bounds(1, 3, 0, 0)))).isPresent();
    }

    private List<Long> snapshots() {
        return LongStream.rangeClosed(1, 5)
                .filter(number -> got(journal().load("actor", new Bounds(number, number, 0, Long.MAX_VALUE)))
                        .isPresent())
                .boxed()
                .toList();
    }

    @Test
    default void boundsInTimeChooseSnapshotsWhateverTheirOrder() {
        var times = List.of(10, 50, 20, 60, 5);
        for (int number = 1; number <= 5; number++) {
            got(journal().save(new Snapshot("actor", number, times.get(number - 1), bytes(number), bytes(7))));
        }
        var early = new Bounds(0, Long.MAX_VALUE, 10, 20);
        var newest = got(journal().load("actor", early)).orElseThrow();
        assertThat(newest).usingRecursiveComparison().isEqualTo(new Snapshot("actor", 3, 20, bytes(3), bytes(7)));

        got(journal().deleteSnapshots("actor", early));
        assertThat(snapshots()).containsExactly(2L, 4L, 5L);
        got(journal().deleteSnapshots("actor", new Bounds(3, 4, 0, Long.MAX_VALUE)));
        assertThat(snapshots()).containsExactly(2L, 5L);
    }

    @Test
    default void eventsOfWhichOneIsTakenAreAllRefused() {
        append(2);

        assertThatThrownBy(() -> append(1, 2, 3)).cause().asString().contains("KON-3009");

        assertThat(read(0, 9, 9)).containsExactly(2L);
        assertThat(got(journal().highest("catalog"))).isEqualTo(2);
    }
}
