package kontor.store.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.archive.Item;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.file.NewFile;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.port.Futures;
import kontor.store.archive.StoreArchive;
import kontor.store.archive.StoreFiller;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.place.Places;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue of the file sweep loses no file when nodes share it, or when it is copied into another store. */
public abstract class FileSweepContract {
    private static final Instant START = Instant.parse("2026-11-30T02:00:00Z");
    /** After the grace, but before the next pass over all entries, which would hide a file that the queue has lost. */
    private static final Instant LATER = START.plus(Duration.ofDays(2));

    private static final Duration TURN = Duration.ofHours(6);

    @TempDir
    Path folder = Path.of("");

    /** Opens an empty store, which the test closes. */
    protected abstract JournalStore empty();

    /** Opens the last empty store once more, as a second node does. */
    protected abstract JournalStore again();

    private FileSettings settings() {
        return new FileSettings(
                Places.folder(folder.resolve("files")), folder.resolve("spool"), 100, Duration.ofDays(1), () -> "");
    }

    private PlacedFiles files(JournalStore store) {
        return new PlacedFiles(settings(), store, new NoKeys(), () -> START, _ -> {});
    }

    private static String upload(PlacedFiles files) {
        return files.put(new NewFile("a.txt", "", null, null), new ByteArrayInputStream(new byte[1]))
                .id();
    }

    private static String uploadLinked(PlacedFiles files) {
        var id = upload(files);
        files.link(id, Duration.ofDays(3));
        return id;
    }

    private FileSweep sweep(JournalStore store) {
        return new FileSweep(settings(), store, new NoKeys(), _ -> {});
    }

    private int sweepAt(JournalStore store, Instant now) {
        return sweep(store).deleteUnused(now, _ -> {});
    }

    private Stream<String> stored() {
        return Contents.list(settings().place(), "").stream().flatMap(name -> Contents.idOf(name).stream());
    }

    /** Takes the due files out of a queue. */
    private static List<String> take(SweepQueue queue) {
        var due = new ArrayList<String>();
        queue.inspectDue(START, START, id -> {
            due.add(id);
            return Optional.empty();
        });
        return due;
    }

    /** Returns an empty queue that has been in use, so that the first append of an upload is its file. */
    private static SweepQueue used(JournalStore store) {
        var queue = new SweepQueue(store.plain());
        queue.add("earlier");
        take(queue);
        return queue;
    }

    private static DocumentVersions<SweepQueue.Batch> entries(JournalStore store) {
        return new DocumentVersions<>(store.plain(), JournalName.FILE_SWEEP.of("0"), SweepQueue.Batch.class);
    }

