package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.seeds.SeededTest;
import kontor.store.embedded.sqlite.SqlConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The writer logs the steps of a young run, and inserts them later or never. No reader, and no start after a crash, can tell. */
final class PostponedStepsTest {
    /** The writer keeps no run with such a step in memory, and so reads its steps back. */
    private static final int LARGE_STEP = 70_000;

    private final Path folder;
    private final Path live;
    private final EmbeddedStore store;
    private final List<ExpectedRun> runs = new ArrayList<>();
    private long sequence;

    private static final class ExpectedRun {
        final String id;
        final NavigableMap<Integer, StepRecord> steps = new TreeMap<>();
        RunState state = RunState.RUNNING;

        ExpectedRun(String id) {
            this.id = id;
        }

        RunRecord record() {
            return run(id, 0, message(id, "x", 1), state, null);
        }
    }

    PostponedStepsTest(@TempDir Path folder) {
        this.folder = folder;
        this.live = folder.resolve("live");
        this.store = EmbeddedStore.open(live, List.of(THING), SHARDS, Settings.standard());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write(ShardEvent... events) {
        await(store.write(new ShardRecord(0, sequence + 1, 1, List.of(events))));
        sequence++;
    }

    private ExpectedRun start() {
        var run = new ExpectedRun("r" + runs.size());
        runs.add(run);
        write(new ShardEvent.Accepted(message(run.id, "x", 1), List.of(run.record())));
        return run;
    }

    private void beginStep(ExpectedRun run, int letters) {
        int index = run.steps.size();
        var request = Json.object().put("text", "x".repeat(letters));
        var step = new StepRecord(index, "next", "Thing", "hash-" + index, request, null, at(1), null, 1);
        run.steps.put(index, step);
        run.state = RunState.WAITING;
        write(new ShardEvent.Stepped(run.id, List.of(step)), new ShardEvent.Moved(run.record()));
    }

    private void answer(ExpectedRun run) {
        var step = run.steps.lastEntry().getValue();
        var outcome = new Outcome.Done(Json.object().put("answer", run.id));
        run.steps.put(step.index(), step.ended(outcome, at(2)));
        run.state = RunState.RUNNING;
        write(new ShardEvent.Answered(run.id, step.index(), outcome, at(2)));
    }

    private void move(ExpectedRun run, RunState state) {
        run.state = state;
        write(new ShardEvent.Moved(run.record()));
    }

    private void advance(ExpectedRun run, Random random) {
        if (run.state == RunState.WAITING) {
            answer(run);
        } else if (run.state.ended()) {
            move(run, RunState.RUNNING);
        } else if (random.nextInt(3) == 0) {
            move(run, RunState.FAILED);
        } else {
            beginStep(run, random.nextInt(12) == 0 ? LARGE_STEP : 10);
        }
    }

    // The new message is inserted before the repeated one is noticed, so the writer rolls back.
    private void failHalfway() {
        var stray = new ShardEvent.Accepted(message("stray", "x", 1), List.of());
        var repeated = new ShardEvent.Accepted(message("r0", "x", 1), List.of());
        assertThatThrownBy(() -> write(stray, repeated)).hasMessageContaining("is in the store already");
    }

    private void assertHasAllRuns(EmbeddedStore opened) {
        for (var run : runs) {
            var stored = await(opened.parked(run.id)).orElseThrow();
            assertThat(stored.run().state()).as(run.id).isEqualTo(run.state);
            assertThat(stored.steps()).as(run.id).containsExactlyElementsOf(run.steps.values());
        }
    }

    private Path copy(Path into, String... files) throws IOException {
        Files.createDirectories(into);
        for (var name : files) {
            Files.copy(live.resolve(name), into.resolve(name));
        }
        return into;
    }

    private SqlConnection connect() throws SQLException {
        return new SqlConnection(DriverManager.getConnection("jdbc:sqlite:" + live.resolve("kontor.db")));
    }

    @SeededTest({1, 2, 3, 4, 5})
    void randomRunsHaveAllTheirStepsAfterRollbacksAndAfterACrash(long seed) throws IOException {
        var random = new Random(seed);
        var crashed = copy(folder.resolve("crashed"), "kontor.db", "kontor.db-wal");
        start();
        for (int i = 0; i < 300; i++) {
            switch (random.nextInt(40)) {
                case 0 -> failHalfway();
                case 1, 2, 3, 4, 5, 6, 7 -> start();
                default -> advance(runs.get(Math.max(0, runs.size() - 1 - random.nextInt(3))), random);
            }
        }
        copy(crashed, "kontor.db-log");

        assertHasAllRuns(store);
        try (var restarted = EmbeddedStore.open(crashed, List.of(THING), SHARDS, Settings.standard())) {
            assertHasAllRuns(restarted);
        }
    }

    @Test
    void aRunThatEndsAtOnceLeavesNoRowOfAStep() throws SQLException {
        var run = start();
        beginStep(run, 10);
        answer(run);
        move(run, RunState.COMPLETED);

        assertHasAllRuns(store);
        try (var db = connect()) {
            assertThat(db.number("SELECT count(*) FROM k_step")).isZero();
        }
    }

    @Test
    void whileTheTablesCannotBeCommittedAReadStillSeesTheSteps() throws SQLException {
        try (var db = connect()) {
            db.exec("CREATE TRIGGER broken BEFORE INSERT ON k_meta BEGIN SELECT raise(ABORT, 'bad sector'); END");
        }
        var run = new ExpectedRun("r0");
        runs.add(run);
        var step = new StepRecord(0, "next", "Thing", "hash", Json.object(), null, at(1), null, 1);
        run.steps.put(0, step);
        write(
                new ShardEvent.Accepted(message(run.id, "x", 1), List.of(run.record())),
                new ShardEvent.Stepped(run.id, List.of(step)));

        // A list demands a commit.
        assertThat(await(store.runs(null, null, 1, null)).items()).hasSize(1);
        assertHasAllRuns(store);
        assertThat(store.trouble()).contains("bad sector");
    }
}
