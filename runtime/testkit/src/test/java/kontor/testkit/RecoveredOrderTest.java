package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A subject keeps its order through a restart, also while a run waits for branches or an event is about to wake one. */
@Tag("slow")
class RecoveredOrderTest {
    @KontorEdition(2)
    static final class Office implements Business {
        final Rule plain = on($.Tally.hit, RecoveredOrderTest::file);

        final Rule waiting = on($.Tally.listened, hit -> {
            while (true) {
                file(next($.Tally.echoed, about(hit.tally())));
            }
        });

        final Rule fetching = on($.Tally.gathered, hit -> {
            all(List.of(1, 2), Integer.class, item -> step("fetch", Integer.class, _ -> item));
            file(hit);
        });
    }

    private static final Model MODEL = RehearsalModel.model(List.of(Office.class));
    private static final List<Event<Hit>> VERBS = List.of($.Tally.hit, $.Tally.echoed, $.Tally.gathered);

    private static void file(Hit hit) {
        db.upsert($.Tally, hit.tally(), $.Tally.seen.append(hit.number()));
    }

    @Test
    @Simulator
    void messagesTakeEffectInTheirOrderWhereverTheNodeDies() {
        Seeds.first(150).forEach(RecoveredOrderTest::simulate);
    }

    private static void simulate(long seed) {
        var random = new SplittableRandom(seed);
        var store = new MemoryStore(MODEL, VirtualNode.Shape.STANDARD.shards());
        var node = new VirtualNode(
                VirtualNode.Shape.STANDARD,
                MODEL,
                store,
                Witness.Call::request,
                Chance.NONE,
                Witness.NONE,
                Simulation.START);
        submit(node, $.Tally.listened, 0);
        int count = 3 + random.nextInt(10);
        for (int number = 1; number <= count; number++) {
            submit(node, VERBS.get(random.nextInt(VERBS.size())), number);
            if (random.nextInt(4) == 0) {
                node.setPaused("Office.plain", random.nextBoolean(), null);
            }
            node.work(random.nextInt(30));
            if (random.nextBoolean()) {
                node.crash();
            }
        }
        node.setPaused("Office.plain", false, null);
        for (int crashes = random.nextInt(10); crashes > 0; crashes--) {
            node.work(random.nextInt(80));
            node.crash();
        }
        node.advance(Duration.ofMinutes(5));

        var accepted = store.everyMessage().stream()
                .filter(message -> message.source().equals(Message.EVENTS))
                .map(message -> message.data().path("number").asLong())
                .toList();
        var filed = store.entity("Tally", "t").toCompletableFuture().join().stream()
                .flatMap(row -> row.state().path("seen").valueStream())
                .map(JsonNode::asLong);
        assertThat(filed).containsExactlyElementsOf(accepted.subList(1, accepted.size()));
        assertThat(FlowPermitsTest.rowsOf(store, VirtualNode.Shape.STANDARD.shards()))
                .isEmpty();
    }

    private static void submit(VirtualNode node, Event<Hit> verb, int number) {
        node.submit(Admission.admit(
                MODEL,
                new Admission.Inbound(
                        "m" + number,
                        Message.EVENTS,
                        verb.name(),
                        null,
                        node.now(),
                        Json.of(new Hit("t", "", number)),
                        "",
                        null)));
        if (number == 0) {
            node.awaitIdle();
        }
    }
}
