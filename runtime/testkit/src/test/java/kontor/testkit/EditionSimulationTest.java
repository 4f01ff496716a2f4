package kontor.testkit;

import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Json;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.words.Event;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@link Mailboxes} under faults: subjects keep their order, rules that ask each other end, and no update is lost. */
@Tag("slow")
class EditionSimulationTest {
    static final int SEEDS = 120;

    private static final long START = 1_000;
    private static final List<String> SUBJECTS = List.of("t0", "t1", "t2");
    private static final List<Event<Tally.Hit>> VERBS = List.of(
            $.Tally.hit,
            $.Tally.echoed,
            $.Tally.attempted,
            $.Tally.wondered,
            $.Tally.wondered,
            $.Tally.dozed,
            $.Tally.gathered,
            $.Tally.listened,
            $.Tally.claimed,
            $.Tally.claimed,
            $.Tally.raced);

    private static final Model FIRST = RehearsalModel.model(List.of(Mailboxes.First.Office.class));
    private static final Model SECOND = RehearsalModel.model(List.of(Mailboxes.Second.Office.class));

    @Test
    @Simulator
    void subjectsKeepTheirOrderAndNoUpdateIsLostWhateverHappens() {
        Seeds.first(SEEDS).forEach(EditionSimulationTest::simulate);
    }

    @Test
    @Simulator
    void rulesThatAskEachOtherEndWithoutATimeout() {
        Seeds.first(SEEDS / 2).forEach(EditionSimulationTest::rush);
    }

    @Test
    @Simulator
    void aBusinessChangesItsEditionUnderOpenRuns() {
        Seeds.first(SEEDS / 2).forEach(seed -> {
            var life = new Life(seed, seed % 2 == 0 ? FIRST : SECOND, true);
            life.live(true);
            life.deploy(seed % 2 == 0 ? SECOND : FIRST);
            life.live(true);
            life.end();

            life.checkExplicitWrites();
        });
    }

    static void simulate(long seed) {
        var life = new Life(seed, SECOND, true);
        life.live(true);
        life.end();

        life.checkAll();
    }

    static void rush(long seed) {
        var life = new Life(seed, SECOND, false);
        life.live(false);
        life.node.awaitIdle();

        life.checkCompletedOr(run -> run.state() == RunState.SLEEPING
                || (run.state() == RunState.WAITING && run.rule().equals("Office.listening")));
        life.end();
        life.checkAll();
    }

    private static final class Life implements Outside {
        final Dice dice;
        final SplittableRandom random;
        final MemoryStore store;
        final boolean hasFaults;
        final Set<String> cancelled = new HashSet<>();
        Model model;
        VirtualNode node;
        long number;

        Life(long seed, Model code, boolean hasFaults) {
            this.hasFaults = hasFaults;
            dice = new Dice(seed);
            random = dice.random().split();
            model = code.in(new Deployment("old", 1, Lineage.NONE, Map.of(), Set.of()));
            var opening = new Playthrough(model, new OutsideWorld(Map.of(), Map.of()), Chance.NONE, Simulation.START);
            opening.play(Stream.concat(
                            SUBJECTS.stream().map(id -> new Slot(id, START)),
                            Stream.of("safe", "plain0", "plain1").map(id -> new Slot(id, 0)))
                    .<StoryEvent>map(slot -> new StoryEvent.Given($.Slot, slot))
                    .toList());
            store = opening.store();

            node = new VirtualNode(
                    VirtualNode.Shape.STANDARD,
                    model,
                    store,
                    this,
                    hasFaults ? dice : Chance.NONE,
                    Witness.NONE,
                    Simulation.START);
        }

        @Override
        public JsonNode call(Witness.Call call) {
            return call.request();
        }

        @Override
        public OwnCode.Ending execute(Witness.Call call, OwnCode code) {
            if (!hasFaults || dice.calmly() || random.nextInt(3) > 0) {
                return code.execute();
            }
            return code.executeInstead(() -> {
                throw new IOException("the partner is down");
            });
        }

