package kontor.connectors.ai;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The providers and their language models.
 *
 * @param model the default, used if a rule names no model or one that no provider serves: a key of {@code models}, a provider's
 *     own model name, or {@code provider/name}; null for none
 * @param providers by name
 * @param models by the names that rules use
 * @param timeout for a complete answer
 * @param offline the behaviour while no provider is reachable
 */
public record AiSettings(
        @Nullable String model,
        Map<String, Provider> providers,
        Map<String, Served> models,
        Duration timeout,
        Offline offline) {
    /** The behaviour while no provider is configured. */
    public enum Offline {
        /** Answers are simulated, and marked as such. */
        ANSWERS,
        /** Calls are refused with KON-4404. */
        REFUSED
    }

    /**
     * Returns the usable providers, sorted by name: those with a key or a URL. Anthropic requires a key; Ollama also counts if a
     * model names it.
     */
    public SortedMap<String, Provider> reachable() {
        var found = new TreeMap<String, Provider>();
        providers.forEach((name, provider) -> {
            if (isReachable(name, provider)) {
                found.put(name, provider);
            }
        });
        return found;
    }

    private boolean isReachable(String name, Provider provider) {
        return switch (provider.kind()) {
            case OPENAI -> provider.key() != null || provider.url() != null;
            case ANTHROPIC -> provider.key() != null;
            case OLLAMA ->
                provider.url() != null
                        || (model != null && model.startsWith(name + "/"))
                        || models.values().stream()
                                .anyMatch(served -> served.provider().equals(name));
        };
    }

    /** Returns the prefix of a provider's environment variables, such as {@code KONTOR_OPENAI}. */
    public static String variable(String provider) {
        return "KONTOR_" + provider.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    /**
     * A provider of models.
     *
     * @param kind the API that it implements
     * @param url the base URL of its API, null for the vendor's own
     * @param key from the environment or a file, null for none
     * @param structured how the schema of an answer is passed to it
     * @param limit the parameter name for its output token limit
     * @param reasoningTokens the tokens that its models may use for reasoning, on top of the answer's limit; 0 to learn this from
     *     their answers
     * @param contextTokens the size of the context that Ollama loads its models with; 0 for the server's own setting
     */
    public record Provider(
            Kind kind,
            @Nullable String url,
            @Nullable String key,
            Structured structured,
            Limit limit,
            int reasoningTokens,
            int contextTokens) {
        /** A provider that decides on the size of the context itself. */
        public Provider(
                Kind kind,
                @Nullable String url,
                @Nullable String key,
                Structured structured,
                Limit limit,
                int reasoningTokens) {
            this(kind, url, key, structured, limit, reasoningTokens, 0);
        }

        /** A provider whose limits are detected automatically. */
        public Provider(Kind kind, @Nullable String url, @Nullable String key, Structured structured) {
            this(kind, url, key, structured, Limit.AUTO, 0);
        }

        private static final Pattern OPENAI = Pattern.compile("api\\.openai\\.com|[^.]+\\.api\\.openai\\.com");
        private static final Pattern AZURE = Pattern.compile(
                "[^.]+\\.(openai\\.azure\\.(com|us|cn)|cognitiveservices\\.azure\\.(com|us|cn)|services\\.ai\\.azure\\.com)");

        /** The API that a provider implements. */
        public enum Kind {
            /** Chat completions, as OpenAI and many others serve them. */
            OPENAI("https://api.openai.com/v1"),
            /** Anthropic's messages. */
            ANTHROPIC("https://api.anthropic.com/v1"),
            /** Ollama's own API, which is served beside its chat completions. */
            OLLAMA("http://localhost:11434/v1");

            private final String vendor;

            Kind(String vendor) {
                this.vendor = vendor;
            }
        }

        /** How the schema of an answer is passed to a provider. */
        public enum Structured {
            /** As structured output, so that the provider enforces the schema. */
            SCHEMA,
            /** In the prompt, for servers without structured output. */
            PROMPT
        }

        /** The parameter name for a provider's output token limit. */
        public enum Limit {
            /** The new name for OpenAI and Azure, the old one elsewhere; if the server refuses one name, the other is used. */
            AUTO,
            /** {@code max_tokens}. */
            MAX_TOKENS,
            /** {@code max_completion_tokens}. */
            MAX_COMPLETION_TOKENS
        }

        /**
         * Returns the base URL: the configured one, with {@code /v1} appended if it names only a host, or else the vendor's own.
         */
        public String base() {
            if (url == null) {
                return kind.vendor;
            }
            var base = url.strip().replaceAll("/+$", "");
            return base.matches("https?://[^/]+") ? base + (isAt(base, AZURE) ? "/openai/v1" : "/v1") : base;
        }

        /** Whether this provider serves OpenAI's own models: OpenAI in any region, or Azure. */
        public boolean isOpenAi() {
            return isAt(base(), OPENAI) || isAt(base(), AZURE);
        }

        private static boolean isAt(String base, Pattern hosts) {
            var host = URI.create(base).getHost();
            return host != null && hosts.matcher(host.toLowerCase(Locale.ROOT)).matches();
        }

        /** Whether it is the vendor itself, not another server with the same API. */
        public boolean isVendor() {
            return base().equals(kind.vendor);
        }

        /** Whether its vendor's retirements apply. Azure, routers and proxies may serve a name for longer. */
        boolean followsRetirements() {
            return kind == Kind.ANTHROPIC ? isVendor() : isAt(base(), OPENAI);
        }

        /** Returns the base URL for display, without a password. */
        public String shown() {
            return base().replaceFirst("//[^/@]*@", "//");
        }

        /** The provider without its key. */
        @Override
        public String toString() {
            return "Provider[" + kind + ", url=" + shown() + ", key=" + (key == null ? "none" : "given") + ", "
                    + structured + "]";
        }
    }

    /**
     * A model that rules can name.
     *
     * @param provider the name of its provider
     * @param name the provider's own name for it
     * @param inputPrice per million input tokens, in the billing currency; null if unknown
     * @param outputPrice per million output tokens; null if unknown
     * @param reasoningTokens the tokens that it may use for reasoning, on top of the answer's limit; 0 for its provider's setting
     */
    public record Served(
            String provider,
            String name,
            @Nullable BigDecimal inputPrice,
            @Nullable BigDecimal outputPrice,
            int reasoningTokens) {
        private static final int MILLION = 6;

        /** A model with its provider's allowance of reasoning tokens. */
        public Served(String provider, String name, @Nullable BigDecimal inputPrice, @Nullable BigDecimal outputPrice) {
            this(provider, name, inputPrice, outputPrice, 0);
        }

        /** Returns the cost of a call, or null if a price or a token count is unknown. */
        public @Nullable BigDecimal cost(@Nullable Integer inputTokens, @Nullable Integer outputTokens) {
            if (inputPrice == null || outputPrice == null || inputTokens == null || outputTokens == null) {
                return null;
            }
            return inputPrice
                    .multiply(BigDecimal.valueOf(inputTokens))
                    .add(outputPrice.multiply(BigDecimal.valueOf(outputTokens)))
                    .movePointLeft(MILLION);
        }
    }
}
