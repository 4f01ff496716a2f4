package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.FlowRehearsalTest.note;
import static kontor.testkit.FlowRehearsalTest.work;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.where.Filter;
import kontor.sdk.Business;
import kontor.sdk.Rate;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.FlowRehearsalTest.Partner;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Submission;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No permit is lost, and no run is stranded: by operations, failures, other releases, a wrong clock or a flood. */
@Tag("when-testkit-changes")
class FlowPermitsTest {
    private static final int SHARDS = VirtualNode.Shape.STANDARD.shards();

    private final Store store = new MemoryStore(RehearsalModel.model(List.of()), SHARDS);
    private Model model;
    private VirtualNode node;
    private int sent;

    /** The node dies, and comes back with this release. */
    private void start(Class<? extends Business> business) {
        model = RehearsalModel.model(List.of(business, Partner.class))
                .in(new Deployment(business.getName(), 1, Lineage.NONE, Map.of(), Set.of()));
        var now = node == null ? Rehearsal.START : node.now();
        node = new VirtualNode(
                VirtualNode.Shape.STANDARD,
                model,
                store,
                new OutsideWorld(Map.of(), Map.of()),
                Chance.NONE,
                Witness.NONE,
                now);
        node.awaitIdle();
    }

    private Submission submit(String subject) {
        var data = Json.of(new Hit(subject, "-", sent));
        return node.submit(Admission.admit(
                model,
                new Admission.Inbound("m" + sent++, Message.EVENTS, "Tally.hit", null, node.now(), data, "", null)));
    }

    private void hits(String... subjects) {
        for (var subject : subjects) {
            submit(subject);
            node.awaitIdle();
        }
    }

    private Store.RunBrief run(int number) {
        return join(store.message("m" + number)).orElseThrow().runs().getFirst();
    }

    private void operate(int number, Operation operation) {
        var operated = node.operate(run(number).id(), operation);
        node.awaitIdle();
        assertThat(operated.refused()).isNull();
    }

    private Map<String, Long> seconds() {
        return join(store.rows("Slot", Filter.EVERY, List.of(), 100, null)).items().stream()
                .map(row -> Json.of(row.entity().state()))
                .collect(Collectors.toMap(
                        slot -> slot.get("id").asText(),
                        slot -> slot.get("number").asLong()));
    }

    static List<FlowRow> rowsOf(Store store, int shards) {
        return IntStream.range(0, shards)
                .mapToObj(shard -> join(store.shard(shard, Instant.EPOCH)).flow())
                .flatMap(List::stream)
                .toList();
    }

    private void endsWith(Map<String, Long> seconds) {
        node.advance(Duration.ofDays(5));
        assertThat(seconds()).isEqualTo(seconds);
        assertThat(rowsOf(store, SHARDS)).isEmpty();
    }

    static void nap(Hit hit) {
        note("begin " + hit.number());
        sleep(Duration.ofSeconds(100));
        work("end " + hit.number());
    }

    // Each interface is a release of the rule Desk.hit.

