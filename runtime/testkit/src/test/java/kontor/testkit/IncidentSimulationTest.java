package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.first;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.undo;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.backend.CleanUp;
import kontor.kernel.backend.Cutoffs;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.RulePauses;
import kontor.kernel.port.Write;
import kontor.kernel.purge.Expiry;
import kontor.kernel.purge.MatchingRows;
import kontor.kernel.purge.RetentionPeriods;
import kontor.kernel.purge.RowPurge;
import kontor.kernel.purge.UnfinishedRuns;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.PausedRules;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.Filter;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.simulation.VirtualPurges;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules are paused and entities are purged at any moment, on a node that crashes. */
class IncidentSimulationTest {
    private static final int SEEDS = 60;
    private static final Model MODEL = RehearsalModel.model(List.of(Desk.class));
    private static final NounModel TALLY = Objects.requireNonNull(MODEL.noun("Tally"));
    private static final List<String> SUBJECTS = List.of("a", "b", "c");

    static final class Desk implements Business {
        final Rule hit = on($.Tally.hit, one -> note("hit", one)).inOrder();
        final Rule claimed = on($.Tally.claimed, one -> note("claimed", one))
                .inOrder()
                .concurrency(1)
                .shared("partner");
        final Rule housed = on($.Tally.housed, one -> note("housed", one))
                .inOrder()
                .concurrency(1)
                .shared("partner");
        final Rule dozed = on($.Tally.dozed, one -> {
            sleep(days(10));
            note("dozed", one);
        });

        final Rule raced = on($.Tally.raced, one -> {
                    db.get($.Tally, "hitfix");
                    note("raced", one);
                })
                .retry(Retry.never());

        final Rule listened = on($.Tally.listened, one -> {
            if (next($.Tally.toggled, about(one.tally()), days(1)).isEmpty()) {
                note("listened", one);
            }
        });
        final Rule gathered = on($.Tally.gathered, one -> {
            first(List.of(1), Integer.class, days(3), item -> {
                sleep(days(1));
                sleep(days(1));
                return item;
            });
            note("gathered", one);
        });

        final Rule echoed =
                on($.Tally.echoed, one -> fanOut("echoed", one)).inOrder().concurrency(5);
        final Rule wondered = on($.Tally.wondered, one -> fanOut("wondered", one))
                .concurrency(1)
                .shared("partner");

        final Rule attempted = on($.Tally.attempted, one -> {
            Run.current().call("partner", "book", one, Tally.Hit.class);
            undo(() -> Run.current().call("partner", "cancel", one, Tally.Hit.class));
            step("confirm", String.class, key -> key);
            sleep(days(9));
        });

        final Rule postponed = on($.Tally.postponed, one -> {
                    step("announce", String.class, key -> key);
                    db.get($.Tally, "hitfix");
                    note("postponed", one);
                })
                .retry(Retry.never());

        final Rule regretted = on($.Tally.regretted, _ -> reserve());
        final Rule refused = on($.Tally.refused, _ -> reserve()).concurrency(1).shared("partner");

        // Only every other message has branches, so that the next one could overtake it.
        private static void fanOut(String rule, Tally.Hit hit) {
            if (hit.number() % 2 == 1) {
                all(List.of(1, 2), Integer.class, item -> {
                    note("branch", hit);
                    return item;
                });
            }
            note(rule, hit);
        }

        private static void reserve() {
            db.upsert($.Tally, "stock", $.Tally.hits.plus(1L));
            var stock = db.get($.Tally, "stock");
            undo(() -> db.update($.Tally, stock.id(), $.Tally.hits.plus(-1L)));
            sleep(days(9));
        }

        private static void note(String rule, Tally.Hit hit) {
            db.upsert($.Tally, rule + hit.tally(), $.Tally.hits.plus(1L));
            db.upsert($.Tally, rule + hit.tally(), $.Tally.seen.append(hit.number()));
        }
    }

