package kontor.store.personal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import kontor.kernel.message.Ids;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyStorage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The behaviour of every {@link KeyStorage}. */
public abstract class KeyStorageContract {
    private static final String ADA = Ids.hash("ada");
    private static final String BOB = Ids.hash("bob");
    private static final String MESSAGE = Ids.hash("message");
    private static final int NODES = 4;

    private final List<KeyStorage> opened = new ArrayList<>();
    private final List<KeyFile> announced = new CopyOnWriteArrayList<>();

    /** Returns the storage of this test, which does not exist at its start. */
    protected abstract KeyStorage.Configured configured();

    private KeyStorage open() {
        opened.add(configured().open(announced::add));
        return opened.getLast();
    }

    private KeyStorage withRoot() {
        var storage = open();
        storage.addRoot(bytes("root"));
        return storage;
    }

    @AfterEach
    void close() {
        opened.forEach(KeyStorage::close);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(Optional<byte[]> bytes) {
        return bytes.map(found -> new String(found, UTF_8)).orElse("none");
    }

    private static <T> List<T> atOnce(IntFunction<T> work) {
        var all = IntStream.range(0, NODES)
                .mapToObj(node -> CompletableFuture.supplyAsync(() -> work.apply(node), Thread::startVirtualThread))
                .toList();
        return all.stream().map(CompletableFuture::join).toList();
    }

    private List<KeyStorage> nodes() {
        return IntStream.range(0, NODES).mapToObj(_ -> open()).toList();
    }

    @Test
    void nodesThatStartAtOnceAgreeOnOneRootWhichCanBeReplaced() {
        var nodes = nodes();
        assertThat(nodes.getFirst().root()).isEmpty();

        var roots = atOnce(node -> text(Optional.of(nodes.get(node).addRoot(bytes("root " + node)))));

        assertThat(roots).containsOnly(text(open().root())).doesNotContain("none");
        nodes.getFirst().replaceRoot(bytes("rotated"));
        assertThat(text(nodes.getLast().root())).isEqualTo("rotated");
    }

    @Test
    void removingKeysLeavesOtherKeysTombstonesAndLinksAsTheyAre() {
        var storage = withRoot();
        List.of(ADA, MESSAGE).forEach(name -> storage.add(name, () -> bytes("key")));
        storage.link(ADA, MESSAGE);
        storage.destroy(BOB);
        assertThat(storage.existing(List.of(BOB, MESSAGE, Ids.hash("none")))).containsExactly(MESSAGE);

        storage.remove(List.of(BOB, MESSAGE));

        assertThat(storage.has(KeyFile.key(ADA))).isTrue();
        assertThat(storage.has(KeyFile.tombstone(BOB))).isTrue();
        assertThat(storage.has(KeyFile.tombstone(MESSAGE))).isFalse();
        assertThat(storage.linked(ADA)).containsExactly(MESSAGE);
    }

    @Test
    void nodesThatMeetAPersonAtOnceAgreeOnOneKey() {
        withRoot();
        var nodes = nodes();
        for (int person = 0; person < 10; person++) {
            var name = Ids.hash("person " + person);

            var keys = atOnce(node -> text(nodes.get(node).add(name, () -> bytes("key " + node))));

            assertThat(keys).containsOnly(text(nodes.getFirst().find(name))).doesNotContain("none");
        }
    }

    @Test
    void aDestroyedKeyIsToldFromAMissingOneAndNeverReturns() {
        var storage = withRoot();
        storage.add(ADA, () -> bytes("key"));
        assertThat(storage.has(KeyFile.key(ADA))).isTrue();
        assertThat(storage.has(KeyFile.tombstone(ADA))).isFalse();

        storage.destroy(ADA);
        storage.destroy(ADA);

        var other = open();
        assertThat(other.add(ADA, () -> bytes("late"))).isEmpty();
        assertThat(List.of(ADA, BOB)).allMatch(name -> other.find(name).isEmpty() && !other.has(KeyFile.key(name)));
        assertThat(List.of(ADA, BOB))
                .filteredOn(name -> other.has(KeyFile.tombstone(name)))
                .containsExactly(ADA);
    }

    @Test
    void anErasureWinsAgainstAKeyThatIsBeingMade() {
        var storage = withRoot();
        var other = open();

        var late = storage.add(ADA, () -> {
            other.destroy(ADA);
            return bytes("late");
        });

        assertThat(late).isEmpty();
        assertThat(other.list(ADA.substring(0, 1))).containsExactly(KeyFile.tombstone(ADA));
    }

    @Test
    void anErasureIsIncompleteUntilTheLinkedKeysAreDestroyedToo() {
        var storage = withRoot();
        storage.add(MESSAGE, () -> bytes("key"));
        storage.link(ADA, MESSAGE);
        storage.link(ADA, MESSAGE);
        storage.destroy(ADA);

        assertThat(storage.linked(ADA)).containsExactly(MESSAGE);
        assertThat(storage.linked(BOB)).isEmpty();
        assertThat(storage.has(KeyFile.link(ADA, MESSAGE))).isTrue();
        assertThat(storage.has(KeyFile.link(ADA, BOB))).isFalse();
        assertThat(storage.undestroyed(List.of(ADA, BOB, MESSAGE))).containsExactlyInAnyOrder(ADA, BOB, MESSAGE);
    }

    @Test
    void theSlicesListEverythingThatWasAnnouncedOnce() {
        var storage = open();
        storage.prepare();
        IntStream.range(0, 40).forEach(person -> storage.add(Ids.hash("person " + person), () -> bytes("key")));
        storage.add(Ids.hash("person 0"), () -> bytes("again"));
        storage.link(ADA, MESSAGE);
        storage.destroy(BOB);
        storage.destroy(BOB);

        assertThat(announced).hasSize(42);
        assertThat(KeyFile.SLICES.stream().flatMap(slice -> storage.list(slice).stream()))
                .containsExactlyInAnyOrderElementsOf(announced);
        assertThat(storage.root()).isEmpty();
    }
}
