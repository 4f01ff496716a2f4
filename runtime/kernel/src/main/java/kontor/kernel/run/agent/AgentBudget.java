package kontor.kernel.run.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import kontor.kernel.model.Json;
import kontor.sdk.spi.AgentPlan;
import org.jspecify.annotations.Nullable;

/** Counts the turns of one question and their cost. */
final class AgentBudget {
    private static final int TURNS = 10;
    private static final int MAX_TURNS = 1_000;

    // For a million tokens of a model without prices. They are high, so that a budget is not exceeded unnoticed.
    private static final int ASSUMED_INPUT_PRICE = 10;
    private static final int ASSUMED_OUTPUT_PRICE = 50;

    private final AgentPlan.Budget limit;
    private int turns;
    private BigDecimal spent = BigDecimal.ZERO;
    private boolean isAssumed;

    AgentBudget(AgentPlan plan) {
        limit = plan.last(AgentPlan.Budget.class).orElse(new AgentPlan.Budget(TURNS, null));
        if (limit.turns() < 1 || limit.turns() > MAX_TURNS) {
            throw AgentTool.misuse("has a budget of " + limit.turns() + " turns; expected 1 to " + MAX_TURNS);
        }
        if (limit.cost() != null && limit.cost().signum() <= 0) {
            throw AgentTool.misuse("has a budget of " + limit.cost().toPlainString() + "; expected more than 0");
        }
    }

    void count(JsonNode said) {
        var answer = said.has("estimated") ? said.get("estimated") : said;
        turns++;
        if (answer.path("cost").isNumber()) {
            spent = spent.add(answer.get("cost").decimalValue());
        } else {
            isAssumed = true;
            long millionths = answer.path("inputTokens").asLong() * ASSUMED_INPUT_PRICE
                    + answer.path("outputTokens").asLong() * ASSUMED_OUTPUT_PRICE;
            spent = spent.add(BigDecimal.valueOf(millionths, 6));
        }
    }

    /** Returns what the next turn may spend on responses that fail; null if the cost is not limited. */
    @Nullable
    JsonNode allowance() {
        return limit.cost() == null
                ? null
                : Json.object()
                        .put("cost", limit.cost().subtract(spent))
                        .put("inputPrice", ASSUMED_INPUT_PRICE)
                        .put("outputPrice", ASSUMED_OUTPUT_PRICE);
    }

    /** Says which limit is reached; null while another turn may begin. */
    @Nullable
    String exhaustion() {
        if (limit.cost() != null && spent.compareTo(limit.cost()) >= 0) {
            return "has spent " + spent.stripTrailingZeros().toPlainString() + " of its budget of "
                    + limit.cost().toPlainString()
                    + (isAssumed ? " (estimated, because ai.models has no prices for its model)" : "");
        }
        return turns >= limit.turns() ? "has used the " + turns + " turns of its budget" : null;
    }
}
