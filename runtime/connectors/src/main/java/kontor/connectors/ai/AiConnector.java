package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.connectors.ai.AiSettings.Offline;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.Names;
import kontor.kernel.model.Json;
import kontor.kernel.model.SchemaFiller;
import kontor.kernel.model.SimulatedTurns;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Embedder;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Language models and embeddings. Nothing is loaded or connected before the first call. Prompts and answers are not logged; and
 * errors never contain keys.
 */
public final class AiConnector implements Connector {
    /** The name by which runs call it. */
    public static final String NAME = "ai";

    private static final Logger LOG = LoggerFactory.getLogger(AiConnector.class);

    private final AiSettings settings;
    private final Embedder embedder;
    private final ModelResolver models;
    private final Map<String, Chat> chats = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Creates the connector. Fails with KON-4401 if the provider of the default model is ambiguous. */
    public AiConnector(AiSettings settings, Embedder embedder) {
        this.settings = settings;
        this.embedder = embedder;
        this.models = new ModelResolver(settings);
    }

    /** Returns what would be wrong with a call of a model, without making one. */
    @ApiStatus.Internal
    public static List<KontorException> doubtsAbout(String model, AiSettings settings) {
        var doubts = new ArrayList<KontorException>();
        try {
            var _ = new ModelResolver(
                            settings, warning -> doubts.add(new KontorException(Code.MODEL_REPLACED, warning)))
                    .find(model);
        } catch (KontorException e) {
            doubts.add(e);
        }
        return doubts;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean reads(String operation) {
        return true;
    }

    /**
     * {@code generate}: {@code {"prompt", "schema", "model", "maxTokens", "repair"}} to {@code {"value", "model",
     * "inputTokens", "outputTokens", "cost"}}, the cost in the currency of the configured prices. {@code turn}: an
     * agent's {@link Dialogue} to the same, with {@code "calls"}. {@code embed}: {@code
     * {"text"}} to {@code {"embedding", "model"}}. Refused with KON-4002 (another operation) and KON-44xx.
     */
    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) throws Exception {
        var step = new BilledTokens.Step(idempotencyKey, request.path("allowance"));
        return switch (operation) {
            case "generate" -> generate(ModelRequest.of(request), step);
            case "turn" -> turn(request, step);
            case "embed" -> embed(request.path("text").asText());
            default -> throw Connector.unknownOperation(NAME, operation, "generate, embed, turn");
        };
    }

    private JsonNode generate(ModelRequest question, BilledTokens.Step step) throws Exception {
        if (models.isEmpty()) {
            return offline(question);
        }
        var served = models.find(question.model());
        return chat(served).ask(question, served, step);
    }

    private JsonNode turn(JsonNode request, BilledTokens.Step step) throws Exception {
        if (models.isEmpty()) {
            requireSimulation();
            return SimulatedTurns.answer(request, "offline");
        }
        var question = ModelRequest.ofTurn(request.path(Names.DIALOGUE));
        var served = models.find(question.model());
        return chat(served).turn(question, served, step);
    }

    private Chat chat(Served served) {
        return chats.computeIfAbsent(served.provider(), _ -> new Chat(models.provider(served), settings.timeout()));
    }

    private void requireSimulation() {
        if (settings.offline() == Offline.REFUSED) {
            throw new KontorException(
                    Code.NO_MODEL_CONFIGURED,
                    "no language model is configured, and production makes no answers up; set KONTOR_OPENAI_KEY,"
                            + " KONTOR_ANTHROPIC_KEY or KONTOR_OLLAMA_URL, and KONTOR_AI_MODEL, or ai.providers in"
                            + " conf/kontor.conf");
        }
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "no language model is configured: answers of ai.generate and ai.agent are MADE UP. Set KONTOR_OPENAI_KEY,"
                            + " KONTOR_ANTHROPIC_KEY or KONTOR_OLLAMA_URL, and KONTOR_AI_MODEL; conf/kontor.conf explains more");
        }
    }

    private JsonNode offline(ModelRequest question) {
        requireSimulation();
        return Json.object()
                .<ObjectNode>set("value", SchemaFiller.fill(question.prompt(), question.schema()))
                .put("model", "offline")
                .put("inputTokens", 0)
                .put("outputTokens", 0)
                .put("cost", BigDecimal.ZERO);
    }

    private JsonNode embed(String text) {
        return Json.object()
                .<ObjectNode>set("embedding", Json.of(embedder.embed(text)))
                .put("model", MiniLm.MODEL);
    }
}
