package kontor.node.release;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.release.Catalog;
import kontor.node.Businesses;
import kontor.node.change.Choir;
import kontor.node.libraries.Jars;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Snapshot;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store has the jars of its catalog and no others, wherever a node has stopped writing. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the tests.
class StoredJarsTest {
    private static final Bounds ALL = new Bounds(0, Long.MAX_VALUE, 0, Long.MAX_VALUE);
    private static final Set<String> WRITES = Set.of("save", "append", "deleteSnapshots");

    @TempDir
    static Path folder;

    private static Candidate first;
    private static Candidate second;
    private static Candidate bare;

    @AutoClose
    private EmbeddedStore store;

    private final Set<String> written = new HashSet<>();
    private int writesLeft = Integer.MAX_VALUE;

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @BeforeAll
    static void pack() throws Exception {
        var business = Choir.then("").jar(folder);
        var shared = Jars.ballast(folder, 1, 1);
        first = new Candidate(Businesses.load(
                List.of(Jars.nested(business, List.of(shared, Jars.ballast(folder, 0, 2))))));
        second = new Candidate(Businesses.load(List.of(Jars.nested(business, List.of(shared)))));
        bare = new Candidate(Businesses.load(List.of(business)));
    }

    @BeforeEach
    void open(@TempDir Path data) {
        store = EmbeddedStore.open(data, List.of(), 2, Settings.standard());
    }

    /** Returns the releases as a node sees them that dies after {@link #writesLeft} writes. */
    private ReleaseStore node() {
        return new ReleaseStore((PlainJournal) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PlainJournal.class}, (_, method, arguments) -> {
                    if (WRITES.contains(method.getName()) && writesLeft-- <= 0) {
                        throw new Crash();
                    }
                    if (arguments[0] instanceof Snapshot chunk) {
                        written.add(chunk.actor());
                    }
                    return method.invoke(store.plain(), arguments);
                }));
    }

    private static void deploy(ReleaseStore node, Candidate candidate) {
        var before = node.read();
        assertThat(node.replace(before, before.catalog().with(node.upload(candidate, before.catalog()), List.of())))
                .isTrue();
    }

    private static void sweep(ReleaseStore node) {
        var before = node.read();
        assertThat(node.drop(before, before.catalog().swept(Set.of(), Instant.EPOCH, Duration.ZERO)))
                .isTrue();
        node.delete(before.catalog(), node.read().catalog());
    }

    private List<String> storedJars() {
        return written.stream()
                .filter(key -> key.startsWith("kontor|jar|"))
                .filter(key -> await(store.plain().load(key, ALL)).isPresent())
                .toList();
    }

    @Test
    void noCrashLosesAJarOfTheCatalogOrLeavesAnotherForGood() {
        boolean crashed = true;
        for (int writes = 0; crashed; writes++) {
            writesLeft = writes;
            try {
                var node = node();
                deploy(node, first);
                deploy(node, second);
                sweep(node);
                crashed = false;
            } catch (Crash e) {
                // The next node continues.
            }
            writesLeft = Integer.MAX_VALUE;
            var next = node();
            var catalog = next.read().catalog();
            next.delete(catalog, catalog);
            catalog.jars().forEach(jar -> assertThat(next.bytes(jar)).hasSize((int) jar.bytes()));

            deploy(next, bare);
            sweep(next);
            assertThat(storedJars()).as("after %d writes", writes).hasSize(1);
            assertThat(new Uploads(store.plain()).noted()).hasSize(2);
        }
    }

    @Test
    void aSweepLeavesTheUploadOfAnotherNodeAlone() {
        var uploading = node();
        var before = uploading.read();
        var release = uploading.upload(first, before.catalog());

        node().delete(Catalog.EMPTY, Catalog.EMPTY);

        release.jars().forEach(jar -> assertThat(uploading.bytes(jar)).hasSize((int) jar.bytes()));
    }

    @Test
    void jarsThatAnEarlierVersionStoredWithoutNotesGoThroughACrashToo() {
        var node = node();
        deploy(node, first);
        deploy(node, bare);
        var uploads = new Uploads(store.plain());
        uploads.noted().forEach(uploads::forget);
        var before = node.read();
        assertThat(node.drop(before, before.catalog().swept(Set.of(), Instant.EPOCH, Duration.ZERO)))
                .isTrue();

        sweep(node());

        assertThat(storedJars()).hasSize(1);
    }
}
