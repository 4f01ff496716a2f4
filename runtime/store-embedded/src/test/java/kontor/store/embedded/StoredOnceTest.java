package kontor.store.embedded;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.embedded.sqlite.SqlConnection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run has created an entity with a text of 3,200 characters that do not repeat, in two records. */
final class StoredOnceTest {
    private static final String TEXT =
            IntStream.range(0, 100).mapToObj(i -> Ids.hash("" + i)).collect(Collectors.joining());

    @TempDir
    Path folder = Path.of("");

    private static <T> T got(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private EmbeddedStore open() {
        return EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard());
    }

    private SqlConnection connect() throws SQLException {
        return new SqlConnection(DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("kontor.db")));
    }

    @BeforeEach
    void write() {
        var bare = created("x", "{'id':'x','name':'" + TEXT + "'}", 1);
        var event = bare.event();
        var unheard = Message.of("c-1", Message.DB, "Thing.created", "x", at(1), event.change(), event.hash());
        var caused = List.of(new Stored.Caused(unheard.causedBy(event.cause()), false));
        var message = message("m-1", "x", 1);
        var run = run(event.key().run(), bare.shard(), message, RunState.RUNNING, null);
        var step = new StepRecord(
                0, "create", "Thing/x", "h", event.change(), new Outcome.Done(event.change()), at(1), at(2), 1);
        var first = List.<ShardEvent>of(
                new ShardEvent.Accepted(message, List.of(run)),
                new ShardEvent.EntityWritten(
                        new Stored("Thing", "x", bare.shard(), 1, event, bare.before(), bare.after(), caused)),
                new ShardEvent.Stepped(run.id(), List.of(step)));
        var end = new ShardEvent.Moved(run.ended(RunState.COMPLETED, at(3), null, null));
        try (var store = open()) {
            got(store.write(new ShardRecord(bare.shard(), 1, 1, first)));
            got(store.write(new ShardRecord(bare.shard(), 2, 1, List.of(end))));
        }
    }

    @Test
    void theRunIsOneRowAndNeitherItsStepNorTheMessageOfTheCreationHoldsTheText() throws SQLException {
        try (var db = connect()) {
            assertThat(db.number("SELECT count(*) FROM k_step")).isZero();
            assertThat(db.number("SELECT length(steps) FROM k_run")).isBetween(1L, 200L);
            assertThat(db.number("SELECT sum(length(data)) FROM k_message")).isLessThan(20);
        }
        try (var store = open()) {
            assertThat(got(store.run("run-1")).orElseThrow().steps().toString()).contains(TEXT);
            assertThat(got(store.message("c-1")).orElseThrow().message().data().toString())
                    .contains(TEXT);
        }
    }

    @Test
    void aRunEndsWithItsStepsAlsoIfTheWriterHasForgottenThemInARollback() {
        int shard = (Ids.shard("x", SHARDS) + 1) % SHARDS;
        var data = Json.object().put("text", TEXT);
        var message = message("m-2", "Thing.asked", "y", data, 4);
        var run = run("run-2", shard, message, RunState.RUNNING, null);
        var kept = new StepRecord(0, "call", "mail", "h", data, new Outcome.Done(data), at(4), at(5), 1);
        var lost = new StepRecord(1, "call", "mail", "h", data, null, at(5), null, 1);
        var begun = List.<ShardEvent>of(
                new ShardEvent.Accepted(message, List.of(run)), new ShardEvent.Stepped("run-2", List.of(kept)));
        var refused = List.<ShardEvent>of(
                new ShardEvent.Stepped("run-2", List.of(lost)), new ShardEvent.Accepted(message, List.of()));
        var end = new ShardEvent.Moved(run.ended(RunState.COMPLETED, at(6), null, data));
        try (var store = open()) {
            got(store.write(new ShardRecord(shard, 1, 1, begun)));
            assertThatThrownBy(() -> got(store.write(new ShardRecord(shard, 2, 1, refused))))
                    .hasMessageContaining("m-2");

            got(store.write(new ShardRecord(shard, 2, 1, List.of(end))));

            var ended = got(store.run("run-2")).orElseThrow();
            assertThat(ended.steps()).containsExactly(kept);
            assertThat(ended.run().result()).isEqualTo(data);
        }
    }

    @Test
    void pruningTheRunAndItsMessagesLeavesTheHistory() {
        try (var store = open()) {
            var later = new ShardEvent.Accepted(message("m-2", "y", 900), List.of());
            int other = (Ids.shard("x", SHARDS) + 1) % SHARDS;
            got(store.write(new ShardRecord(other, 1, 1, List.of(later))));

            assertThat(got(store.prune(at(500)))).isEqualTo(2);

            assertThat(got(store.run("run-1"))).isEmpty();
            assertThat(got(store.history("Thing", "x", 0, 9)).toString()).contains(TEXT);
        }
    }

    @Test
    void aLostEventIsNamedWhereItsTextIsRead() throws SQLException {
        try (var db = connect()) {
            db.update("DELETE FROM k_event");
        }
        try (var store = open()) {
            assertThatThrownBy(() -> got(store.run("run-1"))).hasMessageContaining("altered or missing");
            assertThatThrownBy(() -> got(store.message("c-1"))).hasMessageContaining("message c-1 is missing");
            assertThat(got(store.runs(null, null, 9, null)).items()).hasSize(1);
            assertThat(got(store.verify(_ -> {}))).hasSize(1);
        }
    }
}
