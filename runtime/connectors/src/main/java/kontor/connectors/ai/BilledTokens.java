package kontor.connectors.ai;

import dev.langchain4j.model.output.TokenUsage;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The tokens that a request has cost so far. A response that is cut off is billed too, and its step records nothing, so its tokens wait
 * here for the attempt that succeeds.
 */
final class BilledTokens {
    private static final int MAX_REQUESTS = 1_000;

    /** By the request's hash code, because a request may hold large files and personal data. */
    private final LinkedHashMap<Integer, TokenUsage> byRequest = new LinkedHashMap<>();

    synchronized void add(ModelRequest request, @Nullable TokenUsage usage) {
        if (usage != null) {
            // The library adds only usages of one class.
            byRequest.merge(
                    request.hashCode(),
                    new TokenUsage(usage.inputTokenCount(), usage.outputTokenCount()),
                    TokenUsage::sum);
        }
        if (byRequest.size() > MAX_REQUESTS) {
            byRequest.pollFirstEntry();
        }
    }

    synchronized TokenUsage take(ModelRequest request) {
        var usage = byRequest.remove(request.hashCode());
        return usage == null ? new TokenUsage(0, 0) : usage;
    }
}