        void live(boolean isOperated) {
            for (int left = 15 + random.nextInt(35); left > 0; left--) {
                switch (isOperated ? random.nextInt(20) : 3) {
                    case 0 -> node.advance(Duration.ofSeconds(random.nextInt(40)));
                    case 1 -> pause(random.nextBoolean());
                    case 2 -> cancel();
                    default -> submit();
                }
                node.work(random.nextInt(40));
            }
        }

        private void submit() {
            var verb = VERBS.get(random.nextInt(VERBS.size()));
            int subject = random.nextInt(3);
            var hit =
                    new Tally.Hit(SUBJECTS.get(subject), SUBJECTS.get((subject + 1 + random.nextInt(2)) % 3), ++number);
            node.submit(Admission.admit(
                    model,
                    new Admission.Inbound(
                            "m" + number, Message.EVENTS, verb.name(), null, node.now(), Json.of(hit), "", null)));
        }

        private void pause(boolean some) {
            model.rules().stream()
                    .map(RuleModel::name)
                    .collect(Collectors.partitioningBy(_ -> some && random.nextInt(3) == 0))
                    .forEach((isPaused, rules) -> node.setPaused(rules, isPaused, null));
        }

        // The rules that count are left alone, so that their sums are known.
        private void cancel() {
            var open = runs().stream()
                    .filter(run -> !run.state().ended() && run.rule().matches("Office.(plain|calling|limited|asking)"))
                    .toList();
            if (!open.isEmpty()) {
                var run = open.get(random.nextInt(open.size()));
                cancelled.add(run.message());
                node.operate(run.id(), Operation.CANCEL);
            }
        }

        void deploy(Model code) {
            var old = model;
            model = code.in(new Deployment("new", 2, Lineage.NONE, Map.of("old", old.rulesOf("Office")), Set.of()));
            node = node.successor(model, store);
            node.keep("old", old);
        }

        void end() {
            dice.calm();
            pause(false);
            node.advance(Duration.ofHours(3));

            checkCompletedOr(run -> run.state() == RunState.CANCELLED);
            assertThat(node.unfinished())
                    .as("envelopes, runs and reservations in memory")
                    .isZero();
            assertThat(FlowPermitsTest.rowsOf(store, VirtualNode.Shape.STANDARD.shards()))
                    .as("rows that are left")
                    .isEmpty();
        }

        List<RunRecord> runs() {
            return store.everyRun();
        }

        void checkCompletedOr(Predicate<RunRecord> isExcused) {
            assertThat(runs())
                    .filteredOn(run -> run.state() != RunState.COMPLETED && !isExcused.test(run))
                    .map(run -> run.rule() + " of " + run.message() + " about " + run.subject() + " is " + run.phase()
                            + " " + run.error())
                    .isEmpty();
        }

        private long runsOf(String... rules) {
            return runs().stream()
                    .filter(run -> run.row() == null && List.of(rules).contains(run.rule()))
                    .count();
        }

        private long slot(String id) {
            return join(store.entity("Slot", id))
                    .orElseThrow()
                    .state()
                    .path("number")
                    .asLong();
        }

        void checkExplicitWrites() {
            assertThat(slot("safe"))
                    .as("the writes of modify and of transactions")
                    .isEqualTo(runsOf("Office.dozing", "Office.halving", "Office.gathering", "Office.listening"));
            assertThat(SUBJECTS.stream().mapToLong(this::slot).sum())
                    .as("all money")
                    .isEqualTo(3 * START);
        }

        void checkAll() {
            checkExplicitWrites();
            assertThat(slot("plain0") + slot("plain1"))
                    .as("the values that were read and written back")
                    .isEqualTo(runsOf("Office.counting"));
            for (var subject : SUBJECTS) {
                var filed = join(store.entity("Tally", subject)).stream()
                        .flatMap(row -> row.state().path("seen").valueStream())
                        .map(seen -> "m" + seen.asLong())
                        .filter(id -> !cancelled.contains(id));
                var accepted = store.everyMessage().stream()
                        .filter(message -> message.source().equals(Message.EVENTS)
                                && message.subject().equals(subject))
                        .filter(message ->
                                !message.type().equals($.Tally.claimed.name()) && !cancelled.contains(message.id()))
                        .map(Message::id);
                assertThat(filed).as("the order of %s", subject).containsExactlyElementsOf(accepted.toList());
            }
        }
    }
}
