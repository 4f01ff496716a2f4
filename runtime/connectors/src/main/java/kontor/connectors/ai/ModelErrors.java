package kontor.connectors.ai;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.langchain4j.exception.ContentFilteredException;
import dev.langchain4j.exception.HttpException;
import java.io.IOException;
import java.util.regex.Pattern;
import kontor.connectors.ai.AiSettings.Provider;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Causes;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Classifies a provider's failures: a {@link KontorException} if a retry is pointless, an {@link IOException} if the failure may
 * be transient. Neither has a cause, because a provider's response may echo the key.
 */
final class ModelErrors {
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int TIMEOUT = 408;
    private static final int TOO_MANY = 429;
    private static final int SERVER = 500;
    private static final int MAX_EXCERPT = 300;
    private static final Pattern IMAGE_REFUSED = Pattern.compile("(?i)image.{0,80}(exceed|too large)");
    private static final Pattern SCHEMA_REFUSED = Pattern.compile(
            "(?i)invalid schema|schema is too complex|grammar is too large|schemas? contains? too many");
    private static final Pattern TOO_LONG =
            Pattern.compile("(?i)(exceeds|longer than) the [^.]*context (length|size|window)|prompt is too long");

    private final Served served;
    private final Provider provider;

    ModelErrors(Served served, Provider provider) {
        this.served = served;
        this.provider = provider;
    }

    /** Returns the exception to throw. */
    Exception of(@Nullable Throwable failure) {
        if (failure instanceof ContentFilteredException) {
            return refusal(failure.getMessage());
        }
        var http = Causes.find(failure, HttpException.class);
        if (http != null) {
            return http(http);
        }
        var io = Causes.find(failure, IOException.class);
        return io == null || io instanceof JsonProcessingException
                ? retryable("gives no usable answer: " + clean(reason(failure)))
                : retryable("cannot be reached: " + clean(reason(io)));
    }

    private Exception http(HttpException failure) {
        var status = failure.statusCode();
        if (TOO_LONG.matcher(reason(failure)).find()) {
            return tooLong("is refused (HTTP " + status + ": " + errorMessage(failure) + ")");
        }
        return switch (status) {
            case UNAUTHORIZED, FORBIDDEN ->
                new KontorException(
                        Code.MODEL_KEY_REFUSED,
                        describeProvider() + " refuses the key (HTTP " + status + "); "
                                + (provider.key() == null
                                        ? "none is given"
                                        : "the given one is wrong or may not use the model")
                                + ": set " + variable() + " or ai.providers." + served.provider() + ".key-file");
            case NOT_FOUND ->
                new KontorException(
                        Code.UNKNOWN_MODEL,
                        describeProvider() + " does not know the model '" + served.name() + "' (HTTP 404: "
                                + errorMessage(failure)
                                + "); fix its name in ai.models or ai.default, or the url of the provider"
                                + retirement());
            case TIMEOUT, TOO_MANY -> retryable("answers HTTP " + status + ": " + errorMessage(failure));
            default ->
                status >= BAD_REQUEST && status < SERVER
                        ? refused(status, failure)
                        : retryable("answers HTTP " + status + ": " + errorMessage(failure));
        };
    }

    private String retirement() {
        var vendor = Vendor.thatRetired(served.name());
        return vendor == null ? "" : ". Its vendor has retired this model; a current one is " + vendor.current();
    }

    /** Whether the provider cannot enforce the request's schema. Not all of the providers' limits are published. */
    static boolean refusesSchema(@Nullable Throwable failure) {
        var http = Causes.find(failure, HttpException.class);
        return http != null
                && http.statusCode() == BAD_REQUEST
                && SCHEMA_REFUSED.matcher(reason(http)).find();
    }

    /** The provider has dropped a part of the prompt, and answered the rest. */
    KontorException promptCut() {
        return tooLong(
                "was cut by Ollama, whose context is too small for it; OLLAMA_CONTEXT_LENGTH sets that at the server");
    }

