package kontor.store.embedded.query;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kontor.kernel.port.Store;
import kontor.kernel.where.Filter;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slow queries from people do not delay the reads of the business. */
final class SlowReadsTest {
    @TempDir
    Path folder;

    /** Blocks one reader thread until the latch opens: the callback of a read runs on that thread. */
    private static void occupy(Store store, CountDownLatch open) throws InterruptedException {
        var taken = new CountDownLatch(1);
        while (taken.getCount() > 0) {
            var answered = new CountDownLatch(1);
            var test = Thread.currentThread();
            store.count("Thing", Filter.EVERY).thenAccept(_ -> {
                // If the read completed before this callback was added, the test's own thread runs it.
                boolean reads = Thread.currentThread() != test;
                if (reads) {
                    taken.countDown();
                }
                answered.countDown();
                if (reads) {
                    awaitOpen(open);
                }
            });
            answered.await();
        }
    }

    private static void awaitOpen(CountDownLatch open) {
        try {
            open.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void readsOfTheBusinessDoNotWaitForThoseOfPeople() throws Exception {
        var settings = Settings.standard();
        var open = new CountDownLatch(1);
        try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, settings)) {
            store.write(created("t", "{'id':'t'}", 1)).toCompletableFuture().join();
            for (int i = 0; i < settings.readers(); i++) {
                occupy(store.forPeople(), open);
            }
            var waiting = store.forPeople().count("Thing", Filter.EVERY).toCompletableFuture();
            assertThat(store.count("Thing", Filter.EVERY).toCompletableFuture().get(3, TimeUnit.MINUTES))
                    .isEqualTo(1);
            assertThat(store.forPeople()
                            .entity("Thing", "t")
                            .toCompletableFuture()
                            .get(3, TimeUnit.MINUTES))
                    .as("one entity, which people ask for by its id")
                    .isPresent();
            assertThat(waiting).isNotDone();
            open.countDown();
            assertThat(waiting.get(3, TimeUnit.MINUTES)).isEqualTo(1);
        } finally {
            open.countDown();
        }
    }
}
