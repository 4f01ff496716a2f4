package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.WaitAddress;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The writer answers the reads of a waking run itself, and leaves those that take long to the readers. */
final class BriefReadsTest {
    private static final String TYPE = "Thing.asked";

    @AutoClose
    private final EmbeddedStore store;

    private long sequence;

    BriefReadsTest(@TempDir Path folder) {
        store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard());
    }

    private void write(ShardEvent... events) {
        await(store.write(new ShardRecord(0, ++sequence, 1, List.of(events))));
    }

    private static Message about(String subject, String id, int numbers) {
        var data = Json.object().put("id", subject);
        IntStream.range(0, numbers).forEach(data.putArray("numbers")::add);
        return message(id, TYPE, subject, data, 1);
    }

    private static StepRecord step(int index) {
        return new StepRecord(index, "next", TYPE, "hash-" + index, Json.object(), null, at(1), null, 1);
    }

    private void start(String id) {
        var message = about(id, "m-" + id, 0);
        write(
                new ShardEvent.Accepted(message, List.of(run(id, 0, message, RunState.WAITING, null))),
                new ShardEvent.Stepped(id, List.of(step(0))));
    }

    private List<Message> arrivedAbout(String subject) {
        return await(store.arrived(TYPE, Map.of("id", Json.text(Json.of(subject))), at(0), 100));
    }

    @Test
    void aRunAndItsMessagesAreReadWithoutACommitOfTheTables() {
        int runs = 100;
        for (int i = 0; i < runs; i++) {
            var id = "r" + i;
            start(id);

            assertThat(await(store.parked(id)).orElseThrow().steps()).containsExactly(step(0));
            assertThat(arrivedAbout(id)).extracting(Message::id).containsExactly("m-" + id);
            assertThat(await(store.message(Message.EVENTS, "m-" + id))).isPresent();
        }

        // Time also ends the transaction of the tables.
        assertThat(Objects.requireNonNull(store.figures().get("store_table_commits_total")))
                .isLessThan(runs * 0.9);
    }

    @Test
    void aWaitIsFoundAsSoonAsItIsWrittenAndNoLongerOnceItIsOver() {
        int runs = 100;
        for (int i = 0; i < runs; i++) {
            var id = "r" + i;
            var wanted = Map.of("field" + i, "1");
            var address = WaitAddress.of(TYPE, wanted);
            start(id);

            write(new ShardEvent.Awaiting(id, 0, TYPE, wanted, at(1), address));
            assertThat(await(store.waitForms(TYPE))).containsExactly(address.form());
            assertThat(await(store.waitingAt(TYPE, Set.of(address)))).hasSize(1);

            write(new ShardEvent.AwaitingOver(id, 0));
            assertThat(await(store.waitingAt(TYPE, Set.of(address)))).isEmpty();
        }

        assertThat(Objects.requireNonNull(store.figures().get("store_table_commits_total")))
                .isLessThan(runs * 0.9);
    }

    @Test
    void aRunWithVeryManyStepsIsReadWhole() {
        start("long");
        var steps = IntStream.range(0, 30_000).mapToObj(BriefReadsTest::step).toList();
        for (int from = 0; from < steps.size(); from += 3_000) {
            write(new ShardEvent.Stepped("long", steps.subList(from, from + 3_000)));
        }
        write(new ShardEvent.Stepped("long", List.of(step(0))));

        assertThat(await(store.parked("long")).orElseThrow().steps()).isEqualTo(steps);
    }

    // The search passes on its first batch of messages before it reaches those that are slow to parse.
    @Test
    void aSearchThatIsBegunAgainFindsEachMessageOnce() {
        var ids = IntStream.range(0, 80).mapToObj(i -> "m" + i).toList();
        ids.forEach(id -> write(new ShardEvent.Accepted(about("a", id, ids.indexOf(id) < 40 ? 0 : 30_000), List.of())));

        for (int round = 0; round < 3; round++) {
            start("r" + round);

            assertThat(arrivedAbout("a")).extracting(Message::id).isEqualTo(ids);
        }
    }
}
