package kontor.node.language.meaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.node.Businesses;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.Business;
import kontor.sdk.words.Event;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.Rehearsal;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drawn programs do what the {@link Interpreter} allows. An even seed has edition 2. */
@Tag("slow")
class DrawnProgramsTest {
    static final int SEEDS = 300;

    private static final String ID = "r";
    private static final VirtualNode.Shape SHAPE = new VirtualNode.Shape(3, 2, 2, Duration.ofDays(30));

    /** Reading the class files takes longer than a program. */
    private static final Map<Class<?>, Model> MODELS = new ConcurrentHashMap<>();

    @Test
    @Simulator
    void inARehearsal() {
        Seeds.first(SEEDS, 2526).forEach(DrawnProgramsTest::rehearse);
    }

    @Test
    @Simulator
    void underFaults() {
        Seeds.first(SEEDS, 1365076428, 1002589978).forEach(seed -> simulate(seed, false));
    }

    @Test
    @Simulator
    void withChoicesInARehearsal() {
        Seeds.first(SEEDS / 2).forEach(DrawnProgramsTest::rehearseChoices);
    }

    @Test
    @Simulator
    void withChoicesUnderFaults() {
        Seeds.first(SEEDS / 2).forEach(seed -> simulate(seed, true));
    }

    static Class<? extends Business> business(long seed) {
        return seed % 2 == 0 ? Performer.SecondEdition.class : Performer.FirstEdition.class;
    }

    static Event<Recital.Cue> verb(Story.Arrival event) {
        return event.isCue() ? $.Recital.cued : $.Recital.prompted;
    }

    static void rehearse(long seed) {
        rehearse(seed, false);
    }

    static void rehearseChoices(long seed) {
        rehearse(seed, true);
    }

    private static void rehearse(long seed, boolean hasChoices) {
        var story = Story.of(seed, true, hasChoices);
        var rehearsal = Rehearsal.rehearse(business(seed));
        story.before().forEach(event -> rehearsal.when(verb(event), new Recital.Cue(ID, event.number())));
        rehearsal.when($.Recital.begun, new Recital.Begun(ID, seed, true, hasChoices));
        for (var event : story.events()) {
            rehearsal
                    .until(Rehearsal.START.plus(Duration.ofDays(event.day())))
                    .when(verb(event), new Recital.Cue(ID, event.number()));
            if (event.equals(story.halt())) {
                rehearsal.when($.Recital.halted, new Recital.Halted(ID));
            }
        }
        rehearsal
                .after(Duration.ofDays(Story.LAST_DAY))
                .then(world -> judge(
                        story,
                        seed,
                        false,
                        world.find($.Recital, ID).map(Recital::lines).orElse(List.of())));
    }

    private static void simulate(long seed, boolean hasChoices) {
        var story = Story.of(seed, true, hasChoices);
        var model = MODELS.computeIfAbsent(
                business(seed),
                _ -> Businesses.of(List.of(business(seed))).code().model().withoutReconciliation());
        var store = new MemoryStore(model, SHAPE.shards());
        var dice = new Dice(seed);
        var node = new VirtualNode(SHAPE, model, store, Witness.Call::request, dice, Witness.NONE, Rehearsal.START);
        story.before()
                .forEach(
                        event -> submit(node, model, verb(event), event.number(), new Recital.Cue(ID, event.number())));
        submit(node, model, $.Recital.begun, 0, new Recital.Begun(ID, seed, true, hasChoices));
        for (var event : story.events()) {
            node.advanceTo(Rehearsal.START.plus(Duration.ofDays(event.day())));
            node.work(dice.random().nextInt(40));
            submit(node, model, verb(event), event.number(), new Recital.Cue(ID, event.number()));
            if (event.equals(story.halt())) {
                submit(node, model, $.Recital.halted, -1, new Recital.Halted(ID));
            }
        }
        node.advance(Duration.ofDays(Story.LAST_DAY));
        judge(story, seed, true, lines(store, ID));
    }

    static List<String> lines(Store store, String id) {
        var row = store.entity($.Recital.name(), id).toCompletableFuture().join();
        return row.map(state -> Json.as(state.state(), Recital.class).lines()).orElse(List.of());
    }

    /** Returns when the message is accepted, so that the next one comes after it. */
    private static void submit(VirtualNode node, Model model, Event<?> verb, int number, Object payload) {
        var inbound = new Admission.Inbound(
                "m" + number, Message.EVENTS, verb.name(), null, node.now(), Json.of(payload), "", null);
        var submission = node.submit(Admission.admit(model, inbound));
        while (submission.result() == null) {
            if (node.isIdle()) {
                node.fireTimers(Instant.MAX);
            }
            node.work(1);
        }
    }

    static void judge(Story story, long seed, boolean hasCrashes, List<String> lines) {
        var interpreter = new Interpreter(story, seed % 2 == 0, hasCrashes, lines);
        assertThat(interpreter.allows())
                .withFailMessage(() -> "only the first " + interpreter.explained() + " lines of seed " + seed
                        + " are allowed, or later ones are missing: " + lines + "\n" + story)
                .isTrue();
    }
}
