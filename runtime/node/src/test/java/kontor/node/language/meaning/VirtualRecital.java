package kontor.node.language.meaning;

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
import kontor.kernel.run.RunRecord;
import kontor.node.Businesses;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.Business;
import kontor.sdk.words.Event;
import kontor.testkit.Rehearsal;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.simulation.Dice;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;

/** A business on a virtual node with seeded faults. */
final class VirtualRecital {
    static final String ID = "r";

    private static final VirtualNode.Shape SHAPE = new VirtualNode.Shape(3, 2, 2, Duration.ofDays(30));

    /** Reading the class files takes longer than a program. */
    private static final Map<Class<?>, Model> MODELS = new ConcurrentHashMap<>();

    final Dice dice;
    final VirtualNode node;
    private final Model model;
    private final MemoryStore store;

    VirtualRecital(Class<? extends Business> business, long seed) {
        this(business, seed, Witness.Call::request);
    }

    VirtualRecital(Class<? extends Business> business, long seed, Outside outside) {
        model = MODELS.computeIfAbsent(
                business, _ -> Businesses.of(List.of(business)).code().model().withoutReconciliation());
        store = new MemoryStore(model, SHAPE.shards());
        dice = new Dice(seed);
        node = new VirtualNode(SHAPE, model, store, outside, dice, Witness.NONE, Rehearsal.START);
    }

    /** Returns when the message is accepted, so that the next one comes after it. */
    void submit(Event<?> verb, int number, Object payload) {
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

    List<String> lines() {
        return linesOf(store, ID);
    }

    List<RunRecord> runs() {
        return store.everyRun();
    }

    static List<String> linesOf(Store store, String id) {
        var row = store.entity($.Recital.name(), id).toCompletableFuture().join();
        return row.map(state -> Json.as(state.state(), Recital.class).lines()).orElse(List.of());
    }
}
