package kontor.store.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import kontor.kernel.file.NewFile;
import kontor.kernel.model.Json;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.place.Places;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sweep looks at the files that are new or due, however many the store has. */
final class FileSweepTest {
    private static final Instant START = Instant.parse("2026-11-30T02:00:00Z");

    private EmbeddedStore store;
    private FileSettings settings;
    private PlacedFiles files;
    private FileEntries entries;
    private FileSweep sweep;
    private Instant now = START;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = EmbeddedStore.open(folder.resolve("data"), List.of(), 1, Settings.standard());
        settings = new FileSettings(
                Places.folder(folder.resolve("files")), folder.resolve("spool"), 100, Duration.ofDays(1), () -> "");
        files = new PlacedFiles(settings, store, new NoKeys(), () -> now, _ -> {});
        entries = new FileEntries(store.plain());
        sweep = new FileSweep(settings, store, new NoKeys(), _ -> {});
    }

    @AfterEach
    void close() {
        store.close();
    }

    private String upload() {
        return files.put(new NewFile("a.txt", "", null, null), new ByteArrayInputStream(new byte[1]))
                .id();
    }

    private void change(String id, FileEntry.State state, List<Holder> holders) {
        entries.update(
                id,
                was -> new FileEntry(
                        state, was.content(), was.description(), null, was.used(), Set.of(), Set.of(), holders));
    }

    private int sweepAfter(Duration time) {
        now = now.plus(time);
        return sweep.deleteUnused(now, _ -> {});
    }

    /** Returns the files that a sweep would look at, and leaves them due. */
    private List<String> due() {
        var due = new ArrayList<String>();
        new SweepQueue(store.plain()).inspectDue(now, now, id -> {
            due.add(id);
            return Optional.of(Duration.ZERO);
        });
        return due;
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void filesThatAreKeptOrDeletedAreNotLookedAtAgain(int stored) {
        var ids = IntStream.range(0, stored).parallel().mapToObj(_ -> upload()).toList();
        ids.subList(0, stored / 2).forEach(id -> change(id, FileEntry.State.KEPT, List.of()));
        assertThat(sweepAfter(Duration.ofDays(2))).isEqualTo(stored / 2);

        var fresh = upload();
        now = now.plus(Duration.ofDays(400));

        assertThat(due()).containsExactly(fresh);
        assertThat(sweepAfter(Duration.ZERO)).isOne();
        assertThat(settings.place().list("")).hasSize(stored / 2);
    }

    @Test
    void aFileIsDeletedByTheFirstSweepAfterItsGraceOrItsLink() {
        upload();
        files.link(upload(), Duration.ofDays(30));

        var hours = IntStream.rangeClosed(1, 32 * 4)
                .filter(_ -> sweepAfter(Duration.ofHours(6)) > 0)
                .map(round -> round * 6);

        assertThat(hours).containsExactly(24 + 6, 31 * 24 + 6);
    }

    @Test
    void aFileWithAHolderIsLookedAtMoreAndMoreRarelyAndDeletedSoonAfterTheHolder() {
        var id = upload();
        change(id, FileEntry.State.HELD, List.of(new Holder(Holder.Kind.UNDERWAY, "runs", "m")));
        int looks = 0;
        for (int day = 0; day < 200; day++) {
            now = now.plus(Duration.ofDays(1));
            looks += due().size();
            assertThat(sweepAfter(Duration.ZERO)).isZero();
        }

        change(id, FileEntry.State.HELD, List.of());

        assertThat(looks).isLessThan(50);
        assertThat(sweepAfter(Duration.ofDays(50))).isOne();
    }

    @Test
    void theFilesOfAReleaseWithoutTheQueueAreFoundAlsoIfOneOfItsNodesRanABitLonger() {
        Runnable storeUnqueued = () -> entries.update(
                "file_" + "%032x".formatted(now.getEpochSecond()),
                _ -> FileEntry.stored("content", Json.object(), null, now));
        storeUnqueued.run();
        assertThat(sweepAfter(Duration.ofDays(2))).isOne();

        storeUnqueued.run();

        assertThat(sweepAfter(Duration.ofDays(2))).isZero();
        assertThat(sweepAfter(Duration.ofDays(6))).isOne();
    }

    @Test
    void aFileWhoseHolderIsErasedIsDeletedByTheNextSweep() {
        var id = upload();
        change(id, FileEntry.State.HELD, List.of(new Holder(Holder.Kind.UNDERWAY, "runs", "m")));
        sweepAfter(Duration.ofDays(300));
        change(id, FileEntry.State.HELD, List.of());
        assertThat(sweepAfter(Duration.ofHours(6))).isZero();

        Journals.append(store.plain(), JournalName.PERSONAL.text(), 1, new byte[1]);

        assertThat(sweepAfter(Duration.ofHours(6))).isOne();
    }

    @Test
    void aShorterGraceAlsoAppliesToTheFilesThatAreQueued() {
        upload();
        sweepAfter(Duration.ofHours(1));

        var shorter = new FileSettings(settings.place(), settings.spool(), 100, Duration.ofHours(1), () -> "");
        sweep = new FileSweep(shorter, store, new NoKeys(), _ -> {});

        assertThat(sweepAfter(Duration.ofHours(1))).isOne();
    }

    @Test
    void onlyOneNodeSweepsInEachPeriodUnlessItFails() {
        var other = new FileSweep(settings, store, new NoKeys(), _ -> {});
        var period = Duration.ofHours(6);

        assertThat(sweep.takeTurn(now, period)).isTrue();
        assertThat(other.takeTurn(now.plusSeconds(60), period)).isFalse();
        assertThat(other.takeTurn(now.plus(period), period)).isTrue();
        assertThat(sweep.takeTurn(now.plus(period), period)).isFalse();
        other.passTurn();
        assertThat(sweep.takeTurn(now.plus(period), period)).isTrue();
    }
}
