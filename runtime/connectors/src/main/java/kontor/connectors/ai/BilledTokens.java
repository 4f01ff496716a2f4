package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import dev.langchain4j.model.output.TokenUsage;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.commons.collections4.map.LRUMap;
import org.jspecify.annotations.Nullable;

/**
 * The tokens that a step has cost so far. A response that is cut off or unusable is billed too, and its step records nothing, so its tokens
 * wait here for the attempt that succeeds.
 */
final class BilledTokens {
    private static final int MAX_STEPS = 1_000;

    private final Map<String, TokenUsage> byStep = new LRUMap<>(MAX_STEPS, 16);

    /**
     * The step that makes a request.
     *
     * @param key its idempotency key
     * @param allowance the {@code cost} that is left of an agent's budget, and the prices of a model that has none; may be missing
     */
    record Step(String key, JsonNode allowance) {}

    synchronized void add(Step step, @Nullable TokenUsage usage) {
        if (usage != null) {
            // The library adds only usages of one class.
            byStep.merge(
                    step.key(), new TokenUsage(usage.inputTokenCount(), usage.outputTokenCount()), TokenUsage::sum);
        }
    }

    /** Adds the tokens that the body of an unusable response reports. */
    void addReportedIn(Step step, String body) {
        JsonNode usage;
        try {
            usage = Json.parse(body).path("usage");
        } catch (KontorException notJson) {
            return;
        }
        if (usage.isObject()) {
            add(
                    step,
                    new TokenUsage(
                            usage.path("prompt_tokens").asInt()
                                    + usage.path("input_tokens").asInt(),
                            usage.path("completion_tokens").asInt()
                                    + usage.path("output_tokens").asInt()));
        }
    }

    /** Refuses another request (KON-4135) once the failed ones have used up the step's allowance. */
    synchronized void requireAllowance(Step step, Served served) {
        var usage = byStep.get(step.key());
        var allowance = step.allowance();
        if (usage == null || allowance.isMissingNode()) {
            return;
        }
        int input = Objects.requireNonNullElse(usage.inputTokenCount(), 0);
        int output = Objects.requireNonNullElse(usage.outputTokenCount(), 0);
        var assumed = BigDecimal.valueOf(
                input * allowance.path("inputPrice").asLong()
                        + output * allowance.path("outputPrice").asLong(),
                6);
        var spent = Objects.requireNonNullElse(served.cost(input, output), assumed);
        if (spent.compareTo(allowance.path("cost").decimalValue()) >= 0) {
            throw new KontorException(
                    Code.AGENT_BUDGET_SPENT,
                    "the agent has spent the rest of its budget, "
                            + spent.stripTrailingZeros().toPlainString()
                            + ", on responses of the model '" + served.name()
                            + "' that were cut off or unusable. Raise maxTokens(...) or budget(...), or check the provider");
        }
    }

    synchronized TokenUsage take(Step step) {
        var usage = byStep.remove(step.key());
        return usage == null ? new TokenUsage(0, 0) : usage;
    }
}
