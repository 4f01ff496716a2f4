package kontor.node.simulation.lives;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.backend.CleanUp;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunRecord;
import kontor.node.release.Deployments;
import kontor.node.simulation.Records;
import kontor.node.simulation.lives.Program.Place;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;

/** A virtual node with its store, as customers and an operator use it. */
final class Office {
    /** A deployment reads the real clock. No result depends on the date of the test if every run begins after it. */
    static final Instant START = Instant.parse("2100-01-04T09:00:00Z");

    static final VirtualNode.Shape SHAPE = new VirtualNode.Shape(2, 2, 2, Duration.ofDays(200));

    private final Store store;
    private Model model;
    private VirtualNode node;
    private int messages;

    Office(Store store, Model model, Outside outside) {
        this.store = store;
        this.model = model;
        this.node = new VirtualNode(SHAPE, model, store, outside, Chance.NONE, Witness.NONE, START);
    }

    VirtualNode node() {
        return node;
    }

    Model model() {
        return model;
    }

    /** Restarts the node with a release that has been deployed to its store. */
    void restart(Deployments deployments) {
        model = deployments.live().get();
        node = node.successor(model, store);
        model.deployment().kept().keySet().forEach(id -> node.keep(id, deployments.load(id, model)));
    }

    /** Returns the number of deleted messages. */
    long prune(Duration retention) {
        return new CleanUp(store, this::model, Thread::startVirtualThread)
                .run(node.now().minus(retention));
    }

    List<RunRecord> runs() {
        return Records.runs(store);
    }

    JsonNode row(String noun, String id) {
        return Json.of(await(store.entity(noun, id)).orElseThrow().state());
    }

    /** Sends an input with those of its values for which a program has fields. */
    void send(Life life, Life.Input input, Program program) {
        var noun = Objects.requireNonNull(model.noun(program.noun()));
        var asked = new HttpWrite.Asked("m" + messages++, node.now(), null, null);
        switch (input.act()) {
            case OPEN -> {
                submit(HttpWrite.create(
                        noun,
                        life.id(),
                        data(Place.ROW, input, program).put("size", life.size()).put("payments", 0),
                        asked));
                if (program.place() == Place.PAYLOAD) {
                    publish(life, "opened", data(Place.PAYLOAD, input, program).put("size", life.size()));
                }
            }
            case UPDATE -> submit(HttpWrite.update(noun, life.id(), data(Place.ROW, input, program), asked));
            case PAY -> {
                submit(HttpWrite.update(noun, life.id(), Json.object().put("payments", 1), asked));
                publish(life, "paid", data(Place.AWAITED_EVENT, input, program));
            }
        }
    }

    private static ObjectNode data(Place place, Life.Input input, Program program) {
        var data = Json.object();
        if (place == program.place()) {
            data.putObject("part").put("label", "part");
            input.values().forEach((number, value) -> program.field(number).ifPresent(field -> field.put(data, value)));
        }
        return data;
    }

    private void publish(Life life, String verb, ObjectNode data) {
        var type = life.product().noun() + "." + verb;
        submit(Admission.admit(
                model,
                new Admission.Inbound(
                        "m" + messages++,
                        Message.EVENTS,
                        type,
                        null,
                        node.now(),
                        data.put("id", life.id()),
                        "",
                        null)));
    }

    // One at a time, so that no race makes two performances differ.
    private void submit(Message message) {
        node.submit(message);
        node.advance(Duration.ofMillis(1));
    }
}
