package kontor.store.embedded;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.openStep;
import static kontor.testkit.contract.StoreFixtures.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.zip.ZipInputStream;
import kontor.kernel.message.Message;
import kontor.kernel.message.Sought;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.Filter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A store of an earlier release after {@code kill -9}. Its file has ten things and lacks auto_vacuum. Its WAL, which has no marker, holds
 * four more things and a message with its run. The later formats are the same store after a start of each following release.
 */
final class ReleasedStoreTest {
    @TempDir
    Path folder;

    private static <T> T got(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private void unpack(int format) throws IOException {
        var resource =
                Objects.requireNonNull(getClass().getResourceAsStream("/released/embedded-format-" + format + ".zip"));
        try (var zip = new ZipInputStream(resource)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, folder.resolve(entry.getName()));
            }
        }
    }

    /** The last write of that store was acknowledged, and is in {@code kontor.db-log} alone. */
    @Test
    void theLogOfFormat5IsReplayedIntoTheNewerTables() throws IOException {
        unpack(5);
        try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard())) {
            assertThat(got(store.shard(7, Instant.EPOCH)).taken()).containsEntry(1, 42L);
        }
    }

    /** Its run has three steps, the last of them in the log alone. */
    @Test
    void aRunOfFormat7IsRetriedAndEndsWithItsEarlierSteps() throws IOException {
        unpack(7);
        try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard())) {
            var run = got(store.runs(null, null, 1, null)).items().getFirst();
            long sequence = got(store.shard(run.shard(), Instant.EPOCH)).sequence();
            assertThat(got(store.run(run.id())).orElseThrow().steps())
                    .containsExactly(step(0, 1), step(1, 2), openStep(2, 3));

            var retry = List.<ShardEvent>of(
                    new ShardEvent.Stepped(run.id(), List.of(step(2, 4))),
                    new ShardEvent.Moved(run.with(RunState.COMPLETED, at(5), null, null, null)));
            got(store.write(new ShardRecord(run.shard(), sequence + 1, 1, retry)));

            assertThat(got(store.run(run.id())).orElseThrow().steps())
                    .containsExactly(step(0, 1), step(1, 2), step(2, 4));
        }
    }

    /** The second payment has a subject that its sender gave, and the third is in the log alone. */
    @Test
    void theMessagesOfFormat8AreIndexedBySubject() throws IOException {
        unpack(8);
        try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard())) {
            assertThat(got(store.messagesAbout("b", null, null, 10, null)).items())
                    .extracting(one -> one.message().id())
                    .containsExactly("paid-3", "paid-1");
            assertThat(got(store.arrived("Thing.paid", Map.of("bill", "\"b\""), at(0), 10)))
                    .hasSize(3);
            var other = new Sought(Map.of("bill", Set.of("other")), true);
            assertThat(got(store.arrivedSince("Thing.paid", at(0), null, other)).items())
                    .extracting(Message::id)
                    .containsExactly("paid-2");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
    void itOpensRepeatedlyWithAllItsData(int format) throws IOException {
        unpack(format);
        for (int start = 0; start < 2; start++) {
            try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard())) {
                assertThat(got(store.verify(done -> {}))).isEmpty();
                assertThat(got(store.count("Thing", Filter.EVERY))).isEqualTo(14);
                assertThat(got(store.runs(null, null, 10, null)).items())
                        .extracting(RunRecord::release)
                        .containsExactly(RunRelease.UNKNOWN);
                assertThat(got(store.history("Thing", "t13", 0, 10))).hasSize(1);
                assertThat(got(store.message("m-1")).orElseThrow().runs())
                        .singleElement()
                        .satisfies(run -> assertThat(run.state()).isEqualTo(RunState.FAILED));
            }
        }
        assertThat(folder.resolve("kontor.db-wal.set-aside")).doesNotExist();
    }
}