    private static final class Life implements Witness {
        final MemoryStore store = new MemoryStore(MODEL, Simulation.SHAPE.shards());
        final Map<String, List<Long>> sent = new TreeMap<>();
        final List<Stored> writes = new ArrayList<>();
        final List<String> calls = new ArrayList<>();
        final VirtualNode node;
        long number;

        Life(Chance chance) {
            node = new VirtualNode(
                    Simulation.SHAPE, MODEL, store, Witness.Call::request, chance, this, Simulation.START);
        }

        @Override
        public void wrote(Write write, Instant at) {
            writes.addAll(Write.entitiesOf(write));
            for (var event : write instanceof ShardRecord record ? record.events() : List.<ShardEvent>of()) {
                if (event instanceof ShardEvent.Accepted(var message, var _)
                        && message.source().equals(Message.EVENTS)) {
                    sent.computeIfAbsent(
                                    message.type().substring("Tally.".length()) + message.subject(),
                                    _ -> new ArrayList<>())
                            .add(message.data().path("number").asLong());
                }
            }
        }

        @Override
        public void called(Call call, @Nullable JsonNode answer, Instant at) {
            calls.add(call.operation());
        }

        void send(String verb, String subject) {
            number++;
            var data = Json.of(new Tally.Hit(subject, "", number));
            node.submit(Admission.admit(
                    MODEL,
                    new Admission.Inbound(
                            "m" + number, Message.EVENTS, "Tally." + verb, null, node.now(), data, "", null)));
        }

        void hold(String verb, boolean byStalePauses, boolean isHeld) {
            if (byStalePauses) {
                node.setPausesStale(isHeld);
            } else {
                node.setPaused("Desk." + verb, isHeld, null);
            }
        }

        EntityState row(String id) {
            return join(store.entity("Tally", id)).orElse(EntityState.NONE);
        }

        void assertDoneInOrder(String verb) {
            sent.forEach((id, numbers) -> {
                if (id.startsWith(verb)) {
                    var tally = Json.of(row(id).state());
                    assertThat(tally.path("seen").valueStream().map(JsonNode::asLong))
                            .as(id)
                            .containsExactlyElementsOf(numbers);
                    assertThat(tally.path("hits").asInt()).isEqualTo(numbers.size());
                }
            });
        }

        VirtualPurges host(Duration keep) {
            return new VirtualPurges(
                    node,
                    MODEL,
                    store,
                    RetentionPeriods.NONE.with("Tally", new RetentionPeriods.Setting(keep, null, node.now())));
        }

        void purge(String id) {
            new RowPurge(
                            host(days(1)),
                            new MatchingRows(store, TALLY, Filter.EVERY),
                            new UnfinishedRuns(store, () -> Instant.EPOCH))
                    .onRequest(id, Instant.MAX, null, _ -> {});
        }
    }

    @Test
    @Simulator
    void pausedRulesStandStillBesideOthersAndThenDoAllTheirWorkOnceAndInOrder() {
        var verbs = List.of("hit", "claimed", "housed");
        Seeds.first(SEEDS).forEach(seed -> {
            var dice = new Dice(seed);
            var random = dice.random().split();
            var life = new Life(dice);
            for (int i = 0; i < 40; i++) {
                life.send(verbs.get(random.nextInt(3)), SUBJECTS.get(random.nextInt(3)));
                life.node.work(random.nextInt(40));
                if (random.nextInt(3) == 0) {
                    life.node.setPaused(
                            "Desk." + verbs.get(random.nextInt(2)),
                            random.nextBoolean(),
                            random.nextBoolean() ? 1 : null);
                }
            }
            verbs.subList(0, 2).forEach(verb -> life.node.setPaused("Desk." + verb, true, null));
            if (random.nextBoolean()) {
                life.node.crash();
            }
            dice.calm();
            life.node.advance(Duration.ofHours(1));
            life.writes.clear();
            verbs.forEach(verb -> life.send(verb, "a"));
            life.node.advance(Duration.ofHours(1));
            assertThat(life.writes).allMatch(write -> write.id().startsWith("housed"));
            life.assertDoneInOrder("housed");

            verbs.forEach(verb -> life.node.setPaused("Desk." + verb, false, 2));
            life.node.advance(Duration.ofHours(1));
            life.assertDoneInOrder("");
            assertThat(life.store.everyRun()).allMatch(run -> run.state() == RunState.COMPLETED && run.error() == null);
        });
    }

