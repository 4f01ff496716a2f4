package kontor.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.sdk.KontorException;
import kontor.sdk.words.Index;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;

/**
 * Plays {@code released/story.txt} with the built-in rules of the release on its class path, and prints each run with its steps. It uses
 * only what the first release had.
 */
final class Recorder {
    private final Model model = ModelBuilder.build(
            ServiceLoader.load(Index.class).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList(),
            List.of(BuiltIn.class),
            _ -> "earlier");

    private final MemoryStore store = new MemoryStore(model, VirtualNode.Shape.STANDARD.shards());
    private final Map<String, JsonNode> answers = new HashMap<>();
    private final VirtualNode node = new VirtualNode(
            VirtualNode.Shape.STANDARD,
            model,
            store,
            this::answer,
            Chance.NONE,
            Witness.NONE,
            Instant.parse("2026-11-02T09:00:00Z"));
    private int sent;

    /** Takes the story from the standard input. */
    static void main() {
        var recorder = new Recorder();
        for (var line = IO.readln(); line != null; line = IO.readln()) {
            if (!line.isBlank() && !line.startsWith("#")) {
                recorder.play(line.split(" +", 3));
            }
        }
        recorder.print();
        System.exit(0);
    }

    private JsonNode answer(Witness.Call call) {
        var answer = answers.get(call.connector() + "." + call.operation());
        if (answer == null || answer.has("refusal")) {
            throw new KontorException(
                    answer == null ? "KON-4002" : answer.get("refusal").asText(), "as the story says");
        }
        return answer;
    }

    private void play(String[] words) {
        switch (words[0]) {
            case "answer" -> answers.put(words[1], Json.parse(words[2]));
            case "after" -> node.advance(Duration.parse(words[1]));
            case "edit" -> edit(words[1].split("/", 2), Json.parse(words[2]));
            default -> send(words[1], Json.parse(words[2]));
        }
        node.awaitIdle();
    }

    private void edit(String[] row, JsonNode changes) {
        var asked = new HttpWrite.Asked("m" + sent++, node.now(), null, null);
        node.submit(HttpWrite.update(Objects.requireNonNull(model.noun(row[0])), row[1], changes, asked));
    }

    private void send(String verb, JsonNode data) {
        try {
            node.submit(Admission.admit(
                    model,
                    new Admission.Inbound("m" + sent++, Message.EVENTS, verb, null, node.now(), data, "", null)));
        } catch (KontorException e) {
            System.err.println("This release skips " + verb + ": " + e.getMessage());
        }
    }

    private void print() {
        for (var run : store.runs(null, null, 1_000, null)
                .toCompletableFuture()
                .join()
                .items()
                .reversed()) {
            var whole = store.parked(run.id()).toCompletableFuture().join().orElseThrow();
            if (run.rule().startsWith("BuiltIn.")) {
                IO.println(Json.text(Wire.tree(whole)));
            }
        }
    }
}
