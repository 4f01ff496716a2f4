package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.backend.EntityRows;
import kontor.kernel.backend.ListRows;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.Rebuild;
import kontor.kernel.backend.Verify;
import kontor.sdk.Default;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.testkit.contract.HistoryContract;
import kontor.testkit.contract.StoreFixtures;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifying and rebuilding, where a store's file was altered or its entities write in the meantime. */
final class DamagedHistoriesTest {
    @TempDir
    Path folder = Path.of("");

    private EmbeddedStore open() {
        return EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard());
    }

    /** Writes entities t0, t1 … with two events each, and then alters the file. */
    private EmbeddedStore damaged(int entities, String... statements) throws SQLException {
        try (var store = open()) {
            await(Parallel.all(IntStream.range(0, entities).boxed().toList(), i -> {
                var first = created("t" + i, "{'id':'t','tags':['a']}", 1);
                store.write(first);
                return store.write(updated("t" + i, first.after(), "{'views':2}", 2));
            }));
        }
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("kontor.db"));
                var statement = db.createStatement()) {
            for (var sql : statements) {
                assertThat(statement.executeUpdate(sql)).as(sql).isPositive();
            }
        }
        return open();
    }

    private static String event(String id, int version) {
        return " WHERE entity = (SELECT _row FROM Thing WHERE id = '" + id + "') AND version = " + version;
    }

    @Test
    void entitiesThatCannotBeReadAreNamedBesideTheOtherProblems() throws SQLException {
        try (var store = damaged(
                4,
                "UPDATE Thing SET tags = '[' WHERE id = 't0'",
                "UPDATE k_event SET change = '{'" + event("t1", 2),
                "DELETE FROM k_event" + event("t2", 1))) {
            assertThat(await(store.verify(_ -> {})))
                    .map(problem -> problem.replaceFirst("KON-\\d+", "code"))
                    .containsExactly(
                            "Thing 't0': its row cannot be read (code)",
                            "Thing 't1': its history cannot be read at or after version 1 (code)",
                            "Thing 't2': version 1 is missing from its history (found 2)");
        }
    }

    @Test
    void aRowThatCannotBeReadIsRebuilt() throws SQLException {
        try (var store = damaged(1, "UPDATE Thing SET tags = '['")) {
            assertThat(await(store.rebuild("Thing", _ -> {}))).isOne();
            assertThat(await(store.verify(_ -> {}))).isEmpty();
        }
    }

    @Test
    void aHistoryThatEndsBeforeItsRowStopsARebuild() throws SQLException {
        try (var store = damaged(1, "DELETE FROM k_event" + event("t0", 2))) {
            var before = await(store.entity("Thing", "t0"));
            assertThatThrownBy(() -> await(store.rebuild("Thing", _ -> {})))
                    .hasMessageContaining("Thing 't0' is at version 2, but its history ends at 0");
            assertThat(await(store.entity("Thing", "t0"))).isEqualTo(before);
        }
    }

    @Test
    void aRowWhoseHistoryLacksAnEventIsKeptAndTheOtherRowsAreRebuilt() throws SQLException {
        try (var store = damaged(
                2,
                "UPDATE k_event SET version = 3" + event("t0", 2),
                "UPDATE Thing SET _version = 3, views = 7 WHERE id = 't0'",
                "UPDATE Thing SET views = 9 WHERE id = 't1'")) {
            var before = await(store.entity("Thing", "t0"));
            assertThatThrownBy(() -> await(store.rebuild("Thing", _ -> {})))
                    .hasMessageContaining("Thing 't0' is at version 3, but its history ends at 1");
            assertThat(await(store.entity("Thing", "t0"))).isEqualTo(before);
            assertThat(await(store.verify(_ -> {})))
                    .containsExactly("Thing 't0': version 2 is missing from its history (found 3)");
        }
    }

    @Test
    void aStoreWithRowsToFillOpensAlthoughAHistoryIsDamaged() throws SQLException {
        try (var store = damaged(
                2,
                "DELETE FROM k_event" + event("t0", 2),
                "UPDATE Thing SET views = 9 WHERE id = 't1'",
                "INSERT OR REPLACE INTO k_meta VALUES('stale 1', 'yes')")) {
            assertThat(await(store.verify(_ -> {})))
                    .containsExactly("Thing 't0': its row is at version 2, its history at 0");
        }
    }

    @Test
    void theProblemsOfANounAreFoundHoweverManyAnotherHas() throws SQLException {
        try (var store = damaged(Verify.MOST_PROBLEMS, "UPDATE Thing SET views = 9")) {
            store.adopt(List.of(THING, StoreFixtures.noun("Singer", HistoryContract.Singer.class)));
            assertThat(await(store.problems("Singer"))).isEmpty();
            assertThat(await(store.problems("Thing"))).hasSize(Verify.MOST_PROBLEMS);
        }
    }

    /** A thing after a release. */
    record Wider(
            String id,
            List<String> tags,
            long views,
            @Default("de") String language) {}

    @Test
    void aReleaseDuringACheckIsNoDamage() throws SQLException {
        try (var store = damaged(Parallel.PAGE + 1)) {
            assertThat(await(store.verify(_ -> store.adopt(List.of(StoreFixtures.noun("Thing", Wider.class))))))
                    .isEmpty();
        }
    }

    @Test
    void aCheckThatAPersonAsksForNeedsNoReaderOfTheBusiness() throws SQLException {
        try (var store = damaged(1)) {
            var readers = Settings.standard().readers();
            var arrived = new Phaser(readers + 1);
            var released = new CompletableFuture<Boolean>();
            try {
                for (int i = 0; i < readers; i++) {
                    store.backend().entities().snapshot(_ -> {
                        arrived.arrive();
                        return released;
                    });
                }
                arrived.arriveAndAwaitAdvance();
                assertThat(store.forPeople().problems(null))
                        .succeedsWithin(Duration.ofMinutes(1))
                        .isEqualTo(List.of());
            } finally {
                released.complete(true);
            }
        }
    }

    /** Returns a store over the same entities and without lists, with this result for one method. */
    private static BackendStore answering(EmbeddedStore store, String name, CompletionStage<?> result) {
        var real = store.backend().entities();
        var rows = proxy(
                EntityRows.class,
                (_, method, values) -> method.getName().equals(name) ? result : method.invoke(real, values));
        var backend = new Backend(
                store.backend().writes(),
                store.backend().shardRows(),
                rows,
                proxy(ListRows.class, (_, method, _) -> fail(method.getName())));
        return new BackendStore() {
            @Override
            protected Backend backend() {
                return backend;
            }

            @Override
            public CompletionStage<Void> backup(String file) {
                return store.backup(file);
            }

            @Override
            public @Nullable String trouble() {
                return store.trouble();
            }

            @Override
            public Map<String, Double> figures() {
                return store.figures();
            }
        };
    }

    private static <T> T proxy(Class<T> port, InvocationHandler handler) {
        return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
    }

    @Test
    void aStoreThatAnswersOnlyAtTimesFailsTheCheckInsteadOfLookingDamaged() throws SQLException {
        try (var store = damaged(1)) {
            var away = new KontorException(Code.CASSANDRA_UNREACHABLE, "no answer");
            var faltering = answering(store, "snapshot", CompletableFuture.failedStage(away));
            assertThatThrownBy(() -> await(faltering.verify(_ -> {}))).isSameAs(away);
        }
    }

    @Test
    void aRefillNeedsNoListBecauseAListMayRefuseALargeTable() throws SQLException {
        try (var store = damaged(1, "UPDATE Thing SET views = 9")) {
            answering(store, "columnsAdded", CompletableFuture.completedStage(Map.of("Thing", Instant.EPOCH)))
                    .refill(Instant.EPOCH);
            assertThat(await(store.verify(_ -> {}))).isEmpty();
        }
    }

    @Test
    void laterPagesAreCheckedAndTheProblemsAreLimited() throws SQLException {
        try (var store = damaged(
                Parallel.PAGE + 2 * Verify.MOST_PROBLEMS, "UPDATE Thing SET views = 9 WHERE _row > " + Parallel.PAGE)) {
            assertThat(await(store.verify(_ -> {})))
                    .hasSize(Verify.MOST_PROBLEMS)
                    .allMatch(problem -> problem.contains("its row differs from its history"));
        }
    }

    @Test
    void aWriteBetweenTheFoldAndTheReplacementOfItsRowWins() throws SQLException {
        try (var store = damaged(1, "UPDATE Thing SET tags = '[]'")) {
            var rows = store.backend().entities();
            var folded = await(rows.snapshot(reads -> Rebuild.fold(reads, THING, "t0", damage -> fail(damage))))
                    .orElseThrow();
            var write = updated("t0", folded.entity(), "{'views':3}", 3);
            await(store.write(write));
            await(rows.replace(THING, List.of(folded)));
            assertThat(await(store.entity("Thing", "t0"))).contains(write.after());
        }
    }

    @Test
    void aClosedStoreRefusesInsteadOfLookingIntact() throws SQLException {
        var store = damaged(1);
        store.close();
        assertThatThrownBy(() -> await(store.verify(_ -> {})))
                .isInstanceOf(KontorException.class)
                .hasMessageContaining("closed");
    }
}