    @Test
    @Simulator
    void aNodeThatCannotReadThePausesTakesNoStepAndThenFollowsThoseThatItHasMissed() {
        var verbs = List.of("hit", "claimed", "housed");
        Seeds.first(SEEDS).forEach(seed -> {
            var dice = new Dice(seed);
            var random = dice.random().split();
            var life = new Life(dice);
            for (int i = 0; i < 40; i++) {
                life.node.setPausesStale(random.nextInt(3) == 0);
                life.send(verbs.get(random.nextInt(3)), SUBJECTS.get(random.nextInt(3)));
                life.node.work(random.nextInt(60));
                if (random.nextInt(4) == 0) {
                    life.send("wondered", "a");
                    life.node.setPaused(List.of("Desk.claimed", "Desk.wondered"), random.nextBoolean(), null);
                }
            }
            life.node.setPausesStale(true);
            life.node.setPaused(List.of("Desk.hit", "Desk.claimed", "Desk.wondered"), true, null);
            dice.calm();
            life.node.advance(Duration.ofHours(1));
            life.writes.clear();
            verbs.forEach(verb -> life.send(verb, "a"));
            life.node.advance(Duration.ofHours(1));
            assertThat(life.writes).isEmpty();

            life.node.setPausesStale(false);
            life.node.advance(Duration.ofHours(1));
            assertThat(life.writes).allMatch(write -> write.id().startsWith("housed"));
            life.assertDoneInOrder("housed");

            life.node.setPaused(List.of("Desk.hit", "Desk.claimed", "Desk.wondered"), false, null);
            life.node.advance(Duration.ofHours(1));
            verbs.forEach(life::assertDoneInOrder);
            assertThat(life.store.everyRun()).allMatch(run -> run.state() == RunState.COMPLETED && run.error() == null);
        });
    }

