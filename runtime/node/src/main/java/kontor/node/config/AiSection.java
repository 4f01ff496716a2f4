package kontor.node.config;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import kontor.connectors.ai.AiSettings;
import kontor.connectors.ai.AiSettings.Offline;
import kontor.connectors.ai.AiSettings.Provider;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.text.NumberText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads {@code ai}: the language models. */
final class AiSection {
    private AiSection() {}

    static AiSettings read(ConfigSource source, Environment environment) {
        var providers = new LinkedHashMap<String, Provider>();
        source.entries("ai.providers").forEach(entry -> providers.put(entry.name(), provider(entry)));
        var models = new LinkedHashMap<String, Served>();
        var model = source.textOrNull("ai.default");
        for (var entry : source.entries("ai.models", FormerModels.applied(source.section("ai.models"), model))) {
            models.put(entry.name(), served(entry, providers));
        }
        return new AiSettings(
                model,
                providers,
                models,
                source.duration("ai.timeout"),
                environment == Environment.PRODUCTION ? Offline.REFUSED : Offline.ANSWERS);
    }

    private static Provider provider(ConfigSource entry) {
        var of = " of ai.providers." + entry.name();
        var kind = ConfigSource.oneOf(entry.text("kind"), "kind" + of, Provider.Kind.class);
        return new Provider(
                kind,
                http(entry.textOrNull("url"), entry.name()),
                entry.secret("key-file"),
                ConfigSource.oneOf(entry.text("structured"), "structured" + of, Provider.Structured.class),
                ConfigSource.oneOf(entry.text("limit"), "limit" + of, Provider.Limit.class),
                tokens(entry.number("reasoning-tokens"), "reasoning-tokens" + of),
                context(tokens(entry.number("context-tokens"), "context-tokens" + of), entry.name(), kind));
    }

    private static int context(int tokens, String name, Provider.Kind kind) {
        if (tokens > 0 && kind != Provider.Kind.OLLAMA) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "context-tokens of ai.providers." + name + " is " + tokens
                            + ", but only Ollama lets a request choose its context; remove it, or set kind = ollama");
        }
        return tokens;
    }

    private static int tokens(int tokens, String setting) {
        if (tokens < 0) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, setting + " is " + tokens + "; expected 0 or more, such as 8192");
        }
        return tokens;
    }

    private static @Nullable String http(@Nullable String url, String name) {
        if (url != null && !url.strip().matches("https?://\\S+")) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "the url of ai.providers." + name + " is '" + url
                            + "'; expected one such as http://localhost:11434/v1");
        }
        return url;
    }

    private static Served served(ConfigSource entry, Map<String, Provider> providers) {
        var name = entry.name();
        var provider = entry.text("provider");
        if (!providers.containsKey(provider)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "the model '" + name + "' names the provider '" + provider + "'; ai.providers has "
                            + String.join(", ", providers.keySet()));
        }
        var real = entry.textOrNull("name");
        return new Served(
                provider,
                real == null ? name : real,
                price(entry, "input-price"),
                price(entry, "output-price"),
                tokens(entry.number("reasoning-tokens"), "reasoning-tokens of ai.models." + name));
    }

    private static @Nullable BigDecimal price(ConfigSource entry, String key) {
        if (!entry.has(key)) {
            return null;
        }
        try {
            return NumberText.decimal(entry.text(key));
        } catch (NumberFormatException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    key + " is '" + entry.text(key) + "'; expected a number, such as 1.25",
                    e);
        }
    }
}
