package kontor.connectors.ai;

import dev.langchain4j.exception.HttpException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kontor.connectors.ai.AiSettings.Provider;
import kontor.connectors.ai.AiSettings.Provider.Kind;
import kontor.connectors.ai.AiSettings.Provider.Limit;
import kontor.connectors.ai.AiSettings.Served;
import kontor.connectors.ai.Reply.Stop;
import kontor.sdk.spi.Causes;
import org.jspecify.annotations.Nullable;

/**
 * A model's output token limit, and the parameter name under which its API takes it. Reasoning tokens count against the limit, so
 * an allowance is added for them: the configured one, or more if the model's answers have shown that it needs more.
 */
final class TokenLimits {
    private static final int FIRST_ALLOWANCE = 8_192;
    private static final int MAX_ALLOWANCE = 32_768;
    private static final String NEW_NAME = "max_completion_tokens";

    private final Provider provider;
    private final Map<String, Integer> allowances = new ConcurrentHashMap<>();
    private final Map<String, Boolean> newNames = new ConcurrentHashMap<>();

    TokenLimits(Provider provider) {
        this.provider = provider;
    }

    /** Returns the output limit, including reasoning tokens. */
    int limit(ModelRequest question, Served served) {
        return question.maxTokens() + allowance(served);
    }

    private int allowance(Served served) {
        var configured = served.reasoningTokens() > 0 ? served.reasoningTokens() : provider.reasoningTokens();
        return Math.max(configured, allowances.getOrDefault(served.name(), 0));
    }

    /**
     * Whether the limit has its new name. OpenAI's reasoning models accept only that; many other servers accept only the old one.
     */
    boolean hasNewName(Served served) {
        return switch (provider.limit()) {
            case MAX_TOKENS -> false;
            case MAX_COMPLETION_TOKENS -> true;
            case AUTO -> newNames.getOrDefault(served.name(), provider.kind() == Kind.OPENAI && provider.isOpenAi());
        };
    }

    /** Switches to the other name if the server has rejected this one. Returns whether to repeat the request. */
    boolean rename(Served served, @Nullable Throwable failure) {
        var http = Causes.find(failure, HttpException.class);
        return http != null
                && (http.statusCode() == 400 || http.statusCode() == 422)
                && provider.limit() == Limit.AUTO
                && String.valueOf(http.getMessage()).contains(NEW_NAME)
                && newNames.put(served.name(), !hasNewName(served)) == null;
    }

    /** Raises the allowance if the model was cut off while reasoning. Returns whether to repeat the request. */
    boolean widen(ModelRequest question, Served served, Reply reply) {
        var allowance = allowance(served);
        if (reply.stop() != Stop.LIMIT || allowance >= MAX_ALLOWANCE || !isCutThinking(question, reply)) {
            return false;
        }
        allowances.merge(served.name(), allowance < FIRST_ALLOWANCE ? FIRST_ALLOWANCE : MAX_ALLOWANCE, Math::max);
        return true;
    }

    // The answer itself had not reached its limit yet.
    private static boolean isCutThinking(ModelRequest question, Reply reply) {
        var written = reply.usage() == null ? null : reply.usage().outputTokenCount();
        return reply.text().isBlank()
                || reply.thought() > 0 && written != null && written - reply.thought() < question.maxTokens();
    }
}
