package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunSelection;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** Runs queue up on a node that crashes and gets new code. The checks judge by their effects, and not by their stored phases. */
class QueueSimulationTest {
    static final int SEEDS = 40;

    private static final Model OLD =
            RehearsalModel.model(List.of(Old.Office.class)).in(deployment("old", Map.of()));
    private static final Model NEW =
            RehearsalModel.model(List.of(New.Office.class)).in(deployment("new", Map.of("old", OLD.rulesOf("Office"))));

    /** A turn, a turn that outlasts a sleep, and a limit across subjects. */
    private static final List<String> QUEUES = List.of("hit", "claimed", "housed");

    interface Old {
        final class Office implements Business {
            final Rule hit = on($.Tally.hit, one -> pay(one, "old"));
            final Rule claimed =
                    on($.Tally.claimed, one -> payAndRest(one, "old")).exclusive();
            final Rule housed = on($.Tally.housed, one -> pay(one, "old")).concurrency(1);
            final Rule gathered = on($.Tally.gathered, QueueSimulationTest::holdSeats);
            final Rule listened = on(
                    $.Tally.listened,
                    one -> db.upsert($.Tally, "row " + one.number(), $.Tally.hits.plus(one.number() % 3)));
            final Rule sweep = on($.Tally.sweep, _ -> visitRows());
        }
    }

    interface New {
        final class Office implements Business {
            final Rule hit = on($.Tally.hit, one -> pay(one, "new"));
            final Rule claimed =
                    on($.Tally.claimed, one -> payAndRest(one, "new")).exclusive();
            final Rule housed = on($.Tally.housed, one -> pay(one, "new")).concurrency(1);
            final Rule gathered = on($.Tally.gathered, QueueSimulationTest::holdSeats);
            final Rule listened = on(
                    $.Tally.listened,
                    one -> db.upsert($.Tally, "row " + one.number(), $.Tally.hits.plus(one.number() % 3)));
            final Rule sweep = on($.Tally.sweep, _ -> visitRows());
        }
    }

    private static Deployment deployment(String release, Map<String, Map<String, RuleModel>> kept) {
        return new Deployment(release, 1, Lineage.NONE, kept, Set.of());
    }

    // The first write precedes its record, so a run that counts as interrupted makes it in order to reach the undo.
    private static void pay(Tally.Hit hit, String code) {
        db.upsert($.Tally, code + " m" + hit.number(), $.Tally.hits.plus(1L));
        undo(() -> db.upsert($.Tally, "undone m" + hit.number(), $.Tally.hits.plus(1L)));
        db.upsert($.Tally, "total", $.Tally.hits.plus(1L));
    }

    private static void payAndRest(Tally.Hit hit, String code) {
        pay(hit, code);
        sleep(minutes(10));
    }

    private static void holdSeats(Tally.Hit hit) {
        all(List.of(1, 2), atOnce(2).timeout(hours(1)).partial().keepCompleted(), _ -> {
            db.upsert($.Tally, "seats", $.Tally.hits.plus(1L));
            undo(() -> db.update($.Tally, "seats", $.Tally.hits.plus(-1L)));
            next($.Tally.toggled, about(hit.tally()));
        });
    }

    // A page has two rows, and two pages work at a time.
    private static void visitRows() {
        each($.Tally, row -> {
            if (row.hits() == 1) {
                sleep(hours(3));
            } else if (row.hits() == 2) {
                next($.Tally.toggled, about(row.id()), hours(3));
            }
            db.update($.Tally, row.id(), $.Tally.late.plus(1L));
        });
    }

    private static final class Life {
        final MemoryStore store = new MemoryStore(OLD, Simulation.SHAPE.shards());
        final Dice dice;
        final SplittableRandom random;
        VirtualNode node;
        long number;

        Life(long seed) {
            dice = new Dice(seed);
            random = dice.random().split();
            node = new VirtualNode(
                    Simulation.SHAPE, OLD, store, Witness.Call::request, dice, Witness.NONE, Simulation.START);
        }

        void send(String verb) {
            var data = Json.of(new Tally.Hit("s" + random.nextInt(2), "", ++number));
            node.submit(Admission.admit(
                    OLD,
                    new Admission.Inbound(
                            "m" + number, Message.EVENTS, "Tally." + verb, null, node.now(), data, "", null)));
        }

