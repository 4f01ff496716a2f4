package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.openStep;
import static kontor.testkit.contract.StoreFixtures.run;
import static kontor.testkit.contract.StoreFixtures.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import org.junit.jupiter.api.Test;

/** A store may keep a run that has ended, and values that repeat, in a form of its own. All of it reads as it was written. */
public interface EndedRunContract extends StoreUnderTest {
    private static JsonNode letter(int lines) {
        return Json.object().put("text", "Grüße 🌍, line after line\n".repeat(lines));
    }

    private static StepRecord repeating(int index, JsonNode value) {
        return new StepRecord(
                index, "call", "mail", Ids.hash("step" + index), value, new Outcome.Done(value), at(1), at(2), 1);
    }

    private RunRecord started(Message message, StepRecord... steps) {
        var run = run("r-1", 1, message, RunState.RUNNING, null);
        record(1, 1, new ShardEvent.Accepted(message, List.of(run)), new ShardEvent.Stepped("r-1", List.of(steps)));
        return run;
    }

    private List<StepRecord> steps() {
        return got(store().run("r-1")).orElseThrow().steps();
    }

    @Test
    default void aRunThatEndsInItsFirstRecordHasItsMessageStepsAndResult() {
        var message = message("m-1", "Thing.asked", "x", letter(50), 1);
        var run = run("r-1", 1, message, RunState.RUNNING, null);
        var ended = run.ended(RunState.COMPLETED, at(4), null, letter(51));
        var steps = List.of(repeating(0, letter(50)), step(1, 2));

        record(
                1,
                1,
                new ShardEvent.Accepted(message, List.of(run)),
                new ShardEvent.Stepped("r-1", steps),
                new ShardEvent.Moved(ended));

        assertThat(steps()).isEqualTo(steps);
        assertThat(got(store().runs(null, null, 9, null)).items()).containsExactly(ended);
        var logged = got(store().message("m-1")).orElseThrow();
        assertThat(logged.message()).isEqualTo(message);
        assertThat(logged.runs().getFirst().result()).isEqualTo(letter(51));
        assertThat(got(store().parked("r-1", 0)).orElseThrow().steps()).startsWith(steps.getFirst());
    }

    @Test
    default void aFailedRunKeepsItsStackTrace() {
        var message = message("m-1", "x", 1);
        var run = run("r-1", 1, message, RunState.RUNNING, null);
        var failed =
                run.ended(RunState.FAILED, at(3), new Outcome.Refused("NO", "no", "Error\n\tat A.b(A.java:1)"), null);

        record(1, 1, new ShardEvent.Accepted(message, List.of(run)), new ShardEvent.Moved(failed));

        assertThat(got(store().parked("r-1")).orElseThrow().run()).isEqualTo(failed);
    }

    @Test
    default void theStepsOfARetryReplaceAndFollowThoseOfTheFailedAttempt() {
        var message = message("m-1", "x", 1);
        var run = run("r-1", 1, message, RunState.RUNNING, null);
        var first = repeating(0, letter(20));
        record(
                1,
                1,
                new ShardEvent.Accepted(message, List.of(run)),
                new ShardEvent.Stepped("r-1", List.of(first, step(1, 2))),
                new ShardEvent.Moved(run.ended(RunState.FAILED, at(3), new Outcome.Refused("NO", "no"), null)));

        record(1, 2, new ShardEvent.Moved(run), new ShardEvent.Stepped("r-1", List.of(openStep(1, 5))));
        assertThat(got(store().parked("r-1")).orElseThrow().steps()).containsExactly(first, openStep(1, 5));

        record(
                1,
                3,
                new ShardEvent.Stepped("r-1", List.of(step(1, 6), step(2, 7))),
                new ShardEvent.Moved(run.ended(RunState.COMPLETED, at(8), null, null)));
        assertThat(steps()).containsExactly(first, step(1, 6), step(2, 7));
    }

    @Test
    default void aCompletedOrCancelledRunContinuesInOrderToCompensate() {
        var run = started(message("m-1", "x", 1), step(0, 1));
        long sequence = 2;
        for (var state : List.of(RunState.COMPLETED, RunState.CANCELLED)) {
            record(1, sequence++, new ShardEvent.Moved(run.ended(state, at(3), null, null)));

            record(1, sequence++, new ShardEvent.Stepped("r-1", List.of(step(1, 4))), new ShardEvent.Moved(run));

            assertThat(steps()).containsExactly(step(0, 1), step(1, 4));
            assertThat(got(store().runs(RunState.RUNNING, null, 9, null)).items())
                    .containsExactly(run);
            assertThat(got(store().runs(state, null, 9, null)).items()).isEmpty();
            assertThat(got(store().shard(1, at(5))).active())
                    .map(one -> one.run())
                    .containsExactly(run);
        }
    }

    @Test
    default void aRunEndsWithoutTheStepsOfARecordThatWasRefused() {
        var first = repeating(0, letter(20));
        var run = started(message("m-1", "Thing.asked", "x", letter(20), 1), first);
        var outOfOrder =
                new ShardRecord(1, 9, 1, List.of(new ShardEvent.Stepped("r-1", List.of(repeating(1, letter(30))))));
        assertThatThrownBy(() -> got(store().write(outOfOrder))).hasMessageContaining("KON-3009");

        record(1, 2, new ShardEvent.Moved(run.ended(RunState.COMPLETED, at(3), null, null)));

        assertThat(steps()).containsExactly(first);
    }

    @Test
    default void aStepOfACancelledRunStillGetsItsAnswer() {
        var run = started(message("m-1", "x", 1), step(0, 1), openStep(1, 2));
        var answer = new Outcome.Done(letter(1));
        record(1, 2, new ShardEvent.Moved(run.ended(RunState.CANCELLED, at(3), null, null)));

        record(1, 3, new ShardEvent.Answered("r-1", 1, answer, at(4)));

        assertThat(steps()).containsExactly(step(0, 1), openStep(1, 2).ended(answer, at(4)));
    }

    @Test
    default void aRunWithHalfAMegabyteOfStepsEndsWithAllOfThem() {
        var steps = IntStream.range(0, 100)
                .mapToObj(index -> repeating(index, letter(100)))
                .toList();
        var run = started(message("m-1", "x", 1), steps.subList(0, 70).toArray(StepRecord[]::new));

        record(
                1,
                2,
                new ShardEvent.Stepped("r-1", steps.subList(70, 100)),
                new ShardEvent.Moved(run.ended(RunState.COMPLETED, at(3), null, null)));

        assertThat(steps()).isEqualTo(steps);
    }

    @Test
    default void aMessageThatRepeatsAnEventIsListedWithItsOwnData() {
        var bare = created("x", "{'id':'x','name':'" + "long ".repeat(200) + "'}", 1);
        var event = bare.event();
        var same = Message.of("c-1", Message.DB, "Thing.created", "x", at(1), event.change(), event.hash())
                .causedBy(event.cause());
        var other = Message.of("c-2", Message.DB, "Thing.noted", "x", at(1), letter(1), event.hash())
                .causedBy(event.cause());
        var caused = List.of(new Stored.Caused(same, false), new Stored.Caused(other, false));

        write(new Stored("Thing", "x", bare.shard(), 1, event, bare.before(), bare.after(), caused));

        assertThat(got(store().message("c-1")).orElseThrow().message()).isEqualTo(same);
        assertThat(got(store().message("c-2")).orElseThrow().message()).isEqualTo(other);
        assertThat(got(store().history("Thing", "x", 0, 9))).containsExactly(event);
    }
}
