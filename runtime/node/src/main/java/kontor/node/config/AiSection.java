package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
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

/**
 * Reads {@code ai}: the language models. A provider's key comes from {@code KONTOR_<PROVIDER>_KEY} or from its file.
 */
final class AiSection {
    private AiSection() {}

    static AiSettings read(ConfigSource source, Environment environment) {
        var ai = source.config().getConfig("ai");
        var providers = new LinkedHashMap<String, Provider>();
        for (var name : ConfigSource.names(ai.getConfig("providers"))) {
            providers.put(name, provider(source, name, at(ai.getConfig("providers"), name)));
        }
        var models = new LinkedHashMap<String, Served>();
        var model = source.textOrNull("KONTOR_AI_MODEL", "ai.default");
        var entries = FormerModels.applied(ai.getConfig("models"), model);
        for (var name : ConfigSource.names(entries)) {
            models.put(name, served(name, at(entries, name), providers));
        }
        return new AiSettings(
                model,
                providers,
                models,
                ai.getDuration("timeout"),
                environment == Environment.PRODUCTION ? Offline.REFUSED : Offline.ANSWERS);
    }

    // A name such as gpt-4.1 must not be parsed as a path.
    private static Config at(Config config, String name) {
        return config.getConfig(ConfigUtil.joinPath(name));
    }

    private static Provider provider(ConfigSource source, String name, Config config) {
        var variables = AiSettings.variable(name);
        var url = source.variable(variables + "_URL", "ai.providers." + name + ".url");
        var structured = config.hasPath("structured") ? config.getString("structured") : "schema";
        var kind = ConfigSource.oneOf(config.getString("kind"), "kind of ai.providers." + name, Provider.Kind.class);
        return new Provider(
                kind,
                http(url != null ? url : text(config, "url"), name),
                source.secretIn(variables + "_KEY", config.hasPath("key-file") ? config.getString("key-file") : ""),
                ConfigSource.oneOf(structured, "structured of ai.providers." + name, Provider.Structured.class),
                ConfigSource.oneOf(
                        config.hasPath("limit") ? config.getString("limit") : "auto",
                        "limit of ai.providers." + name,
                        Provider.Limit.class),
                tokens(config, "reasoning-tokens", "ai.providers." + name),
                context(config, name, kind));
    }

    private static int context(Config config, String name, Provider.Kind kind) {
        var tokens = tokens(config, "context-tokens", "ai.providers." + name);
        if (tokens > 0 && kind != Provider.Kind.OLLAMA) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "context-tokens of ai.providers." + name + " is " + tokens
                            + ", but only Ollama lets a request choose its context; remove it, or set kind = ollama");
        }
        return tokens;
    }

    private static int tokens(Config config, String key, String where) {
        var tokens = config.hasPath(key) ? config.getInt(key) : 0;
        if (tokens < 0) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    key + " of " + where + " is " + tokens + "; expected 0 or more, such as 8192");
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

    private static Served served(String name, Config config, Map<String, Provider> providers) {
        var provider = config.getString("provider");
        if (!providers.containsKey(provider)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "the model '" + name + "' names the provider '" + provider + "'; ai.providers has "
                            + String.join(", ", providers.keySet()));
        }
        var real = text(config, "name");
        return new Served(
                provider,
                real == null ? name : real,
                price(config, "input-price"),
                price(config, "output-price"),
                tokens(config, "reasoning-tokens", "ai.models." + name));
    }

    private static @Nullable String text(Config config, String key) {
        return !config.hasPath(key) || config.getString(key).isBlank() ? null : config.getString(key);
    }

    private static @Nullable BigDecimal price(Config config, String key) {
        if (!config.hasPath(key)) {
            return null;
        }
        try {
            return NumberText.decimal(config.getString(key));
        } catch (NumberFormatException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    key + " is '" + config.getString(key) + "'; expected a number, such as 1.25",
                    e);
        }
    }
}