    interface Plain {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, FlowPermitsTest::nap);
        }
    }

    interface Exclusive {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, FlowPermitsTest::nap).exclusive();
        }
    }

    interface Rewritten {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, hit -> note("new " + hit.number())).exclusive();
        }
    }

    interface One {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, FlowPermitsTest::nap).concurrency(1);
        }
    }

    interface Daily {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, hit -> note("n" + hit.number())).throttle(new Rate(1, days(1)));
        }
    }

    interface Minutely {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, hit -> note("n" + hit.number())).throttle(perMinute(2));
        }
    }

    interface Single {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, hit -> note("n" + hit.number()));
        }
    }

    interface Batched {
        final class Desk implements Business {
            final Rule hit = onBatch(
                            $.Tally.hit,
                            hits -> note(hits.stream().map(Hit::number).toList().toString()))
                    .batch(5, minutes(1));
        }
    }

    interface Hurried {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, hit -> work("n" + hit.number()))
                    .timeout(Duration.ofSeconds(3))
                    .retry(Retry.never())
                    .concurrency(1);
        }
    }

    interface Failing {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, hit -> {
                        note("begin " + hit.number());
                        db.get($.Slot, "new 1");
                        note("end " + hit.number());
                    })
                    .retry(new Retry(5, minutes(1), minutes(1)))
                    .debounce(Duration.ofSeconds(1));
        }
    }

    interface Fixed {
        final class Desk implements Business {
            final Rule hit = on($.Tally.hit, hit -> note("new " + hit.number())).debounce(Duration.ofSeconds(1));
        }
    }

    @Test
    void anOldEditThatWasBlockedDoesNotFollowANewerOne() {
        start(Failing.Desk.class);
        hits("a");
        node.advance(Duration.ofSeconds(2));
        start(Fixed.Desk.class);
        hits("a");
        node.advance(Duration.ofMinutes(2));
        assertThat(run(0).state()).isEqualTo(RunState.BLOCKED);
        start(Failing.Desk.class);
        endsWith(Map.of("begin 0", 1L, "new 1", 61L));
        assertThat(run(0).result().has("supersededBy")).isTrue();
    }

    @Test
    void aCancelledRunGivesUpItsTurnOrItsPlace() {
        start(Exclusive.Desk.class);
        hits("a", "a", "a");
        operate(1, Operation.CANCEL);
        assertThat(run(2).state()).isEqualTo(RunState.WAITING);
        operate(0, Operation.CANCEL);
        endsWith(Map.of("begin 0", 0L, "begin 2", 0L, "end 2", 100L));
    }

    @Test
    void aBatchGoesOnWithoutTheRunsThatWereCancelled() {
        start(Batched.Desk.class);
        hits("a", "b", "c", "d");
        operate(0, Operation.CANCEL);
        operate(2, Operation.CANCEL);
        endsWith(Map.of("[1, 3]", 60L));
    }

    @Test
    void aRunThatTimesOutAndFailsReturnsItsPermit() {
        start(Hurried.Desk.class);
        hits("a", "b");
        endsWith(Map.of("n0", 0L, "n1", 3L));
        assertThat(run(0).state()).isEqualTo(RunState.FAILED);
    }

    @Test
    void aRetriedRunThatQueuesAtAGateIsReportedAsWaiting() {
        start(Hurried.Desk.class);
        hits("a");
        node.advance(Duration.ofSeconds(10));
        hits("b");

        var retried = node.operate(run(0).id(), Operation.RETRY);
        node.awaitIdle();

        assertThat(retried.state()).isEqualTo(run(0).state()).isEqualTo(RunState.WAITING);
    }

    @Test
    void aBlockedRunGivesUpItsTurn() {
        start(Exclusive.Desk.class);
        hits("a", "a");
        start(Rewritten.Desk.class);
        endsWith(Map.of("begin 0", 0L, "new 1", 100L));
        assertThat(run(0).state()).isEqualTo(RunState.BLOCKED);
    }

    @Test
    void aRunThatMovesToAnotherReleaseKeepsItsPlace() {
        start(Exclusive.Desk.class);
        hits("a", "a");
        operate(0, Operation.NEWEST);
        operate(1, Operation.NEWEST);
        endsWith(Map.of("begin 0", 0L, "end 0", 100L, "begin 1", 110L, "end 1", 210L));
    }

    @Test
    void runsPassALimitThatWasAddedWhileTheySlept() {
        start(Plain.Desk.class);
        hits("a");
        node.advance(Duration.ofSeconds(1));
        hits("b");
        start(One.Desk.class);
        endsWith(Map.of("begin 0", 0L, "begin 1", 1L, "end 0", 100L, "end 1", 110L));
    }

    @Test
    void aRunThatSleepsGivesUpItsTurnWhenItsRuleIsNoLongerExclusive() {
        start(Exclusive.Desk.class);
        hits("a", "a");
        node.advance(Duration.ofSeconds(30));
        start(Plain.Desk.class);
        endsWith(Map.of("begin 0", 0L, "begin 1", 30L, "end 0", 100L, "end 1", 130L));
    }

    @Test
    void aChangedRateHoldsForTheRunsThatWait() {
        start(Daily.Desk.class);
        hits("a", "b", "c");
        node.advance(Duration.ofSeconds(5));
        start(Minutely.Desk.class);
        endsWith(Map.of("n0", 0L, "n1", 5L, "n2", 60L));
    }

    @Test
    void messagesOfAnOpenBatchRunOneByOneWhenTheRuleTakesNoBatchesAnyMore() {
        start(Batched.Desk.class);
        hits("a", "b");
        start(Single.Desk.class);
        endsWith(Map.of("n0", 0L, "n1", 0L));
    }

    @Test
    void runsThatWaitAreBatchesOfOneWhenTheRuleBeginsToTakeBatches() {
        start(Daily.Desk.class);
        hits("a", "b");
        start(Batched.Desk.class);
        endsWith(Map.of("n0", 0L, "[1]", 0L));
    }

    @Test
    void aClockThatWasADayAheadHoldsUpAThrottleForOnePeriodOnly() {
        start(Minutely.Desk.class);
        IntStream.range(0, SHARDS).forEach(shard -> node.setClock(shard, Duration.ofDays(1)));
        hits("a", "b");
        IntStream.range(0, SHARDS).forEach(shard -> node.setClock(shard, Duration.ZERO));
        hits("c");
        node.advance(Duration.ofSeconds(62));
        assertThat(run(2).state()).isEqualTo(RunState.COMPLETED);
    }

    @Test
    void aFloodOfOneCustomerIsNeitherRefusedNorInTheWayOfAnother() {
        start(Exclusive.Desk.class);
        // More than a shard takes into memory.
        for (int i = 0; i < 10_100; i++) {
            var submission = submit("flood");
            node.awaitIdle();
            assertThat(submission.result()).isInstanceOf(Result.Taken.class);
        }
        hits("other");
        assertThat(seconds()).isEqualTo(Map.of("begin 0", 0L, "begin 10100", 0L));
        assertThat(node.unfinished()).as("runs in memory").isZero();
    }
}