    private KontorException tooLong(String what) {
        return new KontorException(
                Code.MODEL_REQUEST_REFUSED,
                "the prompt for the model '" + served.name() + "' " + what + "; " + contextAdvice());
    }

    private String contextAdvice() {
        return "shorten the prompt, or "
                + (provider.kind() == Provider.Kind.OLLAMA
                        ? "raise ai.providers." + served.provider() + ".context-tokens"
                        : "use a model with a larger context");
    }

    private KontorException refused(int status, HttpException failure) {
        if (IMAGE_REFUSED.matcher(reason(failure)).find()) {
            return ModelFiles.refusal(describeProvider() + " refuses an image (HTTP " + status + ": "
                    + errorMessage(failure) + "); scale it down in a step first");
        }
        return new KontorException(
                Code.MODEL_REQUEST_REFUSED,
                describeProvider() + " refuses the request for the model '" + served.name() + "' (HTTP " + status + ": "
                        + errorMessage(failure)
                        + "); shorten the prompt or fix the model's settings; a server that takes no"
                        + " JSON Schema needs ai.providers." + served.provider() + ".structured = prompt");
    }

    /** The model has refused to answer. */
    KontorException refusal(@Nullable String reason) {
        return new KontorException(
                Code.MODEL_DECLINED,
                "the model '" + served.name() + "' refuses to answer"
                        + (reason == null || reason.isBlank() ? "" : " (" + clean(reason) + ")")
                        + "; change the prompt or use another model");
    }

    /** The answer was truncated. */
    KontorException truncated(int maxTokens, int thought) {
        return new KontorException(
                Code.MODEL_ANSWER_CUT,
                "the answer of the model '" + served.name() + "' is longer than maxTokens = " + maxTokens
                        + " and was cut"
                        + (thought == 0 ? "" : ", after " + thought + " tokens of reasoning")
                        + "; allow more with ai.maxTokens(...), or ask for less");
    }

    /** The answer was truncated before it reached its limit. */
    KontorException contextFull() {
        return new KontorException(
                Code.MODEL_ANSWER_CUT,
                "the answer of the model '" + served.name()
                        + "' was cut, because it has filled the context window together" + " with the prompt; "
                        + contextAdvice());
    }

    /** The provider has twice failed to enforce the schema. */
    KontorException misfit() {
        return new KontorException(
                Code.MODEL_ANSWER_MISFIT,
                "the model '" + served.name()
                        + "' twice found no answer that fits the record; let the prompt ask for the"
                        + " record's fields, and make those optional that the input may lack");
    }

    /** The answer was interrupted: the run is retried. */
    IOException unfinished(String reason) {
        return retryable("has not finished its answer" + (reason.isEmpty() ? "" : " (" + clean(reason) + ")"));
    }

    /** A transient failure: the run is retried. */
    IOException retryable(String what) {
        return new IOException(describeProvider() + " " + what);
    }

    private String describeProvider() {
        return "the provider " + served.provider() + " at " + provider.shown();
    }

    private String variable() {
        return AiSettings.variable(served.provider()) + "_KEY";
    }

    // The providers answer {"error": {"message": "..."}}, Ollama {"error": "..."}.
    private String errorMessage(HttpException failure) {
        var body = reason(failure);
        try {
            var error = Json.parse(body).path("error");
            var message =
                    error.isTextual() ? error.asText() : error.path("message").asText();
            return clean(message.isBlank() ? body : message);
        } catch (KontorException e) {
            return clean(body);
        }
    }

    private static String reason(@Nullable Throwable failure) {
        var message = failure == null ? null : failure.getMessage();
        return message == null || message.isBlank() ? String.valueOf(failure) : message;
    }

    // Returns one bounded line, with the key masked.
    private String clean(String text) {
        var line = text.replaceAll("\\s+", " ").strip();
        var safe = provider.key() == null ? line : line.replace(provider.key(), "***");
        return safe.length() <= MAX_EXCERPT ? safe : safe.substring(0, MAX_EXCERPT) + "...";
    }
}