    private static <T> CompletableFuture<T> begin(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    /** Returns a journal whose first append is slow: other nodes act before it arrives, and before its answer does. */
    private static PlainJournal withSlowAppend(PlainJournal journal, Runnable before, Runnable after) {
        var hasAppended = new AtomicBoolean();
        return (PlainJournal) Proxy.newProxyInstance(
                PlainJournal.class.getClassLoader(), new Class<?>[] {PlainJournal.class}, (_, method, arguments) -> {
                    if (!method.getName().equals("append") || hasAppended.getAndSet(true)) {
                        return method.invoke(journal, arguments);
                    }
                    before.run();
                    var answer = (CompletionStage<?>) method.invoke(journal, arguments);
                    Futures.await(answer);
                    after.run();
                    return answer;
                });
    }

    @Test
    void aQueueKeepsItsOrderOverSeveralPagesAndAfterItWasEmptied() {
        try (var store = empty()) {
            var queue = new SweepQueue(store.plain());
            var ids = IntStream.range(0, 22).mapToObj(Integer::toString).toList();
            ids.forEach(queue::add);
            assertThat(take(queue)).isEqualTo(ids);
            assertThat(take(queue)).isEmpty();

            queue.add("next");

            assertThat(take(queue)).containsExactly("next");
        }
    }

    @Test
    void aSlowUploadThatTakesASweptNumberHidesNoLaterFile() {
        try (var one = empty();
                var other = again()) {
            var queue = used(other);
            Runnable overtake = () -> {
                Stream.of("first", "second").forEach(queue::add);
                take(queue);
                queue.add("later");
            };

            new SweepQueue(withSlowAppend(one.plain(), overtake, () -> {})).add("slow");

            assertThat(take(queue)).containsExactlyInAnyOrder("slow", "later");
        }
    }

    @Test
    void aSlowUploadStaysQueuedIfASweepDeletesItsNumberUnread() {
        try (var one = empty();
                var other = again()) {
            var queue = used(other);
            var entries = entries(other);
            long first = entries.highest() + 1;
            Runnable overtake = () -> {
                Stream.of("first", "second").forEach(queue::add);
                entries.deleteUpTo(first);
            };

            new SweepQueue(withSlowAppend(one.plain(), overtake, () -> entries.deleteUpTo(first + 1))).add("slow");

            assertThat(take(queue)).containsExactly("slow");
        }
    }

    @Test
    void aSlowUploadStaysQueuedIfTwoSweepsDeleteTheNewestNumberBeforeAndAfterIt() {
        try (var one = empty();
                var other = again()) {
            var queue = used(other);
            var entries = entries(other);
            long first = entries.highest() + 1;
            Runnable overtake = () -> {
                queue.add("first");
                take(queue);
            };

            new SweepQueue(withSlowAppend(one.plain(), overtake, () -> entries.deleteUpTo(first))).add("slow");

            assertThat(take(queue)).containsExactly("slow");
        }
    }

    @Test
    void twoNodesThatUploadAndSweepAtOnceDeleteAllUnusedFilesAndNoOther() {
        try (var one = empty();
                var other = again()) {
            sweepAt(one, START);
            Set<String> used = ConcurrentHashMap.newKeySet();
            var uploads = Stream.of(one, other)
                    .map(this::files)
                    .flatMap(files -> Stream.of(files, files))
                    .map(files -> begin(() -> {
                        IntStream.range(0, 4).forEach(_ -> upload(files));
                        return used.add(uploadLinked(files));
                    }))
                    .toList();
            var sweeps = Stream.of(one, other)
                    .map(store -> begin(() -> {
                        int deleted = 0;
                        while (!uploads.stream().allMatch(CompletableFuture::isDone)) {
                            deleted += sweepAt(store, START);
                        }
                        return deleted;
                    }))
                    .toList();
            assertThat(sweeps.stream().map(Futures::await)).containsOnly(0);
            uploads.forEach(Futures::await);

            Stream.of(one, other)
                    .map(store -> begin(() -> sweepAt(store, LATER)))
                    .toList()
                    .forEach(Futures::await);

            assertThat(stored()).containsExactlyInAnyOrderElementsOf(used);
        }
    }

    @Test
    void aSlowSweepSparesAFileThatAnotherHasDeletedAndThatWasUploadedAgain() {
        try (var one = empty();
                var other = again()) {
            var file = new NewFile("a.txt", "", "key", null);
            sweepAt(one, START);
            var id = files(one).put(file, new ByteArrayInputStream(new byte[1])).id();
            var later = new PlacedFiles(settings(), other, new NoKeys(), () -> LATER, _ -> {});

            sweep(one).deleteUnused(LATER, _ -> {
                assertThat(sweepAt(other, LATER)).isOne();
                later.put(file, new ByteArrayInputStream(new byte[1]));
            });

            assertThat(stored()).containsExactly(id);
            assertThat(later.open(id)).hasBinaryContent(new byte[1]);
            assertThat(sweepAt(other, LATER.plus(Duration.ofDays(2)))).isOne();
        }
    }

    @Test
    void aSlowChangeOfAFileThatIsDeletedMeanwhileLearnsOfTheDeletion() {
        try (var one = empty();
                var other = again()) {
            var id = upload(files(one));
            var entries = new FileEntries(withSlowAppend(one.plain(), () -> sweepAt(other, LATER), () -> {}));

            var used = entries.update(id, entry -> entry.usedAt(LATER));

            assertThat(used.state()).isEqualTo(FileEntry.State.DELETED);
        }
    }

    @Test
    void ofTwoNodesThatAskAtOnceOneGetsTheTurn() {
        try (var one = empty();
                var other = again()) {
            for (int round = 0; round < 4; round++) {
                var now = START.plus(TURN.multipliedBy(round));
                var answers = Stream.of(one, other)
                        .map(store -> begin(() -> sweep(store).takeTurn(now, TURN)))
                        .toList();

                assertThat(answers.stream().map(Futures::await)).containsExactlyInAnyOrder(true, false);
            }
            sweep(one).passTurn();

            assertThat(sweep(other).takeTurn(START.plus(TURN.multipliedBy(3)), TURN))
                    .isTrue();
        }
    }

    @Test
    void aSweepThatFailsLeavesItsFilesQueued() {
        try (var store = empty()) {
            sweepAt(store, START);
            upload(files(store));
            upload(files(store));

            assertThatThrownBy(() -> sweep(store).deleteUnused(LATER, _ -> {
                        throw new IllegalStateException("away");
                    }))
                    .hasMessage("away");

            assertThat(sweepAt(store, LATER)).isEqualTo(2);
        }
    }

    @Test
    void theQueueAndTheTurnGoAlongIntoAnotherStore() {
        var items = new ArrayList<Item>();
        String linked;
        try (var source = empty()) {
            upload(files(source));
            linked = uploadLinked(files(source));
            assertThat(sweep(source).takeTurn(START, TURN)).isTrue();
            sweepAt(source, START);
            StoreArchive.of(source, StoreFixtures.SHARDS).walk(items::add);
        }

        try (var target = filledWith(items)) {
            upload(files(target));

            assertThat(sweep(target).takeTurn(START, TURN)).isFalse();
            assertThat(sweepAt(target, LATER)).isEqualTo(2);
            assertThat(stored()).containsExactly(linked);
            assertThat(sweepAt(target, START.plus(Duration.ofDays(5)))).isOne();
        }
    }

    @Test
    void anUploadThatABackupHasCaughtBeforeItWasQueuedIsQueuedByItsRepetition() {
        var file = new NewFile("a.txt", "", "key", null);
        var items = new ArrayList<Item>();
        try (var source = empty()) {
            sweepAt(source, START);
            var id = files(source)
                    .put(file, new ByteArrayInputStream(new byte[1]))
                    .id();
            // The store's first writes of an upload are the file's first version, and then the queue's entry.
            StoreArchive.of(source, StoreFixtures.SHARDS).walk(item -> {
                switch (item) {
                    case Item.Document one
                    when one.name().endsWith("sweep|0") || (one.name().endsWith(id) && one.sequence() > 1) -> {}
                    case Item.Journal one
                    when one.name().endsWith("sweep|0") || one.name().endsWith(id) -> {}
                    default -> items.add(item);
                }
            });
        }

        try (var restored = filledWith(items)) {
            files(restored).put(file, new ByteArrayInputStream(new byte[1]));

            assertThat(sweepAt(restored, LATER)).isOne();
            assertThat(stored()).isEmpty();
        }
    }

    private JournalStore filledWith(List<Item> items) {
        var store = empty();
        new StoreFiller(store, StoreFixtures.SHARDS, List::of, () -> 0)
                .put(items.stream()
                        .filter(item -> !(item instanceof Item.Table))
                        .toList());
        return store;
    }

    @Test
    void aFileGoesWithTheLastHistoryThatRefersToIt() {
        try (var store = empty()) {
            store.adopt(List.of(StoreFixtures.THING));
            var files = files(store);
            var file = upload(files);
            var model = ModelBuilder.build(List.of(), List.of(), _ -> "");
            var rows = Stream.of("a", "b")
                    .map(id -> StoreFixtures.created(id, "{'id':'x','name':'" + file + "'}", 1))
                    .toList();
            rows.stream().map(Stored::shard).distinct().forEach(shard -> Futures.await(store.own(shard)));
            for (var row : rows) {
                References.in(row, model).forEach(files::record);
                Futures.await(store.write(row));
            }

            var deleted = new ArrayList<>(List.of(sweepAt(store, LATER)));
            for (var row : rows) {
                assertThat(files.release(file)).isTrue();
                var purge = new EntityCommand.Purge(
                        Tombstone.BARRING, 1, row.event().time());
                Futures.await(store.write(StoreFixtures.stored(StoreFixtures.THING, row.id(), row.after(), purge, 2)));
                deleted.add(sweepAt(store, LATER));
            }

            assertThat(deleted).containsExactly(0, 0, 1);
        }
    }
}