        /** Sends more than the node can do in the time that it gets. */
        void flood() {
            IntStream.range(0, 24).forEach(_ -> send(QUEUES.get(random.nextInt(QUEUES.size()))));
            node.work(random.nextInt(400));
        }

        void deploy() {
            node = node.successor(NEW, store);
            node.keep("old", OLD);
        }

        void finish() {
            dice.calm();
            node.advance(hours(6));
            assertThat(store.everyRun()).allMatch(run -> run.state().ended());
        }

        long count(String tally) {
            return join(store.entity("Tally", tally))
                    .map(row -> Json.of(row.state()).path("hits").asLong())
                    .orElse(0L);
        }

        long visits() {
            return IntStream.rangeClosed(1, 15)
                    .mapToLong(row -> Json.of(join(store.entity("Tally", "row " + row))
                                    .orElseThrow()
                                    .state())
                            .path("late")
                            .asLong())
                    .sum();
        }

        long payments(RunRecord run, String code) {
            return count(code + " " + run.message());
        }

        List<RunRecord> openRuns() {
            return join(store.runs(null, null, 1_000, null)).items().reversed().stream()
                    .filter(run -> !run.state().ended())
                    .toList();
        }

        boolean hasNoTrace(RunRecord run) {
            return payments(run, "old") == 0
                    && run.attempts() == 1
                    && run.error() == null
                    && join(store.run(run.id())).orElseThrow().steps().isEmpty();
        }

        /** Returns runs that cannot have begun, if the node has nothing in memory that the store lacks: all but one of each queue. */
        List<RunRecord> notBegun() {
            var queues = new HashSet<String>();
            return openRuns().stream()
                    .filter(this::hasNoTrace)
                    .filter(run -> !queues.add(run.rule() + " " + run.subject()))
                    .toList();
        }

        /** Cancels runs oldest first, and again until each is cancelled: a crash may lose the request. */
        void cancel(List<RunRecord> runs, Operation operation) {
            for (var run : runs) {
                for (int i = 0; isOpenAndUncancelled(run); i++) {
                    assertThat(i).as("the attempts to cancel %s", run).isLessThan(200);
                    node.operate(run.id(), operation);
                    node.advance(Duration.ofSeconds(1));
                }
            }
        }

        private boolean isOpenAndUncancelled(RunRecord run) {
            var stored = join(store.run(run.id())).orElseThrow().run();
            return !stored.state().ended() && stored.operations().isEmpty();
        }

        void assertUnpaid(List<RunRecord> runs) {
            assertThat(runs)
                    .allSatisfy(run -> assertThat(payments(run, "old") + payments(run, "new"))
                            .as("the payments of %s", run)
                            .isZero());
        }
    }

    @Test
    @Simulator
    void aRunThatHadNotBegunTakesTheCodeThatIsDeployedOverIt() {
        Seeds.first(SEEDS).forEach(QueueSimulationTest::deploy);
    }

    static void deploy(long seed) {
        var life = new Life(seed);
        boolean isPaused = life.random.nextInt(3) == 0;
        life.node.setPaused(isPaused);
        life.flood();
        life.deploy();
        var notBegun = isPaused ? life.openRuns() : life.notBegun();
        life.finish();

        assertThat(notBegun)
                .allSatisfy(run -> assertThat(life.payments(run, "new"))
                        .as("the new payments of %s", run)
                        .isOne());
        assertThat(life.store.everyRun())
                .allSatisfy(run -> assertThat(life.payments(run, "old") + life.payments(run, "new"))
                        .as("the payments of %s", run)
                        .isOne());
    }

    @Test
    @Simulator
    void aRunThatHadNotBegunIsCancelledAfterARestartWithoutAnyEffect() {
        Seeds.first(SEEDS).forEach(QueueSimulationTest::cancelAfterRestart);
    }

    static void cancelAfterRestart(long seed) {
        var life = new Life(seed);
        life.flood();
        life.deploy();
        var notBegun = life.notBegun();
        life.node.setPaused(true);
        life.cancel(notBegun, Operation.UNDO);
        life.node.setPaused(false);
        life.finish();

        life.assertUnpaid(notBegun);
    }

