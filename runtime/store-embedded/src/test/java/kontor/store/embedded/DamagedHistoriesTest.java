package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.Rebuild;
import kontor.kernel.backend.Verify;
import kontor.sdk.KontorException;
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
            var folded = await(rows.snapshot(reads -> Rebuild.fold(reads, THING, "t0")))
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
