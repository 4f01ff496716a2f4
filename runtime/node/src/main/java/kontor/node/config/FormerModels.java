package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import org.jspecify.annotations.Nullable;

/**
 * The entries of {@code ai.models} that earlier versions had as defaults, and that their vendors have retired. Configuration files
 * hold copies of them, override single keys of them, or name them as the default model.
 */
final class FormerModels {
    private static final Config FORMER = ConfigFactory.parseString("""
            "gpt-5" { provider = openai, name = "gpt-5", input-price = 1.25, output-price = 10, reasoning-tokens = 25000 }
            "claude-sonnet-4.5" { provider = anthropic, name = "claude-sonnet-4-5", input-price = 3, output-price = 15 }
            """);

    private FormerModels() {}

    /** Returns the entries without unchanged copies, which are nobody's choice, and with the keys that the others rely on. */
    static Config applied(Config models, @Nullable String defaultModel) {
        var applied = models;
        for (var name : FORMER.root().keySet()) {
            var path = ConfigUtil.joinPath(name);
            var isOwn = models.hasPath(path) && !isCopy(models.getObject(path), FORMER.getObject(path));
            applied = isOwn || name.equals(defaultModel)
                    ? applied.withFallback(FORMER.withOnlyPath(path))
                    : applied.withoutPath(path);
        }
        return applied;
    }

    // The first version had no reasoning-tokens.
    private static boolean isCopy(ConfigObject given, ConfigObject former) {
        return given.equals(former) || given.equals(former.withoutKey("reasoning-tokens"));
    }
}