    @Test
    @Simulator
    void noRunThatAJobHasSelectedBeginsBecauseAnotherIsCancelled() {
        Seeds.first(SEEDS).forEach(QueueSimulationTest::cancelByJob);
    }

    static void cancelByJob(long seed) {
        var life = new Life(seed);
        life.flood();
        life.deploy();
        var rule = "Office." + QUEUES.get(life.random.nextInt(QUEUES.size()));
        var notBegun =
                life.notBegun().stream().filter(run -> run.rule().equals(rule)).toList();
        life.node.setCancelling("job", new RunSelection(null, rule, null, null, null, null, null, null));
        var selected =
                life.openRuns().stream().filter(run -> run.rule().equals(rule)).toList();
        // A job may be stopped halfway, and then the other runs do their work.
        int done = life.random.nextBoolean() ? selected.size() : selected.size() / 2;
        life.cancel(selected.subList(0, done), life.random.nextBoolean() ? Operation.CANCEL : Operation.UNDO);
        life.dice.calm();
        life.node.advance(hours(5));
        life.assertUnpaid(notBegun);
        assertThat(life.openRuns())
                .as("the runs that the job holds")
                .allMatch(run -> run.rule().equals(rule));
        life.node.setCancelling("job", null);
        life.finish();

        var spared = selected.subList(done, selected.size()).stream()
                .map(RunRecord::id)
                .toList();
        life.assertUnpaid(
                notBegun.stream().filter(run -> !spared.contains(run.id())).toList());
        assertThat(life.store.everyRun())
                .filteredOn(run -> spared.contains(run.id()))
                .allMatch(run -> run.state() == RunState.COMPLETED);
    }

    @Test
    void aJobForOneSubjectHoldsNoOther() {
        var life = new Life(0);
        life.dice.calm();
        life.node.setCancelling("job", new RunSelection(null, null, null, "s0", null, null, null, null));
        life.flood();
        life.node.advance(hours(5));

        assertThat(life.openRuns()).isNotEmpty().allMatch(run -> run.subject().equals("s0"));
        assertThat(life.store.everyRun())
                .filteredOn(run -> run.subject().equals("s0"))
                .allMatch(life::hasNoTrace);
    }

    @Test
    void aSleepingRunThatAJobHasSelectedSleepsOnUntilTheJobHasEnded() {
        var life = new Life(0);
        life.dice.calm();
        life.send("claimed");
        life.node.advance(minutes(1));
        life.node.setCancelling("job", new RunSelection(RunState.SLEEPING, null, null, null, null, null, null, null));
        life.node.advance(hours(1));
        assertThat(life.openRuns()).map(RunRecord::state).containsExactly(RunState.SLEEPING);

        life.node.setCancelling("job", null);
        life.finish();
    }

    @Test
    @Simulator
    void theRowsOfAnEachThatWaitHoldUpNoOthers() {
        Seeds.first(SEEDS).forEach(QueueSimulationTest::visit);
    }

    static void visit(long seed) {
        var life = new Life(seed);
        IntStream.range(0, 15).forEach(_ -> life.send("listened"));
        life.node.advance(minutes(30));
        life.send("sweep");
        life.node.work(life.random.nextInt(300));
        life.node.crash();
        life.node.advance(minutes(30));
        life.dice.calm();
        life.node.advance(hours(1));

        assertThat(life.visits()).as("the visits while the others wait").isEqualTo(5);
        life.finish();
        assertThat(life.visits()).isEqualTo(15);
    }

    @Test
    @Simulator
    void aBranchThatIsStoppedIsCompensatedThroughAnyCrash() {
        Seeds.first(SEEDS).forEach(QueueSimulationTest::stopBranches);
    }

    static void stopBranches(long seed) {
        var life = new Life(seed);
        IntStream.range(0, 3).forEach(_ -> life.send("gathered"));
        life.node.advance(Duration.ofMinutes(59));
        while (life.node.fireTimers(Simulation.START.plus(hours(1)).plusSeconds(1))) {
            for (int i = 0; i < 3; i++) {
                life.node.work(life.random.nextInt(40));
                life.node.crash();
            }
            life.node.awaitIdle();
        }
        life.finish();

        assertThat(life.count("seats")).isZero();
    }
}