    @Test
    void aRunStopsBetweenAnyTwoStepsWhenThePausesBecomeStaleAndUsesUpNoAttempt() {
        var stoppedAfter = new TreeSet<Integer>();
        for (int steps = 0; !stoppedAfter.contains(2); steps = oneMore(steps)) {
            var life = new Life(Chance.NONE);
            life.send("hit", "fix");
            life.node.awaitIdle();
            life.writes.clear();
            life.send("raced", "a");
            life.node.work(steps);
            life.node.setPausesStale(true);
            life.send("raced", "a");
            life.node.advance(days(1));
            stoppedAfter.add(life.writes.size());
            assertThat(stoppedAfter.last()).isLessThanOrEqualTo(2);
            assertThat(life.store.everyRun()).allMatch(run -> run.state().ended() || run.phase() == RunPhase.QUEUED);

            life.node.setPausesStale(false);
            life.node.awaitIdle();
            life.assertDoneInOrder("raced");
            assertThat(life.store.everyRun()).allMatch(run -> run.attempts() == 1);
        }
        assertThat(stoppedAfter).containsExactly(0, 1, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedRunsThatAreRetriedDuringAPauseGoBeforeTheLaterOnes(boolean crashesAgain) {
        var life = new Life(Chance.NONE);
        for (int i = 0; i < 6; i++) {
            life.node.setPaused("Desk.raced", i >= 3, null);
            life.send("raced", "a");
            life.node.awaitIdle();
        }
        life.send("hit", "fix");
        life.node.crash();
        life.node.awaitIdle();
        for (var run :
                join(life.store.runs(RunState.FAILED, null, 9, null)).items().reversed()) {
            life.node.operate(run.id(), Operation.RETRY);
            life.node.awaitIdle();
        }
        if (crashesAgain) {
            life.node.crash();
        }
        life.node.setPaused("Desk.raced", false, null);
        life.node.awaitIdle();

        life.assertDoneInOrder("raced");
    }

    /** Counts the moments at which a test interrupts a run. It fails if the run never gets as far as the test expects. */
    private static int oneMore(int steps) {
        assertThat(steps).as("the work that the node has done so far").isLessThan(1_000);
        return steps + 1;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunWhoseFirstCallWasHeldHasNotBegun(boolean isStale) {
        for (int steps = 0; ; steps = oneMore(steps)) {
            var life = new Life(Chance.NONE);
            life.send("postponed", "a");
            life.node.advance(Duration.ofSeconds(1));
            var failed = life.store.everyRun().getFirst().id();
            life.send("hit", "fix");
            life.node.awaitIdle();
            life.calls.clear();
            life.send("postponed", "a");
            life.node.work(steps);
            if (!life.calls.isEmpty()) {
                assertThat(steps).as("the moments before the call").isPositive();
                return;
            }
            life.hold("postponed", isStale, true);
            life.node.awaitIdle();
            life.node.operate(failed, Operation.RETRY);
            life.node.awaitIdle();
            life.hold("postponed", isStale, false);
            life.node.awaitIdle();
            life.assertDoneInOrder("postponed");
        }
    }

    @Test
    void aPauseNeitherLetsALateMessageCountNorUsesUpTheTimeOfBranches() {
        var life = new Life(Chance.NONE);
        var verbs = List.of("listened", "gathered");
        verbs.forEach(verb -> life.send(verb, "a"));
        life.node.awaitIdle();
        verbs.forEach(verb -> life.node.setPaused("Desk." + verb, true, null));
        life.node.advance(days(5));
        life.send("toggled", "a");
        life.node.awaitIdle();
        verbs.forEach(verb -> life.node.setPaused("Desk." + verb, false, null));
        life.node.advance(days(2));

        verbs.forEach(life::assertDoneInOrder);
    }

    @Test
    void runsThatWaitForTheRateLeaveASharedLimitToOthers() {
        var life = new Life(Chance.NONE);
        life.node.setPaused("Desk.claimed", true, null);
        IntStream.range(0, 30).forEach(i -> life.send("claimed", "s" + i % 10));
        life.node.advance(days(1));
        life.node.setPaused("Desk.claimed", false, 1);
        life.node.advance(Duration.ofSeconds(15));
        assertThat(life.writes.size() / 2).isBetween(13, 17);

        life.send("housed", "a");
        life.node.awaitIdle();
        life.assertDoneInOrder("housed");
    }

    @ParameterizedTest
    @CsvSource({
        "echoed,false,false",
        "echoed,true,false",
        "wondered,false,false",
        "wondered,false,true",
        "wondered,true,false"
    })
    void aParentWhoseBranchesAreHeldKeepsItsTurnAndLeavesASharedLimitToOthers(
            String verb, boolean isStale, boolean crashes) {
        boolean isDone = false;
        for (int steps = 0; !isDone; steps = oneMore(steps)) {
            var life = new Life(Chance.NONE);
            life.node.awaitIdle();
            life.send(verb, "a");
            life.send(verb, "a");
            life.node.work(steps);
            isDone = life.node.isIdle();
            life.hold(verb, isStale, true);
            if (crashes) {
                life.node.crash();
                life.node.awaitIdle();
                life.node.crash();
            }
            life.send("housed", "b");
            life.node.advance(Duration.ofMinutes(1));
            assertThat(life.row("housedb").exists()).as("after %d steps", steps).isNotEqualTo(isStale);

            life.hold(verb, isStale, false);
            life.node.advance(Duration.ofMinutes(1));
            life.assertDoneInOrder("");
        }
    }

    @Test
    void suchAParentQueuesForTheSharedLimitAgainAfterItsBranches() {
        var life = new Life(Chance.NONE);
        life.send("wondered", "a");
        while (life.writes.isEmpty()) {
            life.node.work(1);
        }
        life.hold("wondered", false, true);
        life.node.awaitIdle();
        IntStream.range(0, 20).forEach(i -> life.send("housed", "s" + i));
        life.hold("wondered", false, false);
        life.node.advance(Duration.ofMinutes(1));
        assertThat(life.writes.getLast().id()).isEqualTo("wondereda");
    }

    @ParameterizedTest
    @CsvSource({"regretted,false", "refused,false", "regretted,true", "refused,true"})
    void aRunThatIsCancelledWithUndoIsCompensatedWhereverThePauseHasStoppedIt(String verb, boolean isStale) {
        boolean isAsleep = false;
        for (int steps = 0; !isAsleep; steps = oneMore(steps)) {
            var life = new Life(Chance.NONE);
            life.node.awaitIdle();
            life.send(verb, "a");
            life.node.work(steps);
            isAsleep = life.node.isIdle();
            life.hold(verb, isStale, true);
            life.node.awaitIdle();
            life.node.operate(life.store.everyRun().getFirst().id(), Operation.UNDO);
            life.node.awaitIdle();
            life.hold(verb, isStale, false);
            life.node.advance(Duration.ofMinutes(5));

            assertThat(Json.of(life.row("stock").state()).path("hits").asInt())
                    .as("after %d steps", steps)
                    .isZero();
            assertThat(life.store.everyRun().getFirst().state()).isEqualTo(RunState.CANCELLED);
        }
    }

    @ParameterizedTest
    @CsvSource({"false,false", "true,false", "false,true"})
    void aCallThatWaitsForTheLogWhenThePauseComesIsNeitherMadeNorLeftInDoubt(boolean isStale, boolean cancels) {
        boolean isAsleep = false;
        for (int steps = 0; !isAsleep; steps = oneMore(steps)) {
            var life = new Life(Chance.NONE);
            life.node.awaitIdle();
            life.send("attempted", "a");
            life.node.work(steps);
            isAsleep = life.node.isIdle();
            var made = new ArrayList<>(life.calls);
            life.hold("attempted", isStale, true);
            life.node.advance(days(1));
            life.node.crash();
            life.node.awaitIdle();
            var run = life.store.everyRun().getFirst().id();
            if (cancels) {
                life.node.operate(run, Operation.UNDO);
                life.node.awaitIdle();
            }
            assertThat(life.calls).as("after %d steps", steps).isEqualTo(made);

            life.hold("attempted", isStale, false);
            life.node.advance(days(1));
            if (!made.isEmpty()) {
                made.add("cancel");
            }
            assertThat(life.calls).isEqualTo(cancels ? made : List.of("book", "confirm"));
            assertThat(join(life.store.run(run)).orElseThrow().steps()).allMatch(step -> step.attempts() <= 1);
        }
    }

    @Test
    void onlyTheRunThatGeneratesAnApiKeyIsNotStoppedHalfway() {
        var stale = new KnownPauses(RulePauses.NONE, true);
        assertThat(MODEL.rules())
                .filteredOn(rule -> PausedRules.holds(rule.name()) && !PausedRules.stops(stale, MODEL, rule.name()))
                .containsExactly(MODEL.answering("API.generateKey"));
    }

    @Test
    void aRateSpacesOutTheRunsThatWereHeldAndNoLaterOnes() {
        var life = new Life(Chance.NONE);
        life.node.setPaused("Desk.hit", true, null);
        IntStream.range(0, 100).forEach(i -> life.send("hit", "s" + i % 7));
        life.node.advance(days(1));
        life.node.crash();
        life.node.setPaused("Desk.hit", false, 5);
        life.node.advance(Duration.ofSeconds(10));
        assertThat(life.writes.size() / 2).isBetween(45, 55);

        life.node.advance(Duration.ofSeconds(15));
        IntStream.range(0, 100).forEach(_ -> life.send("hit", "late"));
        life.node.awaitIdle();
        life.assertDoneInOrder("");
    }

    @Test
    @Simulator
    void noStepTakesEffectTwiceOrBringsBackAPurgedEntity() {
        Seeds.first(SEEDS).forEach(seed -> {
            var dice = new Dice(seed);
            var random = dice.random().split();
            var life = new Life(dice);
            for (int i = 0; i < 60; i++) {
                life.send("hit", SUBJECTS.get(random.nextInt(3)));
                life.node.work(random.nextInt(50));
                try {
                    switch (random.nextInt(8)) {
                        case 0 -> life.purge("hit" + SUBJECTS.get(random.nextInt(3)));
                        case 1 -> new Expiry(life.host(days(-1))).run(TALLY);
                        case 2 -> life.node.crash();
                        case 3 -> life.node.advance(Duration.ofSeconds(3));
                        default -> life.node.work(5);
                    }
                } catch (KontorException e) {
                    assertThat(e.code()).isEqualTo("KON-1503");
                }
            }
            dice.calm();
            life.node.advance(days(3));

            var ofRuns = life.writes.stream()
                    .filter(write -> Tombstone.of(write.event()) == null)
                    .toList();
            assertThat(ofRuns).extracting(write -> write.event().key()).doesNotHaveDuplicates();
            for (var purge : life.writes.stream()
                    .filter(write -> Tombstone.of(write.event()) == Tombstone.BARRING)
                    .toList()) {
                assertThat(ofRuns)
                        .filteredOn(write -> write.id().equals(purge.id())
                                && write.before().version() >= purge.after().version())
                        .allMatch(
                                write -> join(life.store.run(write.event().key().run()))
                                        .orElseThrow()
                                        .run()
                                        .startedAt()
                                        .isAfter(purge.event().time()));
            }
            assertThat(life.store.everyRun())
                    .filteredOn(run -> run.state() != RunState.COMPLETED)
                    .allMatch(run -> run.error() != null && run.error().code().equals("KON-2418"));
            assertThat(join(life.store.problems(null))).isEmpty();
        });
    }

    @Test
    void anEntityOutlivesItsPeriodWhileARunIsAboutItAndItsTombstoneGoesWithItsMessages() {
        var life = new Life(Chance.NONE);
        life.node.retain(Retention.DEFAULT);
        var expiry = new Expiry(life.host(days(2)));
        life.send("hit", "a");
        life.send("dozed", "hita");
        life.node.advance(days(5));
        assertThat(expiry.run(TALLY)).isZero();

        life.node.advance(days(6));
        assertThat(expiry.run(TALLY)).isOne();
        life.node.advance(days(1));
        expiry.run(TALLY);
        assertThat(Tombstone.is(life.row("hita"))).isTrue();

        life.node.advance(days(30));
        expiry.run(TALLY);
        assertThat(life.row("hita")).isEqualTo(EntityState.NONE);
        life.send("hit", "a");
        life.node.awaitIdle();
        assertThat(life.row("hita").version()).isEqualTo(2);
    }

    @Test
    void theRunsOfEachRuleAreKeptForItsOwnPeriod() {
        var life = new Life(Chance.NONE);
        List.of("hit", "claimed", "housed", "dozed").forEach(verb -> life.send(verb, "a"));
        var periods = Map.of("Desk.hit", days(1), "Desk.claimed", days(100));
        var left = new ArrayList<String>();
        for (int day : List.of(2, 35, 45, 101)) {
            life.node.advanceTo(Simulation.START.plus(days(day)));
            new CleanUp(life.store, () -> MODEL, Runnable::run)
                    .run(Cutoffs.at(life.node.now(), days(30), periods), () -> true, _ -> {});
            left.add(join(life.store.runs(null, null, 1_000, null)).items().stream()
                    .map(RunRecord::rule)
                    .filter(rule -> rule.startsWith("Desk."))
                    .sorted()
                    .collect(Collectors.joining(" ")));
        }
        assertThat(left)
                .containsExactly("Desk.claimed Desk.dozed Desk.housed", "Desk.claimed Desk.dozed", "Desk.claimed", "");
    }
}
