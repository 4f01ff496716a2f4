package kontor.testkit;

import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Verb;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Point;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.virtual.DefaultAnswers;

/** A node with an operator, and a partner that can be down, refuses what is "bad", and takes each idempotency key once. */
final class FlowStage {
    private static final VirtualNode.Shape SHAPE = VirtualNode.Shape.STANDARD;
    private static final Map<Class<?>, Model> MODELS = new ConcurrentHashMap<>();

    /** The requests that the partner has accepted, in order. */
    final List<String> accepted = new ArrayList<>();

    final Store store;

    /** The partner answers 503 to requests that contain this; null while it is up. */
    String downFor;

    /** Answers the calls of the connector {@code bank}. */
    Function<Witness.Call, JsonNode> bank = _ -> Json.of("ok");

    /** Whether shards lose what they send each other, until they repeat it. */
    boolean losesEnvelopes;

    private final Set<String> keys = new HashSet<>();
    private final Map<String, String> steps = new HashMap<>();
    private final Model model;
    private final VirtualNode node;

    private FlowStage(Model model, CrashAt chance) {
        this.model = model;
        store = new MemoryStore(model, SHAPE.shards());
        node = new VirtualNode(SHAPE, model, store, this::partner, new Faults(chance), Witness.NONE, Rehearsal.START);
        node.awaitIdle();
    }

    private final class Faults implements Chance {
        private final CrashAt crash;

        Faults(CrashAt crash) {
            this.crash = crash;
        }

        @Override
        public Fate fate(Point point) {
            return crash.fate(point);
        }

        @Override
        public Passage passage() {
            return losesEnvelopes ? Passage.IS_LOST : Passage.ARRIVES;
        }
    }

    /** Plays a story without a crash, and once more for each point at which the node can die. No permit may be left. */
    static void withCrashAtEveryStep(Class<? extends Business> business, Consumer<FlowStage> story) {
        var model = modelOf(business);
        var points = CrashAt.never();
        new FlowStage(model, points).play(story);
        for (int point : points.distinctPoints()) {
            var crash = CrashAt.point(point);
            try {
                new FlowStage(model, crash).play(story);
            } catch (AssertionError e) {
                throw new AssertionError("after a crash at " + crash.point() + ": " + e.getMessage(), e);
            }
        }
    }

    static void withoutCrash(Class<? extends Business> business, Consumer<FlowStage> story) {
        new FlowStage(modelOf(business), CrashAt.never()).play(story);
    }

    private static Model modelOf(Class<? extends Business> business) {
        return MODELS.computeIfAbsent(business, _ -> RehearsalModel.model(List.of(business)));
    }

    private void play(Consumer<FlowStage> story) {
        story.accept(this);
        after(Duration.ofHours(2));
        assertThat(FlowPermitsTest.rowsOf(store, SHAPE.shards())).isEmpty();
    }

    /** Calls the partner, from a rule. */
    static void tell(Object request) {
        Run.current().call("partner", "tell", request.toString(), String.class);
    }

    private JsonNode partner(Witness.Call call) throws IOException {
        if (call.connector().equals("email")) {
            return new DefaultAnswers().to(call, Rehearsal.START);
        }
        if (call.connector().equals("bank")) {
            return bank.apply(call);
        }
        // A connector that spends money goes by its attempt, which must be as stable as the key.
        var step = CallAttempt.CURRENT.get().doubt().step();
        assertThat(steps.computeIfAbsent(call.key(), _ -> step)).isEqualTo(step);
        var request = call.request().asText();
        if (downFor != null && request.contains(downFor)) {
            throw new IOException("503");
        }
        if (request.contains("bad")) {
            throw new KontorException("KON-4120", "422");
        }
        if (keys.add(call.key())) {
            accepted.add(request);
        }
        return Json.of("ok");
    }

    /** Sends a message, again if a crash has lost it. */
    <P> void send(String id, Verb<P> verb, P payload) {
        while (join(store.message(id)).isEmpty()) {
            submit(id, verb, payload);
            node.awaitIdle();
        }
    }

    /** Sends a message, and lets nothing happen yet. */
    <P> void submit(String id, Verb<P> verb, P payload) {
        node.submit(Admission.admit(
                model,
                new Admission.Inbound(id, Message.EVENTS, verb.name(), null, node.now(), Json.of(payload), "", null)));
    }

    /** Operates the run of a message, again if a crash has lost the operation. */
    void operate(String message, Operation operation) {
        int before = run(message).operations().size();
        while (run(message).operations().size() == before) {
            var operated = node.operate(run(message).id(), operation);
            node.awaitIdle();
            assertThat(operated.refused()).isNull();
        }
    }

    /** Retries the run of a message with a confirmation, again if a crash has lost that. */
    void retry(String message, Gateway.Effects effects) {
        int before = run(message).operations().size();
        while (run(message).operations().size() == before) {
            var operated = node.operate(
                    run(message).id(), new OperationRecord(Operation.RETRY, null, node.now()).confirming(effects));
            node.awaitIdle();
            assertThat(operated.refused()).isNull();
        }
    }

    /** Operates the run of a message, and lets nothing happen yet. */
    void begin(String message, Operation operation) {
        node.operate(run(message).id(), operation);
    }

    /** Lets this many things happen. */
    void work(int steps) {
        node.work(steps);
    }

    void crash() {
        node.crash();
    }

    /** Cancels the stored runs of a rule, and returns whether one was still open. */
    boolean cancelAll(String rule) {
        var operated = join(store.runs(null, rule, 100, null)).items().stream()
                .map(run -> node.operate(run.id(), Operation.CANCEL))
                .toList();
        node.awaitIdle();
        return operated.stream().anyMatch(one -> one.refused() == null);
    }

    void forget(String guest) {
        assertThat(join(store.forget("Guest", guest))).isInstanceOf(Outcome.Done.class);
    }

    void after(Duration duration) {
        node.advance(duration);
    }

    /** Moves the time to the next timer within a duration, and lets nothing happen yet. */
    void beginAfter(Duration duration) {
        node.fireTimers(node.now().plus(duration));
    }

    RunRecord run(String message) {
        var id = join(store.message(message)).orElseThrow().runs().getFirst().id();
        return join(store.run(id)).orElseThrow().run();
    }

    List<RunState> states(String... messages) {
        return Stream.of(messages).map(message -> run(message).state()).toList();
    }
}
