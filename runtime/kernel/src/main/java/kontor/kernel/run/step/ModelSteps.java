package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Problem;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shapes;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.run.replay.Values;
import kontor.sdk.Embedding;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The verbs of {@code ai} as steps of the connector {@code ai}. */
public final class ModelSteps {
    private static final String CONNECTOR = "ai";
    // No model's vectors have this length, so no search finds an entity with this one.
    private static final Outcome EMPTY_EMBEDDING =
            new Done(Json.object().set("embedding", Json.list().add(0)));

    private final RunHost host;
    private final Steps steps;

    public ModelSteps(RunHost host, Steps steps) {
        this.host = host;
        this.steps = steps;
    }

    /** A model's answer as a value, or the problems that it has. */
    public record Validation<T>(@Nullable T value, List<Problem> problems) {}

    public <T> T generate(String prompt, List<StoredFile> files, Class<T> type, @Nullable String model, int maxTokens) {
        var request = Json.object().put("prompt", prompt);
        request.set("schema", type == String.class ? Json.of(null) : JsonSchema.of(shape(type)));
        request.put("model", model).put("maxTokens", maxTokens);
        if (!files.isEmpty()) {
            request.set("files", Json.of(files));
        }
        var first = answer(request, UnaryOperator.identity());
        var validation = validate(first, type);
        return validation.value() != null ? validation.value() : repair(request, first, validation.problems(), type);
    }

    // A second answer that does not fit is recorded as refused, so that a retry of the run calls the model again.
    private <T> T repair(ObjectNode request, JsonNode answer, List<Problem> problems, Class<T> type) {
        var again = request.deepCopy();
        again.putObject("repair").<ObjectNode>set("answer", answer.get("value")).set("problems", Json.of(problems));
        var second = answer(again, outcome -> outcome instanceof Done(var value) ? fitting(value, type) : outcome);
        var value = validate(second, type).value();
        if (value == null) {
            throw new IllegalStateException("an answer that did not fit was not refused");
        }
        return value;
    }

    private JsonNode answer(ObjectNode request, UnaryOperator<Outcome> check) {
        return Values.done(steps.call(CONNECTOR, "generate", request, JsonNode.class, check));
    }

    private static Outcome fitting(JsonNode answer, Class<?> type) {
        var validation = validate(answer, type);
        if (validation.value() != null) {
            return new Done(answer);
        }
        var wrong = listed(validation.problems());
        return new Refused(
                Code.MODEL_ANSWER_MISFIT,
                "the model " + answer.path("model").asText("(unnamed)") + " twice gave an answer that does not fit "
                        + type.getSimpleName() + ": " + wrong + "; ask more clearly, allow more tokens, or use another"
                        + " model");
    }

    public static String listed(List<Problem> problems) {
        return problems.stream()
                .map(problem -> (problem.pointer().isEmpty() ? "" : problem.pointer() + ": ") + problem.detail())
                .collect(Collectors.joining("; "));
    }

    public static <T> Validation<T> validate(JsonNode answer, Class<T> type) {
        var given = answer.get("value");
        var fit = Fit.typed(given == null ? Json.of(null) : given, shape(type), "");
        if (!fit.fits()) {
            return new Validation<>(null, fit.problems());
        }
        try {
            return new Validation<>(Values.of(fit.value(), type), List.of());
        } catch (KontorException e) {
            // The record's own constructor rejected the value.
            return new Validation<>(null, List.of(new Problem("", String.valueOf(e.getMessage()))));
        }
    }

    private static Shape shape(Class<?> type) {
        if (type == String.class) {
            return new Shape.Text();
        }
        if (!type.isRecord()) {
            throw new KontorException(
                    Code.VALUE_MISFIT,
                    "ai.generate was asked for " + type.getSimpleName() + "; it generates only records and texts");
        }
        return Shapes.struct(type);
    }

    // --- embeddings

    public Embedding embed(String text) {
        var answer = steps.call(CONNECTOR, "embed", Json.object().put("text", text), JsonNode.class);
        return embedding(Values.done(answer));
    }

    private static Embedding embedding(JsonNode answer) {
        if (!answer.path("embedding").isArray() || answer.get("embedding").isEmpty()) {
            throw new KontorException(
                    Code.MODEL_ANSWER_MISFIT, "the connector ai returned no embedding: " + Json.text(answer));
        }
        return Values.of(Json.object().set("values", answer.get("embedding")), Embedding.class);
    }

    static float[] vector(Embedding embedding) {
        var vector = new float[embedding.values().size()];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = embedding.values().get(i);
        }
        return vector;
    }

    /**
     * Stores the embedding of an entity's current searchable text. This is one step, and the vector is not recorded,
     * because repeating the step has the same result.
     */
    public JsonNode storeEmbedding(NounModel noun, String id) {
        return Values.done(steps.effect(
                StepKind.EMBED, noun.name() + "/" + id, Json.of(null), (step, _) -> embedAndStore(noun, id, step)));
    }

    private Outcome embedAndStore(NounModel noun, String id, int step) {
        var entity =
                StoreRefusal.await(host, host.store().entity(noun.name(), id)).orElse(EntityState.NONE);
        if (!entity.exists()) {
            return new Done(Json.object().put("version", entity.version()).put("numbers", 0));
        }
        var text = Meaning.text(noun, entity.state());
        var answer = text.isEmpty()
                ? EMPTY_EMBEDDING
                : steps.called(step, CONNECTOR, "embed", Json.object().put("text", text));
        return switch (answer) {
            case Done(var value) -> {
                var vector = vector(embedding(value));
                StoreRefusal.await(host, host.store().embed(noun.name(), id, entity.version(), vector));
                yield new Done(Json.object()
                        .put("version", entity.version())
                        .put("numbers", text.isEmpty() ? 0 : vector.length));
            }
            case Refused refused -> refused;
        };
    }
}
